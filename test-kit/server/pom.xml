<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.myriad</groupId>
    <artifactId>myriad</artifactId>
    <version>${revision}</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>
  <artifactId>myriad-test-server</artifactId>
  <description>The server that myriad-test starts, with a Java runtime for the platform of its classifier</description>
  <!-- Or the published POM would state that of Spring Boot. -->
  <licenses>
    <license/>
  </licenses>

  <dependencies>
    <dependency>
      <groupId>io.myriad</groupId>
      <artifactId>throwaway-cluster</artifactId>
    </dependency>
    <!-- The library starts its main class from the same installation. -->
    <dependency>
      <groupId>io.myriad</groupId>
      <artifactId>check-operator</artifactId>
      <scope>runtime</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <!-- The published POM has neither a parent nor dependencies. -->
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>flatten-maven-plugin</artifactId>
        <executions>
          <execution>
            <configuration>
              <flattenMode>defaults</flattenMode>
              <pomElements>
                <dependencies>remove</dependencies>
                <profiles>remove</profiles>
                <description>resolve</description>
              </pomElements>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <!-- Attaches the artifact for this platform, which is made from the package. -->
    <profile>
      <id>dist</id>
      <dependencies>
        <dependency>
          <groupId>io.myriad</groupId>
          <artifactId>dist</artifactId>
        </dependency>
      </dependencies>
      <build>
        <plugins>
          <plugin>
            <groupId>org.codehaus.mojo</groupId>
            <artifactId>exec-maven-plugin</artifactId>
            <version>${exec-plugin.version}</version>
            <executions>
              <execution>
                <id>platform</id>
                <phase>prepare-package</phase>
                <goals>
                  <goal>exec</goal>
                </goals>
                <configuration>
                  <executable>${project.basedir}/package</executable>
                  <arguments>
                    <argument>${project.version}</argument>
                    <argument>${platform}</argument>
                    <argument>${project.build.directory}</argument>
                  </arguments>
                </configuration>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-jar-plugin</artifactId>
            <executions>
              <execution>
                <id>platform</id>
                <goals>
                  <goal>jar</goal>
                </goals>
                <configuration>
                  <classifier>${platform}</classifier>
                  <classesDirectory>${project.build.directory}/platform</classesDirectory>
                  <archive>
                    <compress>false</compress>
                    <!-- deploy-file would publish an embedded POM in place of the flattened one. -->
                    <addMavenDescriptor>false</addMavenDescriptor>
                  </archive>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>

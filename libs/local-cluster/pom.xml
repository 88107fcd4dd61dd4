<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.myriad</groupId>
    <artifactId>myriad</artifactId>
    <version>${revision}</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>
  <artifactId>local-cluster</artifactId>
  <description>A cluster on this machine: its directory, settings, keys, processes and kubeconfig entries</description>

  <dependencies>
    <dependency>
      <groupId>io.myriad</groupId>
      <artifactId>terminal</artifactId>
    </dependency>
    <dependency>
      <groupId>io.myriad</groupId>
      <artifactId>certificates</artifactId>
    </dependency>
    <dependency>
      <groupId>io.myriad</groupId>
      <artifactId>control-runtime</artifactId>
    </dependency>
    <!-- For the format of node pools. -->
    <dependency>
      <groupId>io.myriad</groupId>
      <artifactId>api-model</artifactId>
    </dependency>
    <dependency>
      <groupId>org.yaml</groupId>
      <artifactId>snakeyaml</artifactId>
    </dependency>
    <dependency>
      <groupId>com.tngtech.archunit</groupId>
      <artifactId>archunit-junit5</artifactId>
    </dependency>
    <dependency>
      <groupId>io.myriad</groupId>
      <artifactId>fixtures</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>
</project>

<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.myriad</groupId>
    <artifactId>myriad</artifactId>
    <version>0.1.0-SNAPSHOT</version>
  </parent>
  <artifactId>hollow-node-service</artifactId>
  <description>Simulated kubelets</description>

  <dependencies>
    <dependency>
      <groupId>io.myriad</groupId>
      <artifactId>api-model</artifactId>
    </dependency>
    <dependency>
      <groupId>io.myriad</groupId>
      <artifactId>control-runtime</artifactId>
    </dependency>
    <dependency>
      <groupId>io.myriad</groupId>
      <artifactId>service-starter</artifactId>
    </dependency>
    <dependency>
      <groupId>com.tngtech.archunit</groupId>
      <artifactId>archunit-junit5</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.myriad</groupId>
      <artifactId>fixtures</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.myriad</groupId>
      <artifactId>api-machinery</artifactId>
      <type>test-jar</type>
      <scope>test</scope>
    </dependency>
  </dependencies>
</project>

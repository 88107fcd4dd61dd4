<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.myriad</groupId>
    <artifactId>myriad</artifactId>
    <version>${revision}</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>
  <artifactId>analysis</artifactId>
  <description>Summaries of a cluster that the command and the dashboard share</description>
  <dependencies>
    <dependency>
      <groupId>io.myriad</groupId>
      <artifactId>api-model</artifactId>
    </dependency>
    <dependency>
      <groupId>io.myriad</groupId>
      <artifactId>control-runtime</artifactId>
    </dependency>
  </dependencies>
</project>

<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.myriad</groupId>
    <artifactId>myriad</artifactId>
    <version>0.1.0-SNAPSHOT</version>
  </parent>
  <artifactId>testing</artifactId>
  <description>What the tests and benchmarks of several modules need; no part of the product</description>


  <dependencies>
    <!-- Fuzz targets inherit a test. -->
    <dependency>
      <groupId>org.junit.jupiter</groupId>
      <artifactId>junit-jupiter-api</artifactId>
      <scope>provided</scope>
    </dependency>
  </dependencies>
</project>

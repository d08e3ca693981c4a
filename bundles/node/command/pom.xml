<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>io.ngrid</groupId>
    <artifactId>ngrid-node-parts</artifactId>
    <version>1.13.0</version>
  </parent>

  <artifactId>ngrid-node-command</artifactId>

  <name>NGrid :: Node :: Commands</name>
  <description>Actions, queries, results and requests, with their encodings</description>

  <properties>
    <ngrid.fixtures.skip>false</ngrid.fixtures.skip>
    <forkCount>1</forkCount>
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.ngrid</groupId>
      <artifactId>ngrid-api</artifactId>
    </dependency>
    <dependency>
      <groupId>io.ngrid</groupId>
      <artifactId>ngrid-runtime</artifactId>
    </dependency>
    <dependency>
      <groupId>io.ngrid</groupId>
      <artifactId>ngrid-spi</artifactId>
    </dependency>
    <dependency>
      <groupId>io.vavr</groupId>
      <artifactId>vavr</artifactId>
    </dependency>
    <dependency>
      <!-- It fixes the seeds of the property tests. -->
      <groupId>io.ngrid</groupId>
      <artifactId>ngrid-testkit</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>
</project>

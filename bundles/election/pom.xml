<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>io.ngrid</groupId>
    <artifactId>ngrid-bundles</artifactId>
    <version>1.13.0</version>
  </parent>

  <artifactId>ngrid-election</artifactId>

  <name>NGrid :: Election</name>
  <description>Leader election: heartbeats, epochs, votes and leadership transfer</description>

  <properties>
    <forkCount>1</forkCount>
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.ngrid</groupId>
      <artifactId>ngrid-api</artifactId>
    </dependency>
    <dependency>
      <groupId>io.ngrid</groupId>
      <artifactId>ngrid-spi</artifactId>
    </dependency>
    <dependency>
      <groupId>org.slf4j</groupId>
      <artifactId>slf4j-api</artifactId>
    </dependency>
    <dependency>
      <groupId>io.ngrid</groupId>
      <artifactId>ngrid-testkit</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <!-- The slow random schedules mostly compare records, which takes long without the optimizing compiler. -->
  <profiles>
    <profile>
      <id>ci</id>
      <properties>
        <ngrid.test.jvmOptions>-Xmx512m -XX:+UseSerialGC</ngrid.test.jvmOptions>
      </properties>
    </profile>
  </profiles>
</project>

<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>io.ngrid</groupId>
    <artifactId>ngrid-bundles</artifactId>
    <version>1.13.0</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>

  <artifactId>ngrid-tracing</artifactId>

  <name>NGrid :: Tracing</name>
  <description>OpenTelemetry spans and trace context for queues and topics</description>

  <properties>
    <!-- The tests are short, so a second JVM would save no time. -->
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
      <groupId>io.opentelemetry</groupId>
      <artifactId>opentelemetry-api</artifactId>
      <version>${opentelemetry.version}</version>
    </dependency>
    <dependency>
      <groupId>io.opentelemetry</groupId>
      <artifactId>opentelemetry-sdk</artifactId>
      <version>${opentelemetry.version}</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.opentelemetry</groupId>
      <artifactId>opentelemetry-sdk-testing</artifactId>
      <version>${opentelemetry.version}</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.ngrid</groupId>
      <artifactId>ngrid-testing</artifactId>
      <version>${project.version}</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.ngrid</groupId>
      <artifactId>ngrid-testkit</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.ngrid</groupId>
      <artifactId>ngrid-amqp</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.ngrid</groupId>
      <artifactId>ngrid-jakarta-jms-client</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.apache.qpid</groupId>
      <artifactId>qpid-jms-client</artifactId>
      <version>${qpid-jms.jakarta.version}</version>
      <scope>test</scope>
    </dependency>
  </dependencies>
</project>

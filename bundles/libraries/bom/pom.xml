<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <!-- No parent, because an import would also impose the parent's versions of other libraries. -->
  <groupId>io.ngrid</groupId>
  <artifactId>ngrid-bom</artifactId>
  <version>1.13.0</version>
  <packaging>pom</packaging>

  <name>NGrid :: BOM</name>
  <description>The versions of the artifacts that applications depend on, so that their POMs name only the release</description>

  <dependencyManagement>
    <dependencies>
      <dependency>
        <groupId>io.ngrid</groupId>
        <artifactId>ngrid-api</artifactId>
        <version>1.13.0</version>
      </dependency>
      <dependency>
        <groupId>io.ngrid</groupId>
        <artifactId>ngrid</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.ngrid</groupId>
        <artifactId>ngrid-amqp</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.ngrid</groupId>
        <artifactId>ngrid-camel</artifactId>
        <version>1.13.0</version>
      </dependency>
      <dependency>
        <groupId>io.ngrid</groupId>
        <artifactId>ngrid-outbox</artifactId>
        <version>1.13.0</version>
      </dependency>
      <dependency>
        <groupId>io.ngrid</groupId>
        <artifactId>ngrid-jakarta-jms-client</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.ngrid</groupId>
        <artifactId>ngrid-jms-client</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.ngrid</groupId>
        <artifactId>ngrid-json</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.ngrid</groupId>
        <artifactId>ngrid-nqueue-storage</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.ngrid</groupId>
        <artifactId>ngrid-jmx</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.ngrid</groupId>
        <artifactId>ngrid-spring-boot-starter</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.ngrid</groupId>
        <artifactId>ngrid-testing</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.ngrid</groupId>
        <artifactId>ngrid-tracing</artifactId>
        <version>${project.version}</version>
      </dependency>
      <!-- For an OSGi framework without Karaf's features. -->
      <dependency>
        <groupId>io.ngrid</groupId>
        <artifactId>ngrid-services</artifactId>
        <version>1.13.0</version>
      </dependency>
      <dependency>
        <groupId>io.ngrid</groupId>
        <artifactId>ngrid-management</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.ngrid</groupId>
        <artifactId>ngrid-kryo</artifactId>
        <version>5.7.1</version>
      </dependency>
      <dependency>
        <groupId>io.ngrid</groupId>
        <artifactId>ngrid-opentelemetry</artifactId>
        <version>1.62.0</version>
      </dependency>
    </dependencies>
  </dependencyManagement>
</project>

<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>io.ngrid</groupId>
    <artifactId>ngrid-processes</artifactId>
    <version>1.13.0</version>
  </parent>

  <artifactId>ngrid-processes-database</artifactId>

  <name>NGrid :: Integration tests :: Processes :: Database</name>
  <description>The suite database: the example service on PostgreSQL, while processes are killed, and the manual's component for Karaf</description>

  <dependencies>
    <dependency>
      <groupId>io.ngrid</groupId>
      <artifactId>ngrid-processes-harness</artifactId>
      <version>${project.version}</version>
      <type>test-jar</type>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.ngrid</groupId>
      <artifactId>ngrid-client</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.postgresql</groupId>
      <artifactId>postgresql</artifactId>
      <version>${postgresql.version}</version>
      <scope>test</scope>
    </dependency>
    <!-- Only orders the build: OrderInstances runs it. -->
    <dependency>
      <groupId>com.example</groupId>
      <artifactId>orders</artifactId>
      <version>1.0.0</version>
      <type>pom</type>
      <scope>test</scope>
      <exclusions>
        <exclusion>
          <groupId>*</groupId>
          <artifactId>*</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-failsafe-plugin</artifactId>
      </plugin>
    </plugins>
  </build>
</project>

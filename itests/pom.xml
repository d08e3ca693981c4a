<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>io.ngrid</groupId>
    <artifactId>ngrid-parent</artifactId>
    <version>1.13.0</version>
  </parent>

  <artifactId>ngrid-itests</artifactId>
  <packaging>pom</packaging>

  <name>NGrid :: Integration tests</name>
  <description>Tests that need more than one bundle, and their shared tools</description>

  <modules>
    <!-- Always built: Maven resolves the test dependencies of the bundles even when it skips their tests. -->
    <module>testlog</module>
    <module>testkit</module>
  </modules>

  <dependencies>
    <dependency>
      <groupId>org.jspecify</groupId>
      <artifactId>jspecify</artifactId>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>org.junit.jupiter</groupId>
      <artifactId>junit-jupiter</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.assertj</groupId>
      <artifactId>assertj-core</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.slf4j</groupId>
      <artifactId>slf4j-simple</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <profiles>
    <profile>
      <id>tests</id>
      <activation>
        <property>
          <name>!demo</name>
        </property>
      </activation>
      <modules>
        <module>simulation</module>
        <module>architecture</module>
        <module>operations</module>
        <module>contracts</module>
        <module>felix</module>
        <module>amqp</module>
        <module>processes</module>
        <module>karaf</module>
      </modules>
    </profile>
    <!-- The default build leaves out these modules. Their scripts in bin select the profile ci. -->
    <profile>
      <id>ci</id>
      <modules>
        <module>model</module>
        <module>fuzz</module>
        <module>sizes</module>
        <module>power</module>
        <module>benchmarks</module>
        <module>frameworks/spring-boot-3</module>
        <module>frameworks/spring-boot-4</module>
        <module>frameworks/quarkus</module>
        <module>frameworks/vertx</module>
        <module>camel</module>
        <module>karaf45</module>
      </modules>
    </profile>
    <profile>
      <!-- The demo compiles no tests, so empty jars of testlog and testkit are enough. -->
      <id>demo</id>
      <activation>
        <property>
          <name>demo</name>
        </property>
      </activation>
      <properties>
        <maven.main.skip>true</maven.main.skip>
      </properties>
    </profile>
  </profiles>
</project>

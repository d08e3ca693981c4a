<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>io.ngrid</groupId>
    <artifactId>ngrid-itests</artifactId>
    <version>1.13.0</version>
  </parent>

  <artifactId>ngrid-itests-camel</artifactId>

  <name>NGrid :: Integration tests :: Camel</name>
  <description>Camel's published tests, with NGrid's classes in place of those that they construct</description>

  <properties>
    <forkCount>1</forkCount>
    <!-- Camel's tests have no tags. They belong to the suite hosts, and the gate only compiles this module. -->
    <ngrid.camel.skip>true</ngrid.camel.skip>
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.ngrid</groupId>
      <artifactId>ngrid-camel</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.ngrid</groupId>
      <artifactId>ngrid-testing</artifactId>
      <version>${project.version}</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.apache.camel</groupId>
      <artifactId>camel-core</artifactId>
      <version>${camel.version}</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.apache.camel</groupId>
      <artifactId>camel-core</artifactId>
      <version>${camel.version}</version>
      <type>test-jar</type>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.awaitility</groupId>
      <artifactId>awaitility</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-surefire-plugin</artifactId>
        <configuration>
          <skip>${ngrid.camel.skip}</skip>
          <groups>any() | none()</groups>
          <dependenciesToScan>
            <dependency>org.apache.camel:camel-core:test-jar</dependency>
          </dependenciesToScan>
          <includes>
            <include>org/apache/camel/**/*IdempotentConsumer*Test.java</include>
            <include>org/apache/camel/component/file/**/*Idempotent*Test.java</include>
            <include>org/apache/camel/component/file/cluster/FileLockClusteredRoutePolicy*Test.java</include>
          </includes>
          <!-- These test Camel's file store, or a repository of their own. -->
          <excludes>
            <exclude>**/FileIdempotentConsumer*</exclude>
            <exclude>**/ExchangeIdempotentConsumerTest*</exclude>
            <exclude>**/IdempotentConsumerUsingCustomRepositoryTest*</exclude>
            <exclude>**/FileConsumerIdempotentRefTest*</exclude>
          </excludes>
        </configuration>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <id>suite-hosts</id>
      <activation>
        <property>
          <name>ngrid.suite.hosts</name>
        </property>
      </activation>
      <properties>
        <ngrid.camel.skip>false</ngrid.camel.skip>
      </properties>
    </profile>
    <profile>
      <id>full</id>
      <properties>
        <ngrid.camel.skip>false</ngrid.camel.skip>
      </properties>
    </profile>
  </profiles>
</project>

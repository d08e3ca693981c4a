<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>io.ngrid</groupId>
    <artifactId>ngrid-itests</artifactId>
    <version>1.13.0</version>
  </parent>

  <artifactId>ngrid-simulation</artifactId>

  <name>NGrid :: Integration tests :: Simulation</name>
  <description>Deterministic simulation of whole clusters</description>

  <properties>
    <!-- One JVM runs all tests, so that their code is compiled once. SimulationTest uses every processor by itself. -->
    <ngrid.test.compiler>-XX:TieredStopAtLevel=1</ngrid.test.compiler>
    <!-- The simulated disks are in the heap. Nodes recover from a full heap, so a run that needs more would never end without the last option. -->
    <ngrid.test.jvmOptions>-Xms768m -Xmx3g -XX:+UseSerialGC ${ngrid.test.compiler} -XX:+ExitOnOutOfMemoryError</ngrid.test.jvmOptions>
    <forkCount>1</forkCount>
    <!-- These tests run in virtual time, so they can use the processor time that other modules leave. Their real duration then varies. -->
    <ngrid.test.launcher>${project.basedir}/src/test/low-priority/bin/java</ngrid.test.launcher>
    <ngrid.test.timeout>60m</ngrid.test.timeout>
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
      <groupId>io.ngrid</groupId>
      <artifactId>ngrid-election</artifactId>
    </dependency>
    <dependency>
      <groupId>io.ngrid</groupId>
      <artifactId>ngrid-replication</artifactId>
    </dependency>
    <dependency>
      <groupId>io.ngrid</groupId>
      <artifactId>ngrid-nqueue-storage</artifactId>
    </dependency>
    <dependency>
      <groupId>io.ngrid</groupId>
      <artifactId>ngrid-node</artifactId>
    </dependency>
    <dependency>
      <groupId>io.ngrid</groupId>
      <artifactId>ngrid-testkit</artifactId>
    </dependency>
    <dependency>
      <groupId>net.jqwik</groupId>
      <artifactId>jqwik</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.slf4j</groupId>
      <artifactId>slf4j-simple</artifactId>
      <scope>runtime</scope>
    </dependency>
    <dependency>
      <groupId>io.ngrid</groupId>
      <artifactId>ngrid-testlog</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-surefire-plugin</artifactId>
        <configuration>
          <jvm>${ngrid.test.launcher}</jvm>
          <environmentVariables>
            <NGRID_TEST_JVM>${ngrid.test.jvm}</NGRID_TEST_JVM>
          </environmentVariables>
        </configuration>
      </plugin>
      <plugin>
        <!-- itests/model reuses its mutants. -->
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-jar-plugin</artifactId>
        <executions>
          <execution>
            <goals>
              <goal>test-jar</goal>
            </goals>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <!-- For itests/bin/simulate. -->
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <execution>
            <id>classpath</id>
            <phase>process-classes</phase>
            <goals>
              <goal>build-classpath</goal>
            </goals>
            <configuration>
              <includeScope>runtime</includeScope>
              <outputFile>${project.build.directory}/classpath</outputFile>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <!-- The slow tests run long enough for the optimizing compiler. It inlines less, because compiling is a large part of their time. -->
    <profile>
      <id>ci</id>
      <properties>
        <ngrid.test.compiler>-XX:FreqInlineSize=100 -XX:InlineSmallCode=1000</ngrid.test.compiler>
      </properties>
    </profile>
    <profile>
      <id>suite-proof</id>
      <activation>
        <property>
          <name>groups</name>
          <value>proof</value>
        </property>
      </activation>
      <properties>
        <!-- The mutants need more time than the other modules leave. -->
        <ngrid.test.launcher>${ngrid.test.jvm}</ngrid.test.launcher>
      </properties>
    </profile>
  </profiles>
</project>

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

  <artifactId>ngrid-testing</artifactId>

  <name>NGrid :: Testing</name>
  <description>A real node with an in-memory disk and a manual clock, for the tests of applications</description>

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
      <artifactId>ngrid-node</artifactId>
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
    <!-- Optional, so that a test without JMS gets no AMQP server. -->
    <dependency>
      <groupId>io.ngrid</groupId>
      <artifactId>ngrid-amqp</artifactId>
      <optional>true</optional>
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
    <dependency>
      <groupId>org.junit.jupiter</groupId>
      <artifactId>junit-jupiter-api</artifactId>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>org.junit.platform</groupId>
      <artifactId>junit-platform-testkit</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.ngrid</groupId>
      <artifactId>ngrid-json</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.ngrid</groupId>
      <artifactId>ngrid-testlog</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <profiles>
    <profile>
      <!-- Lints the examples that have no parent, so that the POMs that users copy need no linters. -->
      <id>ci</id>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-compiler-plugin</artifactId>
            <executions>
              <execution>
                <id>lint-examples</id>
                <goals>
                  <goal>testCompile</goal>
                </goals>
                <configuration>
                  <outputDirectory>${project.build.directory}/lint-examples</outputDirectory>
                  <compileSourceRoots>
                    <root>${project.basedir}/../../examples/greeter/src</root>
                    <root>${project.basedir}/../../examples/first-queue/src</root>
                    <root>${project.basedir}/../../examples/template/src</root>
                    <root>${project.basedir}/../../examples/exactly-once/src</root>
                  </compileSourceRoots>
                  <testExcludes>
                    <!-- These need Pax Exam. -->
                    <testExclude>**/com/example/karaf/**</testExclude>
                  </testExcludes>
                </configuration>
              </execution>
              <execution>
                <!-- Separate, because first-queue has a class of the same name. -->
                <id>lint-retries</id>
                <goals>
                  <goal>testCompile</goal>
                </goals>
                <configuration>
                  <outputDirectory>${project.build.directory}/lint-retries</outputDirectory>
                  <compileSourceRoots>
                    <root>${project.basedir}/../../examples/retries/src</root>
                  </compileSourceRoots>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>

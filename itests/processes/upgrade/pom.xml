<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>io.ngrid</groupId>
    <artifactId>ngrid-processes</artifactId>
    <version>1.13.0</version>
  </parent>

  <artifactId>ngrid-processes-upgrade</artifactId>

  <name>NGrid :: Integration tests :: Processes :: Upgrade</name>
  <description>The suite upgrade, and the log replays and the hot upgrade of the gate</description>

  <dependencies>
    <dependency>
      <groupId>io.ngrid</groupId>
      <artifactId>ngrid-processes-harness</artifactId>
      <version>${project.version}</version>
      <type>test-jar</type>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <!-- The libraries that the bundles of release 1.12.0 embed, and that its fixtures omit. These versions never change. -->
          <execution>
            <id>level-15-libraries</id>
            <phase>${ngrid.slowFixtures.phase}</phase>
            <goals>
              <goal>copy</goal>
            </goals>
            <configuration>
              <outputDirectory>${project.build.directory}/level-15-libraries/lib</outputDirectory>
              <stripVersion>true</stripVersion>
              <artifactItems>
                <artifactItem><groupId>io.netty</groupId><artifactId>netty-common</artifactId><version>4.2.22.Final</version></artifactItem>
                <artifactItem><groupId>io.netty</groupId><artifactId>netty-buffer</artifactId><version>4.2.22.Final</version></artifactItem>
                <artifactItem><groupId>io.netty</groupId><artifactId>netty-resolver</artifactId><version>4.2.22.Final</version></artifactItem>
                <artifactItem><groupId>io.netty</groupId><artifactId>netty-transport</artifactId><version>4.2.22.Final</version></artifactItem>
                <artifactItem><groupId>io.netty</groupId><artifactId>netty-transport-native-unix-common</artifactId><version>4.2.22.Final</version></artifactItem>
                <artifactItem><groupId>io.netty</groupId><artifactId>netty-codec-base</artifactId><version>4.2.22.Final</version></artifactItem>
                <artifactItem><groupId>io.netty</groupId><artifactId>netty-handler</artifactId><version>4.2.22.Final</version></artifactItem>
                <artifactItem><groupId>io.vavr</groupId><artifactId>vavr</artifactId><version>1.1.0</version></artifactItem>
                <artifactItem><groupId>org.hdrhistogram</groupId><artifactId>HdrHistogram</artifactId><version>2.2.2</version></artifactItem>
                <artifactItem><groupId>com.fasterxml.jackson.core</groupId><artifactId>jackson-annotations</artifactId><version>2.23</version></artifactItem>
                <artifactItem><groupId>com.fasterxml.jackson.core</groupId><artifactId>jackson-core</artifactId><version>2.23.1</version></artifactItem>
                <artifactItem><groupId>com.fasterxml.jackson.core</groupId><artifactId>jackson-databind</artifactId><version>2.23.1</version></artifactItem>
                <artifactItem><groupId>com.fasterxml.jackson.datatype</groupId><artifactId>jackson-datatype-jdk8</artifactId><version>2.23.1</version></artifactItem>
                <artifactItem><groupId>com.fasterxml.jackson.datatype</groupId><artifactId>jackson-datatype-jsr310</artifactId><version>2.23.1</version></artifactItem>
                <artifactItem><groupId>io.prometheus</groupId><artifactId>prometheus-metrics-config</artifactId><version>1.10.0</version></artifactItem>
                <artifactItem><groupId>io.prometheus</groupId><artifactId>prometheus-metrics-exposition-textformats</artifactId><version>1.10.0</version></artifactItem>
                <artifactItem><groupId>io.prometheus</groupId><artifactId>prometheus-metrics-model</artifactId><version>1.10.0</version></artifactItem>
                <artifactItem><groupId>org.apache.qpid</groupId><artifactId>protonj2</artifactId><version>1.5.0</version></artifactItem>
                <artifactItem><groupId>org.apache.qpid</groupId><artifactId>proton-j</artifactId><version>0.35.0</version></artifactItem>
                <artifactItem><groupId>org.apache.qpid</groupId><artifactId>qpid-jms-client</artifactId><version>2.11.0</version></artifactItem>
                <artifactItem><groupId>org.messaginghub</groupId><artifactId>pooled-jms</artifactId><version>3.2.6</version></artifactItem>
                <artifactItem><groupId>org.apache.commons</groupId><artifactId>commons-pool2</artifactId><version>2.13.1</version></artifactItem>
                <artifactItem><groupId>org.apache.qpid</groupId><artifactId>qpid-jms-client</artifactId><version>1.17.0</version>
                  <outputDirectory>${project.build.directory}/level-15-libraries/ngrid-jms/lib</outputDirectory></artifactItem>
                <artifactItem><groupId>org.messaginghub</groupId><artifactId>pooled-jms</artifactId><version>2.0.9</version>
                  <outputDirectory>${project.build.directory}/level-15-libraries/ngrid-jms/lib</outputDirectory></artifactItem>
                <artifactItem><groupId>org.apache.commons</groupId><artifactId>commons-pool2</artifactId><version>2.12.0</version>
                  <outputDirectory>${project.build.directory}/level-15-libraries/ngrid-jms/lib</outputDirectory></artifactItem>
                <artifactItem><groupId>jakarta.jms</groupId><artifactId>jakarta.jms-api</artifactId><version>3.1.0</version>
                  <outputDirectory>${project.build.directory}/level-15-libraries</outputDirectory><destFileName>jakarta.jms-api-3.1.0.jar</destFileName></artifactItem>
                <artifactItem><groupId>org.apache.geronimo.specs</groupId><artifactId>geronimo-jms_2.0_spec</artifactId><version>1.0-alpha-2</version>
                  <outputDirectory>${project.build.directory}/level-15-libraries</outputDirectory><destFileName>geronimo-jms_2.0_spec-1.0-alpha-2.jar</destFileName></artifactItem>
              </artifactItems>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-failsafe-plugin</artifactId>
      </plugin>
    </plugins>
  </build>
</project>

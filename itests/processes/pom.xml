<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>io.ngrid</groupId>
    <artifactId>ngrid-itests</artifactId>
    <version>1.13.0</version>
  </parent>

  <artifactId>ngrid-processes</artifactId>
  <packaging>pom</packaging>

  <name>NGrid :: Integration tests :: Processes</name>
  <description>Tests with nodes in separate processes, in one module per suite</description>

  <modules>
    <module>harness</module>
    <module>artifacts</module>
    <module>upgrade</module>
  </modules>

  <properties>
    <!-- These tests spend much of their time waiting for timeouts and leases. -->
    <ngrid.test.slowForks>4</ngrid.test.slowForks>
    <!-- Compiling takes much of the time of these short-lived processes, so they inline only trivial methods. -->
    <ngrid.test.processOptions>-XX:C1MaxInlineSize=8 ${ngrid.test.memoryOptions}</ngrid.test.processOptions>
    <karaf.oldest.version>4.4.8</karaf.oldest.version>
    <!-- The harness unpacks the stock Karafs here, for all modules. -->
    <ngrid.stock>${project.basedir}/../harness/target/stock</ngrid.stock>
    <!-- Only the gate and the suites need the stock Karafs and the libraries that are installed into them. -->
    <ngrid.slowFixtures.phase>none</ngrid.slowFixtures.phase>
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.ngrid</groupId>
      <artifactId>ngrid-karaf</artifactId>
      <version>${project.version}</version>
      <type>tar.gz</type>
      <scope>test</scope>
      <exclusions>
        <exclusion>
          <groupId>*</groupId>
          <artifactId>*</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <dependency>
      <groupId>io.ngrid</groupId>
      <artifactId>ngrid-features</artifactId>
      <version>${project.version}</version>
      <type>kar</type>
      <scope>test</scope>
      <exclusions>
        <exclusion>
          <groupId>*</groupId>
          <artifactId>*</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <dependency>
      <groupId>io.ngrid</groupId>
      <artifactId>ngrid</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.ngrid</groupId>
      <artifactId>ngrid-json</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.ngrid</groupId>
      <artifactId>ngrid-management</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.ngrid</groupId>
      <artifactId>ngrid-amqp</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.ngrid</groupId>
      <artifactId>ngrid-outbox</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.ngrid</groupId>
      <artifactId>ngrid-testkit</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.ngrid</groupId>
      <artifactId>ngrid-demo</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.apache.sshd</groupId>
      <artifactId>sshd-osgi</artifactId>
      <version>2.21.0</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.apache.qpid</groupId>
      <artifactId>qpid-jms-client</artifactId>
      <version>${qpid-jms.jakarta.version}</version>
      <scope>test</scope>
    </dependency>
    <!-- For the bundles that the tests build. -->
    <dependency>
      <groupId>org.apache.geronimo.specs</groupId>
      <artifactId>geronimo-jms_2.0_spec</artifactId>
      <version>${jms-api.javax.version}</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>biz.aQute.bnd</groupId>
      <artifactId>biz.aQute.bndlib</artifactId>
      <version>${bnd.version}</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.osgi</groupId>
      <artifactId>osgi.core</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.osgi</groupId>
      <artifactId>org.osgi.service.component.annotations</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.hdrhistogram</groupId>
      <artifactId>HdrHistogram</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>com.fasterxml.jackson.core</groupId>
      <artifactId>jackson-databind</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <execution>
            <id>paths</id>
            <phase>pre-integration-test</phase>
            <goals>
              <goal>properties</goal>
            </goals>
          </execution>
        </executions>
      </plugin>
    </plugins>
    <pluginManagement>
      <plugins>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-failsafe-plugin</artifactId>
          <configuration>
            <!-- This order starts the longest classes early, and is the same on every file system. -->
            <runOrder>alphabetical</runOrder>
            <environmentVariables>
              <!-- Scripts, and so Karaf, use the JDK of the tests. -->
              <JAVA_HOME>${java.home}</JAVA_HOME>
              <KARAF_OPTS>${ngrid.test.processOptions}</KARAF_OPTS>
            </environmentVariables>
            <systemPropertyVariables>
              <ngrid.test.excludedTags>${ngrid.test.excludedTags}</ngrid.test.excludedTags>
              <ngrid.test.processOptions>${ngrid.test.processOptions}</ngrid.test.processOptions>
              <ngrid.kar>${io.ngrid:ngrid-features:kar}</ngrid.kar>
              <ngrid.stock.karaf>${ngrid.stock}/apache-karaf-${karaf.version}</ngrid.stock.karaf>
              <ngrid.oldest.karaf>${ngrid.stock}/apache-karaf-${karaf.oldest.version}</ngrid.oldest.karaf>
              <org.ops4j.pax.url.mvn.localRepository>${settings.localRepository}</org.ops4j.pax.url.mvn.localRepository>
              <!-- The SSH client needs it like the server; see assembly-property-edits.xml. -->
              <sun.nio.ch.internalThreadPoolSize>2</sun.nio.ch.internalThreadPoolSize>
            </systemPropertyVariables>
          </configuration>
        </plugin>
      </plugins>
    </pluginManagement>
  </build>

  <profiles>
    <profile>
      <id>ci</id>
      <modules>
        <module>hosts</module>
        <module>faults</module>
        <module>jms</module>
        <module>manual</module>
        <module>proof</module>
        <module>database</module>
      </modules>
      <properties>
        <ngrid.slowFixtures.phase>pre-integration-test</ngrid.slowFixtures.phase>
      </properties>
    </profile>
  </profiles>
</project>

<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>io.ngrid</groupId>
    <artifactId>ngrid-bundles</artifactId>
    <version>1.13.0</version>
  </parent>

  <artifactId>ngrid-services</artifactId>
  <version>1.13.0</version>

  <name>NGrid :: Services</name>
  <description>Registers the DistributedQueue and DistributedMap services</description>

  <properties>
    <ngrid.spiCopies.cleanPhase>initialize</ngrid.spiCopies.cleanPhase>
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
      <groupId>org.osgi</groupId>
      <artifactId>org.osgi.service.cm</artifactId>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>org.osgi</groupId>
      <artifactId>org.osgi.service.component</artifactId>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>org.slf4j</groupId>
      <artifactId>slf4j-api</artifactId>
    </dependency>
    <!-- bnd.bnd lists the packages that are embedded from it. -->
    <dependency>
      <groupId>io.ngrid</groupId>
      <artifactId>ngrid-spi</artifactId>
      <scope>provided</scope>
    </dependency>
    <!-- The tests run the services on a real node. -->
    <dependency>
      <groupId>io.ngrid</groupId>
      <artifactId>ngrid</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.ngrid</groupId>
      <artifactId>ngrid-testkit</artifactId>
      <scope>test</scope>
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
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>flatten-maven-plugin</artifactId>
        <configuration>
          <!-- They name the release, which would change this POM while its version stays. Nothing compiles against this bundle. -->
          <pomElements>
            <dependencies>remove</dependencies>
          </pomElements>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>

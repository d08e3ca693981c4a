<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>io.ngrid</groupId>
    <artifactId>ngrid-bundles</artifactId>
    <version>1.13.0</version>
  </parent>

  <artifactId>ngrid-spi</artifactId>

  <name>NGrid :: SPI</name>
  <description>Contracts between the bundles of NGrid: messages, transport, election, replication, storage</description>

  <properties>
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
      <groupId>org.slf4j</groupId>
      <artifactId>slf4j-api</artifactId>
    </dependency>
    <dependency>
      <groupId>org.osgi</groupId>
      <artifactId>org.osgi.service.cm</artifactId>
      <scope>provided</scope>
    </dependency>
  </dependencies>

  <build>
    <!-- docs/internals/architecture.md explains the three source directories. SpiLayoutTest checks the dependencies between them. -->
    <sourceDirectory>src/main/contracts</sourceDirectory>
    <plugins>
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>build-helper-maven-plugin</artifactId>
        <executions>
          <execution>
            <id>shared-and-copied</id>
            <goals>
              <goal>add-source</goal>
            </goals>
            <configuration>
              <sources>
                <source>src/main/shared</source>
                <source>src/main/copied</source>
              </sources>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <!--
        The selector parser of Qpid JMS is copied into this jar under another package name, before the compiler runs. As a dependency, it
        would bring a JMS API and a second Netty into users' builds, and conflict with their own version of the client. Karaf's parser of
        .cfg files is copied in the same way, because no bundle exports it.
      -->
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <execution>
            <id>private-libraries</id>
            <phase>generate-resources</phase>
            <goals>
              <goal>unpack</goal>
            </goals>
            <configuration>
              <artifactItems>
                <artifactItem>
                  <groupId>org.apache.qpid</groupId>
                  <artifactId>qpid-jms-client</artifactId>
                  <version>${qpid-jms.jakarta.version}</version>
                  <includes>org/apache/qpid/jms/selector/parser/*.class,org/apache/qpid/jms/selector/filter/*.class</includes>
                </artifactItem>
                <artifactItem>
                  <groupId>org.apache.felix</groupId>
                  <artifactId>org.apache.felix.utils</artifactId>
                  <version>${felix.utils.version}</version>
                  <includes>org/apache/felix/utils/properties/*.class</includes>
                </artifactItem>
              </artifactItems>
              <outputDirectory>${project.build.directory}/private-libraries</outputDirectory>
              <markersDirectory>${project.build.directory}/private-libraries</markersDirectory>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.eclipse.transformer</groupId>
        <artifactId>transformer-maven-plugin</artifactId>
        <executions>
          <execution>
            <id>private-libraries</id>
            <phase>generate-resources</phase>
            <goals>
              <goal>transform</goal>
            </goals>
            <configuration>
              <transformDirectory>${project.build.directory}/private-libraries</transformDirectory>
              <rules>
                <renames>
                  <rename>${project.basedir}/src/build/private-packages.properties</rename>
                </renames>
                <overwrite>true</overwrite>
              </rules>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-resources-plugin</artifactId>
        <executions>
          <execution>
            <id>private-libraries</id>
            <phase>process-resources</phase>
            <goals>
              <goal>copy-resources</goal>
            </goals>
            <configuration>
              <resources>
                <resource>
                  <directory>${project.build.directory}/private-libraries</directory>
                  <includes>
                    <include>shaded/**</include>
                  </includes>
                </resource>
              </resources>
              <outputDirectory>${project.build.outputDirectory}</outputDirectory>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>

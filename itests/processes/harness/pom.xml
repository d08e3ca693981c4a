<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>io.ngrid</groupId>
    <artifactId>ngrid-processes</artifactId>
    <version>1.13.0</version>
  </parent>

  <artifactId>ngrid-processes-harness</artifactId>

  <name>NGrid :: Integration tests :: Processes :: Harness</name>
  <description>Starts and operates Karafs, plain nodes and older releases. It has no tests</description>

  <properties>
    <felix.downloads>${project.build.directory}/stock/downloads/org/apache/felix</felix.downloads>
  </properties>

  <dependencies>
    <dependency>
      <groupId>org.apache.karaf</groupId>
      <artifactId>apache-karaf</artifactId>
      <version>${karaf.version}</version>
      <type>tar.gz</type>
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
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <execution>
            <id>oldest-karaf</id>
            <phase>${ngrid.slowFixtures.phase}</phase>
            <goals>
              <goal>unpack</goal>
            </goals>
            <configuration>
              <artifact>org.apache.karaf:apache-karaf:${karaf.oldest.version}:tar.gz</artifact>
              <outputDirectory>${project.build.directory}/stock</outputDirectory>
            </configuration>
          </execution>
          <!-- See KarafHost.DOWNLOADS. The versions are those in the standard features of the two Karafs. -->
          <execution>
            <id>karaf-downloads</id>
            <phase>${ngrid.slowFixtures.phase}</phase>
            <goals>
              <goal>copy</goal>
            </goals>
            <configuration>
              <artifactItems>
                <artifactItem><groupId>org.apache.felix</groupId><artifactId>org.apache.felix.http.servlet-api</artifactId><version>1.2.0</version>
                  <outputDirectory>${felix.downloads}/org.apache.felix.http.servlet-api/1.2.0</outputDirectory></artifactItem>
                <artifactItem><groupId>org.apache.felix</groupId><artifactId>org.apache.felix.http.jetty</artifactId><version>4.2.2</version>
                  <outputDirectory>${felix.downloads}/org.apache.felix.http.jetty/4.2.2</outputDirectory></artifactItem>
                <artifactItem><groupId>org.apache.felix</groupId><artifactId>org.apache.felix.http.whiteboard</artifactId><version>4.0.0</version>
                  <outputDirectory>${felix.downloads}/org.apache.felix.http.whiteboard/4.0.0</outputDirectory></artifactItem>
              </artifactItems>
            </configuration>
          </execution>
          <execution>
            <id>stock-karaf</id>
            <phase>${ngrid.slowFixtures.phase}</phase>
            <goals>
              <goal>unpack-dependencies</goal>
            </goals>
            <configuration>
              <includeGroupIds>org.apache.karaf</includeGroupIds>
              <includeArtifactIds>apache-karaf</includeArtifactIds>
              <outputDirectory>${project.build.directory}/stock</outputDirectory>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-antrun-plugin</artifactId>
        <version>3.2.0</version>
        <executions>
          <execution>
            <id>prepare-for-java-25</id>
            <phase>${ngrid.slowFixtures.phase}</phase>
            <goals>
              <goal>run</goal>
            </goals>
            <configuration>
              <target>
                <property name="bridge" location="${maven.multiModuleProjectDirectory}/features/target/ngrid-karaf-bridge.jar"/>
                <java jar="${bridge}" fork="true" failonerror="true">
                  <arg file="${ngrid.stock}/apache-karaf-${karaf.version}"/>
                </java>
                <java jar="${bridge}" fork="true" failonerror="true">
                  <arg file="${ngrid.stock}/apache-karaf-${karaf.oldest.version}"/>
                </java>
              </target>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-jar-plugin</artifactId>
        <executions>
          <execution>
            <id>fixtures</id>
            <goals>
              <goal>test-jar</goal>
            </goals>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>

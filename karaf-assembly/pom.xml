<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>io.ngrid</groupId>
    <artifactId>ngrid-parent</artifactId>
    <version>1.13.0</version>
  </parent>

  <artifactId>ngrid-karaf</artifactId>
  <packaging>karaf-assembly</packaging>

  <name>NGrid :: Karaf</name>
  <description>A Karaf distribution with NGrid installed</description>

  <!-- Newer than in Karaf; see src/main/karaf/features-processing.xml. -->
  <properties>
    <felix.http.version>2.0.12</felix.http.version>
    <felix.servlet-api.version>6.1.0</felix.servlet-api.version>
    <bouncycastle.version>1.87</bouncycastle.version>
    <sshd.version>2.21.0</sshd.version>
    <pax.logging.version>2.3.5</pax.logging.version>
  </properties>

  <dependencies>
    <dependency>
      <groupId>org.apache.karaf.features</groupId>
      <artifactId>framework</artifactId>
      <version>${karaf.version}</version>
      <type>kar</type>
    </dependency>
    <!-- In compile scope: eventadmin must be a startup bundle, or the first boot hangs. -->
    <dependency>
      <groupId>org.apache.karaf.features</groupId>
      <artifactId>standard</artifactId>
      <version>${karaf.version}</version>
      <classifier>features</classifier>
      <type>xml</type>
    </dependency>
    <dependency>
      <groupId>io.ngrid</groupId>
      <artifactId>ngrid-features</artifactId>
      <version>${project.version}</version>
      <classifier>features</classifier>
      <type>xml</type>
      <scope>runtime</scope>
    </dependency>
    <!-- Not installed in the container: bin/ngrid-demo runs it. -->
    <dependency>
      <groupId>io.ngrid</groupId>
      <artifactId>ngrid-demo</artifactId>
      <scope>provided</scope>
    </dependency>
  </dependencies>

  <build>
    <resources>
      <resource>
        <directory>src/main/resources</directory>
      </resource>
      <resource>
        <!-- A boot feature's configfiles reach etc at the first start only; copying them allows editing them before that. -->
        <directory>../features/src/main/etc</directory>
        <targetPath>etc</targetPath>
      </resource>
      <resource>
        <directory>../features/src/main/bin</directory>
        <targetPath>bin</targetPath>
      </resource>
      <resource>
        <directory>../bundles/operations/metrics/src/main/prometheus</directory>
        <targetPath>deployment</targetPath>
      </resource>
      <resource>
        <directory>../docs</directory>
        <targetPath>docs</targetPath>
      </resource>
      <resource>
        <directory>src/main/karaf</directory>
        <targetPath>${project.build.directory}/karaf</targetPath>
        <filtering>true</filtering>
      </resource>
    </resources>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <execution>
            <id>demo</id>
            <phase>prepare-package</phase>
            <goals>
              <goal>copy</goal>
            </goals>
            <configuration>
              <artifactItems>
                <artifactItem>
                  <groupId>io.ngrid</groupId>
                  <artifactId>ngrid-demo</artifactId>
                  <version>${project.version}</version>
                  <destFileName>ngrid-demo.jar</destFileName>
                </artifactItem>
              </artifactItems>
              <outputDirectory>${project.build.directory}/assembly/lib/demo</outputDirectory>
            </configuration>
          </execution>
          <execution>
            <id>move-backlog</id>
            <phase>prepare-package</phase>
            <goals>
              <goal>copy</goal>
            </goals>
            <configuration>
              <artifact>io.ngrid:ngrid-jakarta-jms-client:${project.version}:jar:move-backlog</artifact>
              <outputDirectory>${project.build.directory}/assembly/system/io/ngrid/ngrid-jakarta-jms-client/${project.version}</outputDirectory>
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
            <id>complete</id>
            <phase>prepare-package</phase>
            <goals>
              <goal>run</goal>
            </goals>
            <configuration>
              <target>
                <ant antfile="src/build/complete.xml">
                  <property name="module" location="${project.basedir}"/>
                </ant>
              </target>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-resources-plugin</artifactId>
        <configuration>
          <!-- ${...} is for Karaf. -->
          <useDefaultDelimiters>false</useDefaultDelimiters>
          <delimiters>
            <delimiter>@</delimiter>
          </delimiters>
        </configuration>
      </plugin>
      <plugin>
        <groupId>org.apache.karaf.tooling</groupId>
        <artifactId>karaf-maven-plugin</artifactId>
        <configuration>
          <framework>framework</framework>
          <javase>25</javase>
          <installAllFeaturesByDefault>false</installAllFeaturesByDefault>
          <!-- Not among the boot features as well: the later list wins. -->
          <startupFeatures>
            <feature>eventadmin</feature>
          </startupFeatures>
          <bootFeatures>
            <feature>bundle</feature>
            <feature>config</feature>
            <feature>deployer</feature>
            <feature>diagnostic</feature>
            <feature>feature</feature>
            <feature>jaas</feature>
            <feature>kar</feature>
            <feature>log</feature>
            <feature>management</feature>
            <feature>package</feature>
            <feature>scr</feature>
            <feature>service</feature>
            <feature>shell</feature>
            <feature>shell-compat</feature>
            <feature>ssh</feature>
            <feature>system</feature>
            <feature>wrap</feature>
            <feature>felix-http</feature>
            <feature>ngrid</feature>
            <feature>ngrid-metrics</feature>
            <feature>ngrid-json</feature>
            <feature>ngrid-console</feature>
          </bootFeatures>
          <!-- In the system repository, not installed. -->
          <installedFeatures>
            <feature>ngrid-examples</feature>
            <feature>ngrid-amqp</feature>
            <feature>ngrid-jms</feature>
            <feature>ngrid-jakarta-jms</feature>
            <feature>ngrid-outbox</feature>
            <feature>ngrid-tracing</feature>
          </installedFeatures>
          <!-- Karaf 4.4 lists the execution environments only up to Java 21. The framework does not need this, but the plugin does. -->
          <config>
            <eecap-25>${eecap-21}, osgi.ee; osgi.ee=JavaSE; version:List&lt;Version&gt;="22,23,24,25"</eecap-25>
          </config>
          <!-- By default Karaf lets every user run a command that no access list names. -->
          <system>
            <karaf.secured.command.compulsory.roles>admin</karaf.secured.command.compulsory.roles>
          </system>
          <propertyFileEdits>${project.build.directory}/karaf/assembly-property-edits.xml</propertyFileEdits>
          <featuresProcessing>${project.build.directory}/karaf/features-processing.xml</featuresProcessing>
          <archiveTarGz>true</archiveTarGz>
          <archiveZip>false</archiveZip>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>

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

  <artifactId>ngrid-kryo</artifactId>
  <!-- Kryo's version. A new one restarts every consumer, so it does not follow the release. -->
  <version>5.7.1</version>

  <name>NGrid :: Kryo</name>
  <description>Kryo as one OSGi bundle, with private copies of Objenesis, ReflectASM and MinLog. Not for plain Java</description>

  <licenses>
    <license>
      <name>BSD-3-Clause</name>
      <comments>Kryo, ReflectASM and MinLog</comments>
    </license>
    <license>
      <name>Apache-2.0</name>
      <comments>Objenesis and the packaging</comments>
    </license>
  </licenses>

  <dependencies>
    <dependency>
      <groupId>com.esotericsoftware</groupId>
      <artifactId>kryo</artifactId>
      <optional>true</optional>
    </dependency>
  </dependencies>
</project>

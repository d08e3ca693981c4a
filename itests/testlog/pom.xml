<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>io.ngrid</groupId>
    <artifactId>ngrid-itests</artifactId>
    <version>1.13.0</version>
  </parent>

  <artifactId>ngrid-testlog</artifactId>

  <name>NGrid :: Integration tests :: Log capture</name>
  <description>The log capture of all tests. The testkit depends on the API, so the API's tests could not use it there</description>
</project>

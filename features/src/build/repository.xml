<?xml version="1.0" encoding="UTF-8"?>
<!--
  Lays out this build as a Maven repository. The deploy plugin cannot do it: it refuses to run offline, and only after an install.
  Run by features/pom.xml, which provides the properties.
-->
<project default="repository">
  <macrodef name="publish">
    <attribute name="group" default="."/>
    <attribute name="module"/>
    <attribute name="artifact" default="ngrid-@{module}"/>
    <attribute name="version" default="${project.version}"/>
    <sequential>
      <copy todir="${repository}/io/ngrid/@{artifact}/@{version}">
        <fileset dir="${root}/bundles/@{group}/@{module}/target" includes="@{artifact}-@{version}*.jar"/>
      </copy>
      <copy file="${root}/bundles/@{group}/@{module}/target/flattened.pom"
            tofile="${repository}/io/ngrid/@{artifact}/@{version}/@{artifact}-@{version}.pom"/>
    </sequential>
  </macrodef>

  <target name="repository">
    <property name="repository" location="${project.build.directory}/repository"/>
    <property name="features" location="${repository}/io/ngrid/ngrid-features/${project.version}/ngrid-features-${project.version}"/>
    <delete dir="${repository}"/>

    <publish group="codecs" module="kryo" version="${ngrid.kryo.version}"/>
    <publish module="api" version="${ngrid.api.version}"/>
    <publish module="runtime" version="${ngrid.runtime.version}"/>
    <publish module="services" version="${ngrid.services.version}"/>
    <publish module="spi"/>
    <publish module="transport"/>
    <publish module="election"/>
    <publish module="replication"/>
    <publish module="nqueue-storage"/>
    <publish module="node/server" artifact="ngrid-node"/>
    <publish group="operations" module="management"/>
    <publish group="operations" module="shell"/>
    <publish group="operations" module="launcher"/>
    <publish group="operations" module="karaf-bridge"/>
    <copy file="${repository}/io/ngrid/ngrid-karaf-bridge/${project.version}/ngrid-karaf-bridge-${project.version}.jar"
          tofile="${project.build.directory}/ngrid-karaf-bridge.jar" overwrite="true"/>
    <publish group="operations" module="metrics"/>
    <publish group="codecs" module="json"/>
    <publish group="operations" module="console"/>
    <publish group="messaging" module="amqp"/>
    <publish group="messaging" module="jms" version="${ngrid.jms.version}"/>
    <publish group="messaging" module="jakarta-jms" version="${ngrid.jms.version}"/>
    <publish group="messaging" module="jms-client"/>
    <publish group="messaging" module="jakarta-jms-client"/>
    <publish group="libraries" module="ngrid" artifact="ngrid"/>
    <publish group="libraries" module="client"/>
    <publish group="libraries" module="jmx"/>
    <publish group="libraries" module="spring-boot-starter"/>
    <publish group="libraries" module="testing"/>
    <publish group="libraries" module="tracing"/>
    <publish group="libraries" module="opentelemetry" version="${opentelemetry.version}"/>
    <publish group="libraries" module="camel" version="${ngrid.camel.version}"/>
    <publish group="libraries" module="outbox" version="${ngrid.outbox.version}"/>
    <copy file="${root}/bundles/libraries/bom/pom.xml" tofile="${repository}/io/ngrid/ngrid-bom/${project.version}/ngrid-bom-${project.version}.pom"/>
    <publish module="examples/producer" artifact="ngrid-example-producer"/>
    <publish module="examples/consumer" artifact="ngrid-example-consumer"/>
    <publish module="examples/shop" artifact="ngrid-example-shop"/>

    <!-- The KAR has the feature file and every file that it names, already in this layout. -->
    <copy file="${project.build.directory}/ngrid-features-${project.version}.kar" tofile="${features}.kar"/>
    <copy file="${project.build.directory}/flattened.pom" tofile="${features}.pom"/>
    <unzip src="${features}.kar" dest="${project.build.directory}">
      <patternset includes="repository/io/ngrid/ngrid-features/*/ngrid-features-*"/>
    </unzip>

    <delete dir="${project.build.directory}/kar"/>
    <unzip src="${features}.kar" dest="${project.build.directory}/kar"/>
    <ant antfile="${root}/features/src/build/sbom/sbom.xml">
      <property name="sbom.kind" value="KAR"/>
      <property name="sbom.directory" location="${project.build.directory}/kar"/>
      <property name="sbom.file" location="${kar.sbom}"/>
    </ant>
    <copy file="${kar.sbom}" tofile="${features}-cyclonedx.json"/>

    <copy file="${root}/bundles/operations/metrics/src/main/prometheus/ngrid-alerts.yaml"
          tofile="${repository}/io/ngrid/ngrid-metrics/${project.version}/ngrid-metrics-${project.version}-alerts.yaml"/>

    <checksum algorithm="SHA-1" fileext=".sha1">
      <fileset dir="${repository}"/>
    </checksum>
    <copy file="${root}/LICENSE" todir="${repository}"/>
    <concat destfile="${repository}/THIRD-PARTY-NOTICES.txt">
      <sort>
        <fileset dir="${root}/bundles" includes="**/src/main/resources/META-INF/THIRD-PARTY-NOTICES.txt"/>
      </sort>
    </concat>
  </target>
</project>

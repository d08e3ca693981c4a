<?xml version="1.0" encoding="UTF-8"?>
<features name="ngrid-${project.version}" xmlns="http://karaf.apache.org/xmlns/features/v1.6.0">

  <feature name="ngrid" version="${project.version}" description="Durable replicated queues and maps: node, configuration, shell commands">
    <feature version="${project.version}">ngrid-core</feature>
    <config name="org.apache.aries.jmx.framework.StateConfig">
      # Added by NGrid, which registers a service for each queue and map. If this is true, each registration and removal
      # lists all services for a JMX notification, and a start or stop with thousands of queues takes minutes.
      attributeChangeNotificationEnabled = false
    </config>
    <!-- Outside the conditional, because the KAR omits a conditional configfile. -->
    <configfile finalname="${karaf.etc}/io.ngrid.node.cfg">mvn:io.ngrid/ngrid-features/${project.version}/cfg/node</configfile>
    <configfile finalname="${karaf.etc}/io.ngrid.queue-default.cfg">mvn:io.ngrid/ngrid-features/${project.version}/cfg/queue-default</configfile>
    <configfile finalname="${karaf.etc}/io.ngrid.map-default.cfg">mvn:io.ngrid/ngrid-features/${project.version}/cfg/map-default</configfile>
    <configfile finalname="${karaf.etc}/jmx.acl.io.ngrid.cfg">mvn:io.ngrid/ngrid-features/${project.version}/cfg/jmx-acl</configfile>
    <configfile finalname="${karaf.etc}/jmx.acl.io.ngrid.Node.cfg">mvn:io.ngrid/ngrid-features/${project.version}/cfg/jmx-acl-node</configfile>
    <configfile finalname="${karaf.etc}/jmx.acl.io.ngrid.Queue.cfg">mvn:io.ngrid/ngrid-features/${project.version}/cfg/jmx-acl-queue</configfile>
    <configfile finalname="${karaf.etc}/jmx.acl.io.ngrid.Topic.cfg">mvn:io.ngrid/ngrid-features/${project.version}/cfg/jmx-acl-topic</configfile>
    <configfile finalname="${karaf.etc}/jmx.acl.io.ngrid.Gateway.cfg">mvn:io.ngrid/ngrid-features/${project.version}/cfg/jmx-acl-gateway</configfile>
    <configfile finalname="${karaf.etc}/jmx.acl.io.ngrid.Map.cfg">mvn:io.ngrid/ngrid-features/${project.version}/cfg/jmx-acl-map</configfile>
    <configfile finalname="${karaf.etc}/jmx.acl.io.ngrid.Cluster.cfg">mvn:io.ngrid/ngrid-features/${project.version}/cfg/jmx-acl-cluster</configfile>
    <configfile finalname="${karaf.etc}/org.apache.karaf.command.acl.ngrid.cfg">mvn:io.ngrid/ngrid-features/${project.version}/cfg/command-acl</configfile>
    <!-- A new version replaces the scripts. Where bin is read-only, the system property ngrid.scripts names another directory. -->
    <configfile finalname="${ngrid.scripts:-${karaf.base}/bin}/ngrid-env" override="true">mvn:io.ngrid/ngrid-features/${project.version}/sh/env</configfile>
    <configfile finalname="${ngrid.scripts:-${karaf.base}/bin}/ngrid-java" override="true">mvn:io.ngrid/ngrid-features/${project.version}/sh/java</configfile>
    <configfile finalname="${ngrid.scripts:-${karaf.base}/bin}/ngrid-verify" override="true">mvn:io.ngrid/ngrid-features/${project.version}/sh/verify</configfile>
    <configfile finalname="${ngrid.scripts:-${karaf.base}/bin}/ngrid-export" override="true">mvn:io.ngrid/ngrid-features/${project.version}/sh/export</configfile>
    <configfile finalname="${ngrid.scripts:-${karaf.base}/bin}/ngrid-restore" override="true">mvn:io.ngrid/ngrid-features/${project.version}/sh/restore</configfile>
    <configfile finalname="${ngrid.scripts:-${karaf.base}/bin}/ngrid-tls-init" override="true">mvn:io.ngrid/ngrid-features/${project.version}/sh/tls-init</configfile>
    <configfile finalname="${ngrid.scripts:-${karaf.base}/bin}/ngrid-env.bat" override="true">mvn:io.ngrid/ngrid-features/${project.version}/bat/env</configfile>
    <configfile finalname="${ngrid.scripts:-${karaf.base}/bin}/ngrid-java.bat" override="true">mvn:io.ngrid/ngrid-features/${project.version}/bat/java</configfile>
    <configfile finalname="${ngrid.scripts:-${karaf.base}/bin}/ngrid-verify.bat" override="true">mvn:io.ngrid/ngrid-features/${project.version}/bat/verify</configfile>
    <configfile finalname="${ngrid.scripts:-${karaf.base}/bin}/ngrid-export.bat" override="true">mvn:io.ngrid/ngrid-features/${project.version}/bat/export</configfile>
    <configfile finalname="${ngrid.scripts:-${karaf.base}/bin}/ngrid-restore.bat" override="true">mvn:io.ngrid/ngrid-features/${project.version}/bat/restore</configfile>
    <configfile finalname="${ngrid.scripts:-${karaf.base}/bin}/ngrid-tls-init.bat" override="true">mvn:io.ngrid/ngrid-features/${project.version}/bat/tls-init</configfile>
    <configfile finalname="${ngrid.scripts:-${karaf.base}/bin}/ngrid-launcher.jar" override="true">mvn:io.ngrid/ngrid-launcher/${project.version}</configfile>
    <conditional>
      <condition>shell</condition>
      <bundle>mvn:io.ngrid/ngrid-shell/${project.version}</bundle>
    </conditional>
    <!-- Here and not in the features below, so that feature:install -u ngrid/VERSION replaces all bundles together. -->
    <conditional>
      <condition>ngrid-metrics</condition>
      <bundle>mvn:io.ngrid/ngrid-metrics/${project.version}</bundle>
    </conditional>
    <conditional>
      <condition>ngrid-console</condition>
      <bundle>mvn:io.ngrid/ngrid-console/${project.version}</bundle>
    </conditional>
    <conditional>
      <condition>ngrid-json</condition>
      <!-- Below the default level, so that the codec starts before the applications and stops after them. -->
      <bundle start-level="79">mvn:io.ngrid/ngrid-json/${project.version}</bundle>
    </conditional>
    <conditional>
      <condition>ngrid-amqp</condition>
      <bundle>mvn:io.ngrid/ngrid-amqp/${project.version}</bundle>
    </conditional>
    <conditional>
      <condition>ngrid-jms</condition>
      <bundle>mvn:io.ngrid/ngrid-jms/${ngrid.jms.version}</bundle>
    </conditional>
    <conditional>
      <condition>ngrid-jakarta-jms</condition>
      <bundle>mvn:io.ngrid/ngrid-jakarta-jms/${ngrid.jms.version}</bundle>
    </conditional>
    <conditional>
      <condition>ngrid-camel</condition>
      <bundle>mvn:io.ngrid/ngrid-camel/${ngrid.camel.version}</bundle>
    </conditional>
    <conditional>
      <condition>ngrid-outbox</condition>
      <bundle>mvn:io.ngrid/ngrid-outbox/${ngrid.outbox.version}</bundle>
    </conditional>
    <conditional>
      <condition>ngrid-tracing</condition>
      <!-- Below the default level, so that the first and last calls of the applications are traced. -->
      <bundle start-level="79">mvn:io.ngrid/ngrid-tracing/${project.version}</bundle>
    </conditional>
  </feature>

  <!-- These two do not install an HTTP server, because Karaf's servers listen on all addresses by default. -->
  <feature name="ngrid-metrics" version="${project.version}" description="Prometheus, liveness and readiness endpoints; needs felix-http or http-whiteboard">
    <feature>ngrid</feature>
    <requirement>osgi.implementation;filter:="(osgi.implementation=osgi.http)"</requirement>
  </feature>

  <feature name="ngrid-console" version="${project.version}" description="Web console and JSON API; needs felix-http or http-whiteboard">
    <feature>ngrid</feature>
    <requirement>osgi.implementation;filter:="(osgi.implementation=osgi.http)"</requirement>
  </feature>

  <feature name="ngrid-json" version="${project.version}" description="The codec json">
    <feature>ngrid</feature>
  </feature>

  <!-- It names no feature of Camel, so that the application chooses the version, and the KAR needs no other repository. -->
  <feature name="ngrid-camel" version="${project.version}" description="A cluster service and an idempotent repository; needs camel-core 3.22">
    <feature>ngrid</feature>
  </feature>

  <feature name="ngrid-outbox" version="${project.version}" description="Offers and publications within JDBC transactions">
    <feature>ngrid</feature>
  </feature>

  <feature name="ngrid-tracing" version="${project.version}" description="OpenTelemetry spans and trace context for queues and topics">
    <feature>ngrid</feature>
    <!-- A dependency, so that a container with a later version of the API keeps its own. -->
    <bundle dependency="true" start-level="79">mvn:io.ngrid/ngrid-opentelemetry/${opentelemetry.version}</bundle>
  </feature>

  <feature name="ngrid-amqp" version="${project.version}" description="AMQP 1.0 server; listens on 127.0.0.1:5672">
    <feature>ngrid</feature>
    <configfile finalname="${karaf.etc}/io.ngrid.amqp.cfg">mvn:io.ngrid/ngrid-features/${project.version}/cfg/amqp</configfile>
  </feature>

  <feature name="ngrid-jms" version="${project.version}" description="A javax.jms.ConnectionFactory for this node">
    <feature>ngrid-amqp</feature>
    <configfile finalname="${karaf.etc}/io.ngrid.jms.cfg">mvn:io.ngrid/ngrid-features/${project.version}/cfg/jms</configfile>
    <!-- Karaf prefers the highest version of a package. This is the lowest of JMS 2.0, so the container keeps its own. -->
    <bundle dependency="true">mvn:org.apache.geronimo.specs/geronimo-jms_2.0_spec/${jms-api.javax.version}</bundle>
  </feature>

  <feature name="ngrid-jakarta-jms" version="${project.version}" description="A jakarta.jms.ConnectionFactory for this node">
    <feature>ngrid-amqp</feature>
    <configfile finalname="${karaf.etc}/io.ngrid.jms.cfg">mvn:io.ngrid/ngrid-features/${project.version}/cfg/jms</configfile>
    <bundle dependency="true">mvn:jakarta.jms/jakarta.jms-api/${jms-api.jakarta.version}</bundle>
  </feature>

  <feature name="ngrid-core" version="${project.version}" description="NGrid without configuration and shell commands">
    <feature>scr</feature>
    <!-- The MBean server as a service. -->
    <feature>management</feature>
    <!-- A dependency, so that NGrid and its consumers agree on one Kryo if the container has another. -->
    <bundle dependency="true">mvn:io.ngrid/ngrid-kryo/${ngrid.kryo.version}</bundle>
    <bundle>mvn:io.ngrid/ngrid-api/${ngrid.api.version}</bundle>
    <bundle>mvn:io.ngrid/ngrid-runtime/${ngrid.runtime.version}</bundle>
    <bundle>mvn:io.ngrid/ngrid-spi/${project.version}</bundle>
    <bundle>mvn:io.ngrid/ngrid-transport/${project.version}</bundle>
    <bundle>mvn:io.ngrid/ngrid-election/${project.version}</bundle>
    <bundle>mvn:io.ngrid/ngrid-replication/${project.version}</bundle>
    <bundle>mvn:io.ngrid/ngrid-nqueue-storage/${project.version}</bundle>
    <bundle>mvn:io.ngrid/ngrid-node/${project.version}</bundle>
    <bundle>mvn:io.ngrid/ngrid-services/${ngrid.services.version}</bundle>
    <bundle>mvn:io.ngrid/ngrid-management/${project.version}</bundle>
    <!--
      All releases share these two bundles, and Karaf installs the feature whose name and version are highest as text for them.
      In the feature ngrid, they would keep ngrid 1.9.0 running after an upgrade to 1.10.0.
    -->
    <conditional>
      <condition>ngrid-jms</condition>
      <!-- Outside a conditional, Karaf would prefer the export of version 1.1 to the container's API. -->
      <bundle>mvn:io.ngrid/ngrid-jms/${ngrid.jms.version}/jar/api</bundle>
      <bundle>mvn:io.ngrid/ngrid-jms/${ngrid.jms.version}/jar/api11</bundle>
    </conditional>
  </feature>

  <feature name="ngrid-examples" version="${project.version}" description="The bundles of the demo: a producer, a consumer and a shop">
    <feature version="${project.version}">ngrid</feature>
    <bundle>mvn:io.ngrid/ngrid-example-producer/${project.version}</bundle>
    <bundle>mvn:io.ngrid/ngrid-example-consumer/${project.version}</bundle>
    <bundle>mvn:io.ngrid/ngrid-example-shop/${project.version}</bundle>
  </feature>

  <!--
    Karaf's feature scr is not in its download. Its bundles are named here to be in the KAR, which then installs without a
    Maven repository: all of them, since Karaf reads those of unmet conditions too.
  -->
  <feature name="ngrid-offline" version="${project.version}" description="Not to be installed: bundles of Karaf's feature scr, for the KAR" hidden="true">
    <bundle dependency="true">mvn:org.osgi/org.osgi.util.function/1.2.0</bundle>
    <bundle dependency="true">mvn:org.osgi/org.osgi.util.promise/1.3.0</bundle>
    <bundle dependency="true">mvn:org.osgi/org.osgi.service.component/1.5.1</bundle>
    <bundle dependency="true">mvn:org.apache.felix/org.apache.felix.scr/2.2.6</bundle>
    <bundle dependency="true">mvn:org.apache.karaf.scr/org.apache.karaf.scr.management/${karaf.version}</bundle>
    <bundle dependency="true">mvn:org.apache.karaf.scr/org.apache.karaf.scr.state/${karaf.version}</bundle>
    <bundle dependency="true">mvn:org.apache.felix/org.apache.felix.inventory/1.1.0</bundle>
    <bundle dependency="true">mvn:org.apache.felix/org.apache.felix.webconsole.plugins.ds/2.2.0</bundle>
  </feature>
</features>

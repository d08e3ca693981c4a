<?xml version="1.0" encoding="UTF-8"?>
<!-- Changes Karaf's features, in the build and at run time. -->
<featuresProcessing xmlns="http://karaf.apache.org/xmlns/features-processing/v1.0.0"
                    xmlns:f="http://karaf.apache.org/xmlns/features/v1.6.0">
  <!-- For Camel: Spring's features would install parts of a second Karaf, and JMS needs none of the others, which Camel 2 refers to. -->
  <blacklistedRepositories>
    <repository>mvn:org.apache.karaf.features/standard/4.4.7/xml/features</repository>
    <repository>mvn:org.ops4j.pax.web/pax-web-features/8.0.30/xml/features</repository>
    <repository>mvn:org.apache.cxf.karaf/apache-cxf/3.3.10/xml/features</repository>
    <repository>mvn:org.apache.jclouds.karaf/jclouds-karaf/2.1.1/xml/features</repository>
    <repository>mvn:ca.uhn.hapi.fhir.karaf/hapi-fhir/3.5.0/xml/features</repository>
  </blacklistedRepositories>
  <bundleReplacements>
    <!-- The version of the jms commands that NGrid is tested with. -->
    <bundle mode="maven" originalUri="mvn:org.apache.karaf.jms/org.apache.karaf.jms.core/4.4.10"
            replacement="mvn:org.apache.karaf.jms/org.apache.karaf.jms.core/4.4.9"/>
    <!-- The original versions have published vulnerabilities. -->
    <bundle mode="maven" originalUri="mvn:org.apache.felix/org.apache.felix.http.jetty/[4,5)"
            replacement="mvn:org.apache.felix/org.apache.felix.http.jetty12/@felix.http.version@"/>
    <bundle mode="maven" originalUri="mvn:org.apache.felix/org.apache.felix.http.servlet-api/[0,@felix.servlet-api.version@)"
            replacement="mvn:org.apache.felix/org.apache.felix.http.servlet-api/@felix.servlet-api.version@"/>
    <bundle mode="maven" originalUri="mvn:org.bouncycastle/bcprov-jdk18on/[0,@bouncycastle.version@)"
            replacement="mvn:org.bouncycastle/bcprov-jdk18on/@bouncycastle.version@"/>
    <bundle mode="maven" originalUri="mvn:org.bouncycastle/bcpkix-jdk18on/[0,@bouncycastle.version@)"
            replacement="mvn:org.bouncycastle/bcpkix-jdk18on/@bouncycastle.version@"/>
    <bundle mode="maven" originalUri="mvn:org.bouncycastle/bcutil-jdk18on/[0,@bouncycastle.version@)"
            replacement="mvn:org.bouncycastle/bcutil-jdk18on/@bouncycastle.version@"/>
    <bundle mode="maven" originalUri="mvn:org.apache.sshd/sshd-osgi/[0,@sshd.version@)"
            replacement="mvn:org.apache.sshd/sshd-osgi/@sshd.version@"/>
    <bundle mode="maven" originalUri="mvn:org.apache.sshd/sshd-scp/[0,@sshd.version@)"
            replacement="mvn:org.apache.sshd/sshd-scp/@sshd.version@"/>
    <bundle mode="maven" originalUri="mvn:org.apache.sshd/sshd-sftp/[0,@sshd.version@)"
            replacement="mvn:org.apache.sshd/sshd-sftp/@sshd.version@"/>
    <bundle mode="maven" originalUri="mvn:org.ops4j.pax.logging/pax-logging-api/[0,@pax.logging.version@)"
            replacement="mvn:org.ops4j.pax.logging/pax-logging-api/@pax.logging.version@"/>
    <bundle mode="maven" originalUri="mvn:org.ops4j.pax.logging/pax-logging-log4j2/[0,@pax.logging.version@)"
            replacement="mvn:org.ops4j.pax.logging/pax-logging-log4j2/@pax.logging.version@"/>
  </bundleReplacements>
  <!--
    Karaf's JMX server restarts if its configuration arrives after JAAS has started at level 30, where Jetty delays all configurations.
    That restart can find the JMX ports still in use, and is not retried. At a lower level, the configuration arrives first.
  -->
  <featureReplacements>
    <replacement mode="merge">
      <feature name="management" version="@karaf.version@">
        <f:bundle start-level="16">mvn:org.apache.karaf.management/org.apache.karaf.management.server/@karaf.version@</f:bundle>
      </feature>
    </replacement>
  </featureReplacements>
</featuresProcessing>

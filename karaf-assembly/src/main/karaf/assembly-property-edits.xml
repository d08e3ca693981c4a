<?xml version="1.0" encoding="UTF-8"?>
<property-edits xmlns="http://karaf.apache.org/tools/property-edits/1.0.0">
  <edits>
    <!-- The shell is reachable from this machine only. -->
    <edit>
      <file>org.apache.karaf.shell.cfg</file>
      <operation>put</operation>
      <key>sshHost</key>
      <value>127.0.0.1</value>
    </edit>
    <!-- SFTP and SCP ignore roles: any shell user could read and replace the files in etc. -->
    <edit>
      <file>org.apache.karaf.shell.cfg</file>
      <operation>put</operation>
      <key>sftpEnabled</key>
      <value>false</value>
    </edit>
    <!-- Felix HTTP starts before it receives its configuration, and would briefly listen on port 8080 of all addresses. -->
    <edit>
      <file>system.properties</file>
      <operation>put</operation>
      <key>org.apache.felix.http.require.config</key>
      <value>true</value>
    </edit>
    <!-- The defaults for a configuration that omits these keys. -->
    <edit>
      <file>system.properties</file>
      <operation>put</operation>
      <key>org.apache.felix.http.enable</key>
      <value>false</value>
    </edit>
    <edit>
      <file>system.properties</file>
      <operation>put</operation>
      <key>org.apache.felix.http.host</key>
      <value>127.0.0.1</value>
    </edit>
    <!-- Jetty 12 would refuse HTTPS requests to an address that the certificate does not name, as from probes and Prometheus. -->
    <edit>
      <file>system.properties</file>
      <operation>put</operation>
      <key>org.apache.felix.https.ssl.sni.hostCheck</key>
      <value>false</value>
    </edit>
    <!--
      The SSH server uses the JDK's asynchronous channels. Their only polling thread on Linux leaves a new connection in its queue if it
      was reported together with a connection that has just been closed. A second thread takes it from there.
    -->
    <edit>
      <file>system.properties</file>
      <operation>put</operation>
      <key>sun.nio.ch.internalThreadPoolSize</key>
      <value>2</value>
    </edit>
    <!-- JLine would warn about Karaf's parser whenever a command asks for a confirmation. -->
    <edit>
      <file>system.properties</file>
      <operation>put</operation>
      <key>org.jline.reader.support.parsedline</key>
      <value>true</value>
    </edit>
    <!-- At every stop, Aries JMX ends its dispatchers when the MBean server goes, and then warns about the events that are under way. -->
    <edit>
      <file>org.ops4j.pax.logging.cfg</file>
      <operation>put</operation>
      <key>log4j2.logger.ariesjmx.name</key>
      <value>org.apache.aries.jmx.core</value>
    </edit>
    <edit>
      <file>org.ops4j.pax.logging.cfg</file>
      <operation>put</operation>
      <key>log4j2.logger.ariesjmx.level</key>
      <value>WARN</value>
    </edit>
    <edit>
      <file>org.ops4j.pax.logging.cfg</file>
      <operation>put</operation>
      <key>log4j2.logger.ariesjmx.filter.stop.type</key>
      <value>RegexFilter</value>
    </edit>
    <edit>
      <file>org.ops4j.pax.logging.cfg</file>
      <operation>put</operation>
      <key>log4j2.logger.ariesjmx.filter.stop.regex</key>
      <value>Task rejected for JMX Notification dispatch of event .* - Dispatcher may have been shutdown</value>
    </edit>
    <edit>
      <file>org.ops4j.pax.logging.cfg</file>
      <operation>put</operation>
      <key>log4j2.logger.ariesjmx.filter.stop.onMatch</key>
      <value>DENY</value>
    </edit>
    <edit>
      <file>org.ops4j.pax.logging.cfg</file>
      <operation>put</operation>
      <key>log4j2.logger.ariesjmx.filter.stop.onMismatch</key>
      <value>NEUTRAL</value>
    </edit>
    <!-- Jolokia ignores Karaf's access lists. As a system property, this also applies if org.jolokia.osgi.cfg is replaced. -->
    <edit>
      <file>system.properties</file>
      <operation>put</operation>
      <key>org.jolokia.policyLocation</key>
      <value>file:${karaf.etc}/jolokia-access.xml</value>
    </edit>
    <!-- / redirects to the console. -->
    <edit>
      <file>system.properties</file>
      <operation>put</operation>
      <key>ngrid.console.root</key>
      <value>true</value>
    </edit>
    <!-- Do not read or write the user's Maven repository: system/ has all artifacts. -->
    <edit>
      <file>org.ops4j.pax.url.mvn.cfg</file>
      <operation>put</operation>
      <key>org.ops4j.pax.url.mvn.localRepository</key>
      <value>${karaf.data}/maven</value>
    </edit>
    <edit>
      <file>org.ops4j.pax.url.mvn.cfg</file>
      <operation>put</operation>
      <key>org.ops4j.pax.url.mvn.repositories</key>
      <value></value>
    </edit>
    <edit>
      <file>org.apache.karaf.features.repos.cfg</file>
      <operation>put</operation>
      <key>ngrid</key>
      <value>mvn:io.ngrid/ngrid-features/@project.version@/xml/features</value>
    </edit>
  </edits>
</property-edits>

<?xml version="1.0" encoding="UTF-8"?>
<!--
  What the feature jolokia allows, once it is installed. Restart its bundle after a change. See docs/operate/users.md.

  Jolokia admits every user of the realm, and only NGrid's MBeans check the user's roles. Every user can therefore use any MBean that you add.
-->
<restrict>
  <commands>
    <command>list</command>
    <command>search</command>
    <command>version</command>
  </commands>
  <allow>
    <mbean>
      <name>io.ngrid:*</name>
      <attribute>*</attribute>
      <operation>*</operation>
    </mbean>
    <mbean>
      <name>java.lang:type=ClassLoading</name>
      <attribute mode="read">*</attribute>
    </mbean>
    <mbean>
      <name>java.lang:type=Compilation</name>
      <attribute mode="read">*</attribute>
    </mbean>
    <mbean>
      <name>java.lang:type=GarbageCollector,*</name>
      <attribute mode="read">*</attribute>
    </mbean>
    <mbean>
      <name>java.lang:type=Memory</name>
      <attribute mode="read">*</attribute>
    </mbean>
    <mbean>
      <name>java.lang:type=MemoryPool,*</name>
      <attribute mode="read">*</attribute>
    </mbean>
    <mbean>
      <name>java.lang:type=OperatingSystem</name>
      <attribute mode="read">*</attribute>
    </mbean>
    <mbean>
      <name>java.lang:type=Threading</name>
      <attribute mode="read">*</attribute>
    </mbean>
    <mbean>
      <name>java.nio:type=BufferPool,*</name>
      <attribute mode="read">*</attribute>
    </mbean>
    <!-- The other attributes include the system properties and the JVM's options. -->
    <mbean>
      <name>java.lang:type=Runtime</name>
      <attribute mode="read">StartTime</attribute>
      <attribute mode="read">Uptime</attribute>
    </mbean>
  </allow>
</restrict>

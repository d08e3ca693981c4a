<?xml version="1.0" encoding="UTF-8"?>
<!-- Adds the resources of a JMS client library that the shade plugin cannot produce. Run by both POMs, which provide the properties. -->
<project default="resources">
  <target name="resources">
    <property name="meta" location="${project.build.outputDirectory}/META-INF"/>
    <copy file="${basedir}/../../../LICENSE" todir="${meta}"/>

    <!--
      Qpid JMS finds its providers, transports and SASL mechanisms in files whose paths and contents name its packages. WebSockets and
      OpenTracing are left out, because the jar lacks their libraries.
    -->
    <copy todir="${meta}/services/io/ngrid/jms/shaded" encoding="ISO-8859-1" overwrite="true">
      <zipfileset src="${org.apache.qpid:qpid-jms-client:jar}" includes="META-INF/services/org/apache/qpid/jms/"
                  excludes="**/*ws,**/*wss,**/opentracing"/>
      <globmapper from="META-INF/services/*" to="*" handledirsep="true"/>
      <filterchain>
        <replacestring from="class=" to="class=io.ngrid.jms.shaded."/>
      </filterchain>
    </copy>

    <concat destfile="${meta}/NOTICE" binary="true">
      <zipentry zipfile="${org.apache.qpid:qpid-jms-client:jar}" name="META-INF/NOTICE"/>
      <zipentry zipfile="${org.apache.qpid:proton-j:jar}" name="META-INF/NOTICE"/>
    </concat>
  </target>
</project>

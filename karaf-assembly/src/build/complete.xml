<?xml version="1.0" encoding="UTF-8"?>
<!-- Completes Karaf's assembly before it is archived. Run by karaf-assembly/pom.xml, which provides the properties. -->
<project default="complete">
  <target name="complete">
    <property name="home" location="${project.build.directory}/assembly"/>

    <!-- Karaf's framework archive brings these files and scripts, so the replacements of bundles do not apply to them. -->
    <delete includeemptydirs="true">
      <fileset dir="${home}/system/org/ops4j/pax/logging" includes="*/*/**,pax-logging-logback" excludes="*/${pax.logging.version}/**"/>
    </delete>
    <replaceregexp flags="g" encoding="UTF-8" match="(sshd-[a-z]+)([/\\])[0-9.]+[/\\]\1-[0-9.]+jar"
                   replace="\1\2${sshd.version}\2\1-${sshd.version}.jar">
      <fileset dir="${home}/bin" includes="client*"/>
    </replaceregexp>

    <!--
      File Install would truncate and rewrite a file after each update. A config command that reads the file at that moment erases its keys.
      Those commands write the file themselves. The line is not in custom.properties, which operators replace with their own.
    -->
    <replace file="${home}/etc/config.properties" token="felix.fileinstall.enableConfigSave = true"
             value="felix.fileinstall.enableConfigSave = false" failOnNoReplacements="true"/>

    <!-- Karaf cuts a message after 500 characters, and the remedy is at the end of NGrid's messages. -->
    <replace file="${home}/etc/org.ops4j.pax.logging.cfg" token="%.-500m" value="%.-4000m" failOnNoReplacements="true"/>

    <!-- Karaf 4.4 needs this jar and these options on Java 25. They are not in bin/setenv, which operators replace with their own. -->
    <copy file="${module}/../features/target/ngrid-karaf-bridge.jar" todir="${home}/lib/boot" overwrite="true"/>
    <replace dir="${home}/bin" includes="client,karaf" token="&quot;$${JAVA}&quot; $${JAVA_OPTS}"
             value="&quot;$${JAVA}&quot; $${JAVA_OPTS} ${ngrid.karaf.jvmOptions}" failOnNoReplacements="true"/>
    <replace dir="${home}/bin" includes="client.bat,karaf.bat" token="&quot;%JAVA%&quot; %JAVA_OPTS%"
             value="&quot;%JAVA%&quot; %JAVA_OPTS% ${ngrid.karaf.jvmOptions}" failOnNoReplacements="true"/>

    <!-- The distribution lacks the feature instance, and this shell runs outside OSGi, where that jar cannot adapt it. -->
    <delete>
      <fileset dir="${home}/bin" includes="instance*,shell*"/>
    </delete>

    <!-- Karaf would also take the JVM's note on JAVA_TOOL_OPTIONS for its version. -->
    <replace file="${home}/bin/inc" token="'/version/ {" value="'/ version &quot;/ {" failOnNoReplacements="true"/>

    <!-- bin/stop and bin/status run bin/karaf. -->
    <replace dir="${home}/bin" includes="client,karaf,start" token="&#10;main &quot;$@&quot;"
             value="&#10;. &quot;$${DIRNAME}/ngrid-java&quot;&#10;check_java_version&#10;main &quot;$@&quot;" failOnNoReplacements="true"/>
    <replace dir="${home}/bin" includes="client.bat,karaf.bat" token="&#10;:Check_JAVA_END"
             value="&#10;:Check_JAVA_END&#10;call &quot;%DIRNAME%ngrid-java.bat&quot;&#10;if errorlevel 1 exit /b 2"
             failOnNoReplacements="true"/>
    <fixcrlf srcdir="${home}/bin" includes="client.bat,karaf.bat" eol="crlf"/>

    <!-- These scripts start a JVM with the options in bin/setenv, which are meant for the node. -->
    <concat destfile="${home}/bin/inc" append="true">
      <fileset file="${module}/src/build/tool-options.sh"/>
    </concat>
    <replace dir="${home}/bin" includes="client,karaf" token="&#10;main &quot;$@&quot;"
             value="&#10;setupToolOptions &quot;$@&quot;&#10;main &quot;$@&quot;" failOnNoReplacements="true"/>
    <chmod dir="${home}/bin" includes="client,karaf" perm="755"/>

    <concat destfile="${home}/bin/inc" append="true">
      <fileset file="${module}/src/build/first-start.sh"/>
    </concat>
    <replace file="${home}/bin/start" token="&#10;main &quot;$@&quot;" value="&#10;generatePassword&#10;main &quot;$@&quot;"
             failOnNoReplacements="true"/>
    <chmod file="${home}/bin/start" perm="755"/>

    <!-- The pager and the terminal settings of Karaf's login script need the role admin. Other users keep the defaults. -->
    <replace file="${home}/etc/shell.init.script" token="*:help $args | more" value="*:help $args" failOnNoReplacements="true"/>
    <replaceregexp file="${home}/etc/shell.init.script" flags="s" encoding="UTF-8" match="  # On 256 colors.*?(  setopt group.*-or-search)"
                   replace="  try {&#10;\1&#10;  help = { *:help $args | more }&#10;  } catch { }"/>

    <!-- The feature installs it too, but the scripts need it before the first start. -->
    <copy file="${home}/system/io/ngrid/ngrid-launcher/${project.version}/ngrid-launcher-${project.version}.jar"
          tofile="${home}/bin/ngrid-launcher.jar" overwrite="true"/>
    <!-- Here, Karaf runs its activator, which generates the password. -->
    <copy file="${home}/bin/ngrid-launcher.jar" todir="${home}/lib/boot" overwrite="true"/>
    <!-- For ngrid-run, whose user may be unable to read the file in etc after a first start. -->
    <copy file="${home}/etc/users.properties" tofile="${home}/lib/users.properties" overwrite="true"/>

    <copy todir="${home}">
      <fileset dir="${module}/.." includes="LICENSE,NOTICE,README.md"/>
    </copy>
    <concat destfile="${home}/THIRD-PARTY-NOTICES.txt">
      <sort>
        <fileset dir="${module}/../bundles" includes="**/src/main/resources/META-INF/THIRD-PARTY-NOTICES.txt"
                 excludes="**/target/**,messaging/jms-client/**"/>
      </sort>
    </concat>

    <ant antfile="${module}/../features/src/build/sbom/sbom.xml">
      <property name="sbom.kind" value="DISTRIBUTION"/>
      <property name="sbom.directory" location="${home}"/>
      <property name="sbom.file" location="${home}/sbom.cdx.json"/>
    </ant>
  </target>
</project>

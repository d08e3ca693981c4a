<?xml version="1.0" encoding="UTF-8"?>
<!-- Only for the verification of NGrid's features. -->
<features name="verification" xmlns="http://karaf.apache.org/xmlns/features/v1.6.0">
  <!-- The framework provides this at run time. The plugin of Karaf 4.4 knows no Java after 21. -->
  <feature name="java" version="25">
    <capability>osgi.ee;osgi.ee=JavaSE;version:List&lt;Version&gt;=25</capability>
  </feature>

  <!-- For ngrid-camel. Camel's own feature repository refers to many others, which the build would download. -->
  <feature name="camel-libraries" version="3.22.4">
    <bundle>mvn:org.apache.camel/camel-api/3.22.4</bundle>
    <bundle>mvn:org.apache.camel/camel-management-api/3.22.4</bundle>
    <bundle>mvn:org.apache.camel/camel-support/3.22.4</bundle>
    <bundle>mvn:org.apache.camel/camel-util/3.22.4</bundle>
    <bundle>mvn:org.apache.camel/camel-util-json/3.22.4</bundle>
    <bundle>mvn:org.apache.camel/camel-xml-jaxp/3.22.4</bundle>
  </feature>
</features>

<?xml version="1.0" encoding="UTF-8"?>
<features name="${project.artifactId}-${project.version}" xmlns="http://karaf.apache.org/xmlns/features/v1.6.0">
  <feature name="${project.artifactId}" version="${project.version}" description="${project.description}">
    <feature>ngrid-json</feature>
    <configfile finalname="${karaf.etc}/io.ngrid.queue-orders.cfg" override="true">mvn:${project.groupId}/${project.artifactId}/${project.version}/cfg/orders</configfile>
    <bundle>mvn:${project.groupId}/${project.artifactId}/${project.version}</bundle>
  </feature>
</features>

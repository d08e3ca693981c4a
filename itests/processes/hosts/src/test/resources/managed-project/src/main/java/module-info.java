/** Open, because the codecs read the fields of its classes. */
open module com.example.managed {
    requires jdk.httpserver;
    requires ngrid.amqp;
    requires ngrid.api;
    requires ngrid.jmx;
    requires ngrid.json;
    requires ngrid.node;
}

/** Open, because the codecs read the fields of its classes. */
open module com.example {
    requires com.fasterxml.jackson.annotation;
    requires jakarta.messaging;
    requires ngrid.api;
    requires ngrid.json;
    requires ngrid.node;
    requires ngrid.testing;
}

package io.ngrid.node.client.remote;

/** Names what a client can follow. A topic has its qualified name, and the kind of a queue. */
public record ObjectName(Kind kind, String name) {
    /** The order is part of the wire format. */
    public enum Kind {
        QUEUE,
        MAP,
        LOCK
    }

    static ObjectName of(boolean isMap, String name) {
        return new ObjectName(isMap ? Kind.MAP : Kind.QUEUE, name);
    }
}

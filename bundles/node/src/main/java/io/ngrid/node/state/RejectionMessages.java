package io.ngrid.node.state;

/** The sentences with which the state refuses. They come from a command and the state only [R6], and have a bounded length. */
final class RejectionMessages {
    private static final int SHOWN = 200;

    private RejectionMessages() {}

    static String unknownQueue(String name) {
        return unknown("queue", name);
    }

    static String unknownMap(String name) {
        return unknown("map", name);
    }

    private static String unknown(String kind, String name) {
        String shown = shortened(name);
        return "there is no " + kind + " named " + shown + " in this cluster; create it by a file etc/io.ngrid." + kind
                + "-" + shown + ".cfg on any node, or by NGridNode." + kind + "(...)";
    }

    /** Of a creation by a file or program that merely names it. */
    static String deleted(String kind, String name) {
        String shown = shortened(name);
        return kind + " " + shown + " was deleted; create it again by ngrid:" + kind + "-create, or by NGridNode.create"
                + (kind.equals("map") ? "Map" : "Queue") + "(...), or no longer name it";
    }

    static String notEmpty(String kind, String name, long size, String what) {
        return kind + " " + shortened(name) + " has " + size + " " + what + ": force the deletion to lose them";
    }

    static String shortened(String text) {
        return text.length() <= SHOWN ? text : text.substring(0, SHOWN) + "...";
    }
}

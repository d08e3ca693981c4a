package io.ngrid.node.state;

import io.ngrid.api.Names;
import io.ngrid.api.Printable;
import io.ngrid.spi.ReplayLevels;
import java.time.Duration;

/**
 * Messages for rejected operations. They depend only on the command and the state [R6], and their length is bounded.
 */
final class RejectionMessages {
    private static final int MAX_QUOTED = 200;

    private RejectionMessages() {}

    static String unknownQueue(String name) {
        if (Names.isTemporary(name)) {
            return "queue " + truncate(name)
                    + " no longer exists: its owner has closed it, or has not renewed it in time";
        }
        return unknown(kind(name), Names.unqualified(name));
    }

    /** The message for a configuration file or program that opens a deleted queue or topic. */
    static String deletedQueue(String name) {
        return deleted(kind(name), Names.unqualified(name));
    }

    /** Such as "queue orders" or "topic orders". */
    static String subject(String name) {
        return Names.isTopic(name) ? "topic " + Names.unqualified(name) : "queue " + name;
    }

    private static String kind(String name) {
        return Names.isTopic(name) ? "topic" : "queue";
    }

    static String unknownMap(String name) {
        return unknown("map", name);
    }

    private static String unknown(String kind, String name) {
        String shown = truncate(name);
        return "there is no " + kind + " named " + shown + " in this cluster; create it with a file etc/io.ngrid."
                + kind + "-" + shown + ".cfg on any node, or with NGridNode." + kind + "(...)";
    }

    /** The message for a configuration file or program that opens a deleted queue or map. */
    static String deleted(String kind, String name) {
        String shown = truncate(name);
        return kind + " " + shown + " was deleted; create it again with ngrid:" + kind + "-create or NGridNode.create"
                + Character.toUpperCase(kind.charAt(0)) + kind.substring(1) + "(...), or stop referring to it";
    }

    static String notEmpty(String kind, String name, String content) {
        return kind + " " + truncate(name) + " has " + content + ": force the deletion to discard them";
    }

    /** Checkpoints store results, so the wording of older levels must not change [U1]. */
    static String elements(long count, int level) {
        return count + (count == 1 && level >= ReplayLevels.DIAGNOSIS ? " element" : " elements");
    }

    static String entries(long count, int level) {
        return count + (count == 1 && level >= ReplayLevels.DIAGNOSIS ? " entry" : " entries");
    }

    static String capacity(long capacity, int level) {
        return capacity == Long.MAX_VALUE && level >= ReplayLevels.DIAGNOSIS ? "none" : String.valueOf(capacity);
    }

    static String duration(Duration time, int level) {
        return level >= ReplayLevels.DIAGNOSIS ? Printable.duration(time) : time.toString();
    }

    static String truncate(String text) {
        return text.length() <= MAX_QUOTED ? text : text.substring(0, MAX_QUOTED) + "...";
    }

    /** Completes a sentence whose subject is an element that is set aside [D7]. */
    static String damaged() {
        return "is damaged on every reachable node; see ngrid:findings";
    }
}

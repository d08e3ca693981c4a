package io.ngrid.spi.view;

/**
 * A problem in the setup of one container that does not prevent its node from running.
 *
 * @param subject {@code queue}, {@code topic}, {@code map} or {@code schedule}; empty if the problem concerns none of them
 * @param name the name of the subject, or else of the file
 * @param detail what is wrong, as a sentence that names the file or bundle
 */
public record SetupProblem(Kind kind, String subject, String name, String detail) {

    /** The kinds of problem. */
    public enum Kind {
        /** A worker waits for a codec that no bundle provides. */
        CODEC_MISSING,
        /** No bundle provides or needs a codec, and its name looks misspelt. Another node may have it. */
        CODEC_MISSPELT,
        /** A file has other settings than the cluster, whose settings apply. */
        FILE_DIFFERS,
        /** The name of a file resembles that of a queue, topic or map file, but it is not read as one. */
        FILE_IGNORED,
        /** A worker waits for a queue that does not exist. */
        QUEUE_MISSING,
        /** A component expects a queue in a field or constructor parameter, which Declarative Services takes for a list of services. */
        QUEUE_NOT_INJECTED,
        /** The activation of a component that references NGrid has failed. */
        COMPONENT_FAILED,
        /** A map listener keeps failing on one change. */
        LISTENER_FAILING,
        /** A key of a map can miss its entry, because an equal key has other bytes. */
        KEYS_MISMATCH,
        /** A schedule cannot offer its element. */
        SCHEDULE_BLOCKED,
        /** The node declares a schedule differently from the cluster, whose definition applies. */
        SCHEDULE_DIFFERS,
        /** The clocks of the nodes differ, or a schedule omits occurrences that it has offered before a clock was set back. */
        SCHEDULE_CLOCK,
        /** No other member of the cluster answers at the addresses in the node's {@code peers}. */
        PEERS_OUTDATED
    }
}

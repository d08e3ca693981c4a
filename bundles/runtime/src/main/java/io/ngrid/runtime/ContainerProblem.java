package io.ngrid.runtime;

/**
 * A problem that the services bundle has found in its container, for the node's report. The bundle cannot import the node's own type.
 *
 * @param kind the kind of problem
 * @param subject {@code queue}, {@code topic} or {@code map}; empty if the problem concerns none of them
 * @param name the name of the subject, or else of the file
 * @param detail what is wrong, and how to correct it
 * @since 1.5
 */
public record ContainerProblem(Kind kind, String subject, String name, String detail) {
    /** The kinds of problem. */
    public enum Kind {
        /** No bundle provides a codec. */
        CODEC_MISSING,
        /** No bundle provides or needs a codec, and its name looks misspelt. Another node may have it. */
        CODEC_MISSPELT,
        /** A file has other settings than the cluster. */
        FILE_DIFFERS,
        /** A file is not read because of its name. */
        FILE_IGNORED,
        /** A worker waits for a queue that does not exist. */
        QUEUE_MISSING,
        /** A component expects a queue in a field or constructor parameter. */
        QUEUE_NOT_INJECTED,
        /** The activation of a component that references NGrid has failed. */
        COMPONENT_FAILED
    }
}

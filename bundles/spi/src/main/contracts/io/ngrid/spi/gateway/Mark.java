package io.ngrid.spi.gateway;

import java.util.UUID;

/**
 * Identifies a send or commit, so that it is executed at most once, and its outcome can be found later [Q46].
 *
 * @param stream has at most one such operation in flight, apart from repetitions
 * @param sequence positive, and higher for each operation of the stream
 */
public record Mark(UUID stream, long sequence) {
    /** What has become of an operation. The position of a constant is part of a replicated result. */
    public enum Outcome {
        COMMITTED,
        /** It was not executed, and never will be. */
        FENCED,
        /** The cluster has forgotten it. */
        UNKNOWN
    }
}

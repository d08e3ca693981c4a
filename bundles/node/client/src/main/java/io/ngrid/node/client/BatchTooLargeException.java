package io.ngrid.node.client;

import io.ngrid.api.OverloadedException;

/** The elements of a poll have returned to their queue [S3]. Applications know only its superclass. */
public final class BatchTooLargeException extends OverloadedException {
    private static final long serialVersionUID = 1L;

    public BatchTooLargeException(String queue) {
        super("not executed: the polled elements are too large for this node's heap, and have returned to queue "
                + queue + ". Ask for fewer elements, or use drainTo, a receive or a worker");
    }
}

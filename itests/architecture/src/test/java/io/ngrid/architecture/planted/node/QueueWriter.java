package io.ngrid.architecture.planted.node;

import io.ngrid.architecture.planted.node.state.queue.QueueState;

/** Could change a queue outside the state machine. */
public class QueueWriter {
    public QueueState queue;
}

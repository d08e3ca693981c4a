/**
 * The replicated state of a queue: its ready elements, leases, delays and dead letters. Only this package knows how they are stored. Other
 * packages read a {@link io.ngrid.node.state.queue.ReadOnlyQueue}, the state machine changes a
 * {@link io.ngrid.node.state.queue.QueueState}, and checkpoints use
 * {@link io.ngrid.node.state.queue.QueueCodec}.
 */
@NullMarked
package io.ngrid.node.state.queue;

import org.jspecify.annotations.NullMarked;

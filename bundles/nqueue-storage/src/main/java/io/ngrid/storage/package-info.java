/**
 * NQueue, a durable local queue, and the entry points to a node's storage.
 *
 * <p>Applications use {@link NQueue}, configured by {@link NQueueOptions}. {@link NqueueStorageFactory} opens a node's
 * storage, and {@link VerifyDirectory} is the command-line verifier for a stopped node. The subpackages contain the
 * file formats and stores that both share.
 *
 * <p>NQueue is implemented by these classes:
 *
 * <ul>
 *   <li>{@link QueueThread} is the I/O thread. Callers wait for it as a {@link Waiter} or submit a {@link Job}.
 *   <li>{@link Appender} is the append path, including backpressure.
 *   <li>{@link QueueCore} holds the queue's state, including the {@link Cursor} of consumed elements and the
 *       {@link ElementCache}.
 *   <li>{@link Committer} decides when changes are written and synced.
 *   <li>{@link SegmentReclaimer} frees the space of consumed elements.
 *   <li>{@link QueueVerifier} verifies a closed queue, and {@link QueueSalvage} reads what is intact in a damaged one.
 * </ul>
 *
 * <p>Tags such as [D3] refer to rules in docs/internals/protocol.md.
 */
@NullMarked
package io.ngrid.storage;

import org.jspecify.annotations.NullMarked;

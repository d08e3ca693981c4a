/**
 * Checkpoints, the element bodies they refer to, and snapshot transfer.
 *
 * <ul>
 *   <li>{@link CheckpointStore} writes, publishes and loads checkpoints.
 *   <li>{@link CheckpointFile} defines the file format.
 *   <li>{@link CurrentFile} is the {@code CURRENT} file, which points to the active checkpoint.
 *   <li>{@link BodyStore} keeps element bodies in memory and in segments.
 *   <li>{@link SeededGeneration} writes the first checkpoint of a new data directory.
 *   <li>{@link FrozenBounds} records which bodies were live at an index.
 *   <li>{@link PinnedSnapshot} is a checkpoint being sent to a peer.
 *   <li>{@link PinnedFiles} protects its files from deletion.
 *   <li>{@link ReceivedSnapshot} is a checkpoint being received from a peer.
 * </ul>
 *
 * <p>Tags such as [D3] refer to rules in docs/internals/protocol.md.
 */
@NullMarked
package io.ngrid.storage.checkpoint;

import org.jspecify.annotations.NullMarked;

/**
 * Segmented storage for queue elements, used by {@code NQueue} and for the bodies of replicated queues.
 *
 * <ul>
 *   <li>{@link QueueStore} manages the {@link QueueSegment} files of one queue.
 *   <li>{@link StandaloneStore} and {@link CheckpointedStore} extend it for those two uses.
 *   <li>{@link SegmentFiles} limits their open file descriptors.
 *   <li>{@link Preallocation} zero-fills space ahead of the records.
 *   <li>{@link UnsyncedSegments} tracks the sealed segments that still need an fsync.
 *   <li>{@link SegmentCompactor} compacts segments with few live elements, using {@link SegmentCopy}.
 *   <li>{@link QueueRecovery} truncates a torn tail and reports corruption.
 *   <li>{@link IntactRecords} reads a segment that may be damaged, using {@link RecordSearch}.
 *   <li>{@link ListedElements} streams the elements of a checkpointed segment.
 * </ul>
 *
 * <p>Tags such as [D3] refer to rules in docs/internals/protocol.md.
 */
@NullMarked
package io.ngrid.storage.segment;

import org.jspecify.annotations.NullMarked;

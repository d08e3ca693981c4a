/**
 * Segments that hold elements of a queue: for {@code NQueue}, and for the bodies of a distributed queue.
 *
 * <ul>
 *   <li>{@link QueueStore}: the segments of one queue
 *   <li>{@link QueueSegment}: one of them
 *   <li>{@link SegmentFiles}: bounds their file descriptors
 *   <li>{@link StoreMark}: the point to which a failed checkpoint rolls a queue back
 *   <li>{@link ListedElements}: the elements of one that a checkpoint lists
 *   <li>{@link SegmentList}: their order, and which one holds an element
 *   <li>{@link SparseSegments}: replaces those of which little is live
 *   <li>{@link UnsyncedSegments}: full ones that have had no fsync yet
 *   <li>{@link CutSegment}: what stays of a segment whose end is cut
 *   <li>{@link ElementFactory}: makes an element of what was read
 *   <li>{@link QueueRecovery}: cuts a torn tail, and reports corruption
 *   <li>{@link SegmentCopy}: copies what is live in sparse segments into one
 *   <li>{@link Preallocation}: zeros ahead of the records
 * </ul>
 *
 * <p>Numbers such as [D3] are the rules of docs/protocol.md.
 */
@NullMarked
package io.ngrid.storage.segment;

import org.jspecify.annotations.NullMarked;

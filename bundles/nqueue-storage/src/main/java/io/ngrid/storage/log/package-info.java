/**
 * The durable change log.
 *
 * <ul>
 *   <li>{@link SegmentedLog} is the entry point. It stages each {@link LogChange} and keeps recent entries in a
 *       {@link TailCache} and their epochs in {@link EpochRuns}.
 *   <li>{@link BatchFlusher} processes the staged changes on the log lane.
 *   <li>{@link LogWriter} appends, truncates and compacts on disk.
 *   <li>{@link LogFiles} creates, recycles and deletes the {@link LogSegment} files.
 *   <li>{@link LogRecovery} truncates a torn tail after a crash, using {@link LogChain} to distinguish it from
 *       corruption.
 *   <li>{@link LogScan} reads entries that are no longer cached.
 * </ul>
 *
 * <p>Tags such as [D3] refer to rules in docs/internals/protocol.md.
 */
@NullMarked
package io.ngrid.storage.log;

import org.jspecify.annotations.NullMarked;

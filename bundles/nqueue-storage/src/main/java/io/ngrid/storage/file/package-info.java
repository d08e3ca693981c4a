/**
 * File access and the on-disk building blocks that all other storage packages use.
 *
 * <ul>
 *   <li>{@link NioDisk} and {@link NioFile} implement the disk SPI on the file system.
 *   <li>{@link Records} and {@link SegmentHeader} define the segment format. {@link RecordWriter} and
 *       {@link RecordReader} write and read it, and {@link OffsetIndex} locates records.
 *   <li>{@link BlockOutput} and {@link BlockInput} store a stream in checksummed blocks.
 *   <li>{@link SmallFile} is replaced atomically; {@link SlotFile} is updated in place.
 *   <li>{@link ShortageClassifier} and {@link StorageFailures} separate resource shortages, which can be retried, from fatal
 *       errors such as a failed fsync.
 * </ul>
 *
 * <p>Tags such as [D3] refer to rules in docs/internals/protocol.md.
 */
@NullMarked
package io.ngrid.storage.file;

import org.jspecify.annotations.NullMarked;

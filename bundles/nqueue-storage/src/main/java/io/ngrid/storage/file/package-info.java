/**
 * Files and what is in them: used by all other packages of the storage.
 *
 * <ul>
 *   <li>{@link NioDisk}: the real disk
 *   <li>{@link NioFile}: an open file of it
 *   <li>{@link OpenFiles}: the current names of those
 *   <li>{@link Shortages}: tells a shortage from other errors
 *   <li>{@link ErrorTexts}: the error texts of shortages, in the language of the process
 *   <li>{@link CallersWriter}: writes that an interrupt cannot harm
 *   <li>{@link Segments}: names of numbered files, and zeros
 *   <li>{@link SegmentHeader}: the first bytes of a segment
 *   <li>{@link Records}: the layout of a record
 *   <li>{@link RecordWriter}: appends records
 *   <li>{@link RecordReader}: reads and checks them
 *   <li>{@link OffsetIndex}: finds a record by its number
 *   <li>{@link BlockOutput}: writes a stream in checksummed blocks
 *   <li>{@link BlockInput}: reads it
 *   <li>{@link SmallFile}: a small file that is replaced as a whole
 *   <li>{@link SlotFile}: a value that is changed in place, in two slots
 *   <li>{@link Checksum}: CRC32C with a seed
 *   <li>{@link StorageFailures}: tells lack of space from a failed fsync
 *   <li>{@link NoSpaceException}: a new file could not be made
 * </ul>
 *
 * <p>Numbers such as [D3] are the rules of docs/protocol.md.
 */
@NullMarked
package io.ngrid.storage.file;

import org.jspecify.annotations.NullMarked;

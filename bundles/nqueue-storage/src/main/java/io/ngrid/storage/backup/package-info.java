/**
 * Writing and verifying backups.
 *
 * <ul>
 *   <li>{@link BackupWriter} copies a checkpoint and its segments into a new directory.
 *   <li>{@link Manifest} lists the files of a backup and their checksums.
 *   <li>{@link BackupCheck} verifies a backup against its manifest.
 * </ul>
 *
 * <p>Tags such as [D3] refer to rules in docs/internals/protocol.md.
 */
@NullMarked
package io.ngrid.storage.backup;

import org.jspecify.annotations.NullMarked;

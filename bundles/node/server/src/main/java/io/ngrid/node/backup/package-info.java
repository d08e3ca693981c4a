/**
 * Backup, restore, export and import.
 *
 * <p>{@link Backups} implements these operations on a running node; {@link ExportCommand} and {@link RestoreCommand} are the offline
 * tools. Data flows from a source (the {@link IntactData} of a {@link SavedGrid}, or an export file) to a sink ({@link ClusterLoader}
 * or an export file).
 * {@link ScheduledBackups} takes backups automatically, and keeps them in a {@link BackupDirectory}.
 * {@link Recovery} turns a node that has permanently lost its quorum into a new cluster.
 */
@NullMarked
package io.ngrid.node.backup;

import org.jspecify.annotations.NullMarked;

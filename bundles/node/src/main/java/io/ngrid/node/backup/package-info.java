/**
 * Backup, restore, export and import.
 *
 * <ul>
 *   <li>{@link Backups}: what a running node does of it
 *   <li>{@link SavedGrid}: the queues and maps of a backup, or of a node that is not running
 *   <li>{@link io.ngrid.node.backup.content.ContentSink}: takes queues and maps one behind the other, wherever they come from
 *   <li>{@link ClusterLoader}: loads them into a {@link RestoreTarget}, with the settings that {@link TargetSettings} decides
 *   <li>{@link io.ngrid.node.backup.json.JsonLinesWriter}: writes them as JSON Lines; {@link io.ngrid.node.backup.json.JsonLinesReader} reads those
 *   <li>{@link io.ngrid.node.backup.json.JsonReader}, {@link io.ngrid.node.backup.json.JsonText}: JSON itself; {@link io.ngrid.node.backup.json.ObjectRenderer}: objects of a codec as JSON; {@link
 *       io.ngrid.node.backup.json.ClassResolver}: their classes
 *   <li>{@link ClusterBootstrap}: makes the data directory of a new cluster
 *   <li>{@link Recovery}: makes one of a node whose own cluster has lost its quorum for good
 *   <li>{@link Exporter}: writes what is saved as JSON Lines
 *   <li>{@link ExportCommand}, {@link RestoreCommand}: what the scripts in {@code bin} run; {@link Arguments}: theirs
 *   <li>{@link ProgressReporter}: tells now and then how far something is
 * </ul>
 */
@NullMarked
package io.ngrid.node.backup;

import org.jspecify.annotations.NullMarked;

/**
 * A node's data directory.
 *
 * <ul>
 *   <li>{@link NodeStorage} locks the directory and manages its {@link IdentityFile}.
 *   <li>{@link NodeGroup} manages {@code group-0}: the {@link VoteFile}, the log and the checkpoints.
 *   <li>{@link Reserve} holds back space for when the disk is full.
 *   <li>{@link DirectoryCheck} verifies the directory.
 *   <li>{@link SavedFiles} reads a backup or the directory of a stopped node.
 *   <li>{@link NewDirectory} creates a directory with an initial state.
 * </ul>
 *
 * <p>Tags such as [D3] refer to rules in docs/internals/protocol.md.
 */
@NullMarked
package io.ngrid.storage.node;

import org.jspecify.annotations.NullMarked;

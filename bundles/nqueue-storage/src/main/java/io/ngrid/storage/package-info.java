/**
 * NQueue, a durable local queue, and the entry to the storage of a node; the packages below hold the parts of both.
 *
 * <ul>
 *   <li>{@link NQueue}: the queue that callers use
 *   <li>{@link NQueueOptions}: its settings
 *   <li>{@link Element}: what it returns
 *   <li>{@link QueueFullException}: thrown when a bound leaves no room
 *   <li>{@link QueueReport}: what its verification found
 *   <li>{@link QueueThread}: its thread, and the lock that callers share with it
 *   <li>{@link Appends}: how callers append, and wait for room
 *   <li>{@link Waiter}: a call that waits for that thread
 *   <li>{@link Job}: one that the thread runs itself
 *   <li>{@link RefusedException}: a shortage that fails only one call
 *   <li>{@link QueueCore}: the queue without threads: changes, then one commit for them all
 *   <li>{@link Commits}: when changes are written and made durable
 *   <li>{@link Reclaiming}: gives back the space of consumed elements
 *   <li>{@link Cursor}: which elements are consumed
 *   <li>{@link ElementCache}: its last elements, in memory
 *   <li>{@link QueueCheck}: reads every record of a queue and changes nothing
 *   <li>{@link NqueueStorageFactory}: opens the storage of a node
 *   <li>{@link VerifyDirectory}: the command that verifies the directory of a stopped node
 * </ul>
 *
 * <p>Numbers such as [D3] are the rules of docs/protocol.md.
 */
@NullMarked
package io.ngrid.storage;

import org.jspecify.annotations.NullMarked;

/**
 * What a leader does for the callers of all nodes.
 *
 * <ul>
 *   <li>{@link Leadership}: orders writes, proposes them, and answers; lives for one epoch
 *   <li>{@link Admission}: bounds what is taken on and not answered yet
 *   <li>{@link ProposalGate}: writes that wait before they may go into the log
 *   <li>{@link SessionLine}: the writes of one session, in their order
 *   <li>{@link SessionWatch}: ends the sessions of nodes that stay away
 *   <li>{@link Proposal}: a write that is in the log and not answered yet
 *   <li>{@link LeaderRead}: a read that waits for its confirmation
 *   <li>{@link WaitingReads}: all of these
 *   <li>{@link Answers}: makes responses, with the bodies that they carry
 *   <li>{@link ElementReader}: reads these bodies
 *   <li>{@link Wakes}: which nodes wait for elements or for room
 *   <li>{@link NotLeading}: the answer of a node that does not lead
 * </ul>
 *
 * <p>Numbers such as [D3] are the rules of docs/protocol.md.
 */
@NullMarked
package io.ngrid.node.loop.leader;

import org.jspecify.annotations.NullMarked;

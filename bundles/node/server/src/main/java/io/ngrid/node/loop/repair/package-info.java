/**
 * Finds damage in the files of queues, and repairs it from peers.
 *
 * <p>Tags such as [D3] refer to the rules in docs/internals/protocol.md.
 */
@NullMarked
package io.ngrid.node.loop.repair;

import org.jspecify.annotations.NullMarked;

/**
 * The TCP full mesh between the nodes.
 *
 * <p>Tags such as [M6] refer to the rules in docs/internals/protocol.md.
 */
@NullMarked
package io.ngrid.transport;

import org.jspecify.annotations.NullMarked;

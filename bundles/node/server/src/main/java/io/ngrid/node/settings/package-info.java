/**
 * The table of a node's settings.
 *
 * <p>Tags such as [D3] refer to the rules in docs/internals/protocol.md.
 */
@NullMarked
package io.ngrid.node.settings;

import org.jspecify.annotations.NullMarked;

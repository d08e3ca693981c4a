/**
 * Leader election as a deterministic function of state, event and time.
 *
 * <p>Tags such as [E6] refer to the rules in docs/internals/protocol.md.
 */
@NullMarked
package io.ngrid.election.core;

import org.jspecify.annotations.NullMarked;

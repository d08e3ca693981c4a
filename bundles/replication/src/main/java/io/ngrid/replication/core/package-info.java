/**
 * The replicated log, implemented as a deterministic state machine over events and time.
 *
 * <p>Tags such as [R1] refer to rules in docs/internals/protocol.md.
 */
@NullMarked
package io.ngrid.replication.core;

import org.jspecify.annotations.NullMarked;

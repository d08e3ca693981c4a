/** Deterministic simulation: complete nodes on one thread and on virtual time, driven by a single seed. */
@NullMarked
package io.ngrid.simulation;

import org.jspecify.annotations.NullMarked;

/** Deliberate bugs that the simulator must detect. */
@NullMarked
package io.ngrid.simulation.mutants;

import org.jspecify.annotations.NullMarked;

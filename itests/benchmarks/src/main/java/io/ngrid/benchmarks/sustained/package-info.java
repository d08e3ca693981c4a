/** Measures three-node clusters under sustained load, with a process per node. */
@NullMarked
package io.ngrid.benchmarks.sustained;

import org.jspecify.annotations.NullMarked;

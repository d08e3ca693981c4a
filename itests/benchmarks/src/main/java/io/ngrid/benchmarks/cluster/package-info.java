/** Compares three-node clusters: NGrid, other products, and a bare replicated log as the upper bound. */
@NullMarked
package io.ngrid.benchmarks.cluster;

import org.jspecify.annotations.NullMarked;

/** Measures completed against offered load on network ports of limited bandwidth. */
@NullMarked
package io.ngrid.benchmarks.shaped;

import org.jspecify.annotations.NullMarked;

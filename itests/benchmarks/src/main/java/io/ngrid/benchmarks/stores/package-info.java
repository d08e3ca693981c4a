/** Adapters that implement {@link io.ngrid.benchmarks.Store} for each store under test. */
@NullMarked
package io.ngrid.benchmarks.stores;

import org.jspecify.annotations.NullMarked;

/** Benchmarks that compare NGrid's components with other products in the same run. */
@NullMarked
package io.ngrid.benchmarks;

import org.jspecify.annotations.NullMarked;

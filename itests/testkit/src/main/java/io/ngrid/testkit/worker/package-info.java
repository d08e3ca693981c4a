/** The classes of {@link io.ngrid.testkit.WorkerBundle}. */
@NullMarked
package io.ngrid.testkit.worker;

import org.jspecify.annotations.NullMarked;

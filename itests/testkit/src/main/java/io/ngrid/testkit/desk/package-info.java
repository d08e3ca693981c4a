/** The classes of {@link io.ngrid.testkit.DeskBundle}, the consumer bundle of the container tests. */
@NullMarked
package io.ngrid.testkit.desk;

import org.jspecify.annotations.NullMarked;

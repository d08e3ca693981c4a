/** An example application bundle that consumes from a distributed queue. */
@NullMarked
package io.ngrid.examples.consumer;

import org.jspecify.annotations.NullMarked;

/** An example application bundle that produces to a distributed queue. */
@NullMarked
package io.ngrid.examples.producer;

import org.jspecify.annotations.NullMarked;

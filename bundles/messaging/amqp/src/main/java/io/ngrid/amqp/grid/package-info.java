/** Calls the current node on behalf of connections. This package is internal. */
@NullMarked
package io.ngrid.amqp.grid;

import org.jspecify.annotations.NullMarked;

/** Chooses the handler of each link. This package is internal. */
@NullMarked
package io.ngrid.amqp.links;

import org.jspecify.annotations.NullMarked;

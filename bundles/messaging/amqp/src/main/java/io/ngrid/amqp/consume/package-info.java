/** Delivers messages to consumers and browsers. This package is internal. */
@NullMarked
package io.ngrid.amqp.consume;

import org.jspecify.annotations.NullMarked;

/** Atomic steps, and the local transactions that consist of one. This package is internal. */
@NullMarked
package io.ngrid.amqp.transaction;

import org.jspecify.annotations.NullMarked;

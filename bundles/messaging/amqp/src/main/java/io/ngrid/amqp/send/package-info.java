/** Commits the messages that clients send. This package is internal. */
@NullMarked
package io.ngrid.amqp.send;

import org.jspecify.annotations.NullMarked;

/** The listener and its connections. Only {@link io.ngrid.amqp.server.AmqpServers} is meant for applications. */
@NullMarked
package io.ngrid.amqp.server;

import org.jspecify.annotations.NullMarked;

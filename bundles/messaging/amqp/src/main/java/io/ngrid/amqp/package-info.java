/** The API of the AMQP 1.0 server. In plain Java, {@code io.ngrid.amqp.server.AmqpServers} starts one. */
@NullMarked
package io.ngrid.amqp;

import org.jspecify.annotations.NullMarked;

/** The table of the AMQP server's settings. It is not for applications. */
@NullMarked
package io.ngrid.amqp.settings;

import org.jspecify.annotations.NullMarked;

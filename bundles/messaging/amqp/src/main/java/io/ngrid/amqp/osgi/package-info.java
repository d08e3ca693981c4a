/** The only code of the AMQP server that depends on OSGi and Karaf. */
@NullMarked
package io.ngrid.amqp.osgi;

import org.jspecify.annotations.NullMarked;

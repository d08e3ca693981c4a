/** Checks passwords for the console and the AMQP server, and declares the login of {@code ngrid-client}. */
@Export
@Version("0.1.0")
@NullMarked
package io.ngrid.spi.login;

import org.jspecify.annotations.NullMarked;
import org.osgi.annotation.bundle.Export;
import org.osgi.annotation.versioning.Version;

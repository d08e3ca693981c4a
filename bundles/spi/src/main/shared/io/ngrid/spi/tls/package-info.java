/** Loads, checks and reloads the TLS files of a port. */
@Export
@Version("0.1.0")
@NullMarked
package io.ngrid.spi.tls;

import org.jspecify.annotations.NullMarked;
import org.osgi.annotation.bundle.Export;
import org.osgi.annotation.versioning.Version;

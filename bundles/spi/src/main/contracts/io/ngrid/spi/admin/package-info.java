/** The management service behind the shell, JMX, the metrics and the console. */
@Export
@Version("0.1.0")
@NullMarked
package io.ngrid.spi.admin;

import org.jspecify.annotations.NullMarked;
import org.osgi.annotation.bundle.Export;
import org.osgi.annotation.versioning.Version;

/** Applies and validates the variables of {@code bin/ngrid-run}, before Karaf starts. */
@Export
@Version("0.1.0")
@NullMarked
package io.ngrid.spi.environment;

import org.jspecify.annotations.NullMarked;
import org.osgi.annotation.bundle.Export;
import org.osgi.annotation.versioning.Version;

/** The table of findings, and the conditions that nodes report about themselves. */
@Export
@Version("0.1.0")
@NullMarked
package io.ngrid.spi.finding;

import org.jspecify.annotations.NullMarked;
import org.osgi.annotation.bundle.Export;
import org.osgi.annotation.versioning.Version;

/**
 * Declares the settings of queues and maps, and parses the configuration files in {@code etc}. The bundle
 * {@code services} has a copy of this package, so that it keeps running when this bundle is replaced.
 */
@Export(substitution = Export.Substitution.NOIMPORT)
@NullMarked
package io.ngrid.spi.settings;

import org.jspecify.annotations.NullMarked;
import org.osgi.annotation.bundle.Export;

/** How the files of {@code etc} are read. The bundle {@code services} has a copy of this package, so that it stays when this one is replaced. */
@Export(substitution = Export.Substitution.NOIMPORT)
@NullMarked
package io.ngrid.spi.settings;

import org.jspecify.annotations.NullMarked;
import org.osgi.annotation.bundle.Export;

/**
 * The handles of held map entries, and their renewal [Q52]. They outlive a node, so the bundle {@code services} has a copy
 * of this package.
 */
@Export(substitution = Export.Substitution.NOIMPORT)
@NullMarked
package io.ngrid.spi.held;

import org.jspecify.annotations.NullMarked;
import org.osgi.annotation.bundle.Export;

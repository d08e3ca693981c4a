/**
 * The seam of the election core: who leads.
 *
 * <p>Numbers such as [E6] are the rules of docs/protocol.md.
 */
@Export
@Version("0.2.0")
@NullMarked
package io.ngrid.spi.election;

import org.jspecify.annotations.NullMarked;
import org.osgi.annotation.bundle.Export;
import org.osgi.annotation.versioning.Version;

/**
 * The seam between a node and its peers.
 *
 * <p>Numbers such as [M1] are the rules of docs/protocol.md.
 */
@Export
@Version("0.2.0")
@NullMarked
package io.ngrid.spi.transport;

import org.jspecify.annotations.NullMarked;
import org.osgi.annotation.bundle.Export;
import org.osgi.annotation.versioning.Version;

/**
 * The seam of the replication core: the replicated log, and the formation of a cluster.
 *
 * <p>Numbers such as [E4] are the rules of docs/protocol.md.
 */
@Export
@Version("0.2.0")
@NullMarked
package io.ngrid.spi.replication;

import org.jspecify.annotations.NullMarked;
import org.osgi.annotation.bundle.Export;
import org.osgi.annotation.versioning.Version;

/**
 * The interfaces of the log replication and cluster formation cores.
 *
 * <p>Tags such as [E4] refer to the rules in docs/internals/protocol.md.
 */
@Export
@Version("0.2.0")
@NullMarked
package io.ngrid.spi.replication;

import org.jspecify.annotations.NullMarked;
import org.osgi.annotation.bundle.Export;
import org.osgi.annotation.versioning.Version;

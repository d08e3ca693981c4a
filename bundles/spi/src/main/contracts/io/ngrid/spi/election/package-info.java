/**
 * The interface of the leader election core.
 *
 * <p>Tags such as [E6] refer to the rules in docs/internals/protocol.md.
 */
@Export
@Version("0.2.0")
@NullMarked
package io.ngrid.spi.election;

import org.jspecify.annotations.NullMarked;
import org.osgi.annotation.bundle.Export;
import org.osgi.annotation.versioning.Version;

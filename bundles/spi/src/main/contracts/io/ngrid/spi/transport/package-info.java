/**
 * The interface between a node and the network.
 *
 * <p>Tags such as [M1] refer to the rules in docs/internals/protocol.md.
 */
@Export
@Version("0.2.0")
@NullMarked
package io.ngrid.spi.transport;

import org.jspecify.annotations.NullMarked;
import org.osgi.annotation.bundle.Export;
import org.osgi.annotation.versioning.Version;

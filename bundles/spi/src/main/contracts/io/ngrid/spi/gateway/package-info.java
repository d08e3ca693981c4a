/**
 * What a protocol gateway, such as the AMQP server, needs from a node in addition to the public API.
 *
 * <p>Tags such as [S5] refer to the rules in docs/internals/protocol.md.
 */
@Export
@Version("0.1.0")
@NullMarked
package io.ngrid.spi.gateway;

import org.jspecify.annotations.NullMarked;
import org.osgi.annotation.bundle.Export;
import org.osgi.annotation.versioning.Version;

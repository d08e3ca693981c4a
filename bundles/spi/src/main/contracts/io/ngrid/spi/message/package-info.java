/**
 * The messages that nodes exchange, with one record per frame type.
 *
 * <p>Tags such as [E6] refer to the rules in docs/internals/protocol.md.
 */
@Export
@NullMarked
package io.ngrid.spi.message;

import org.jspecify.annotations.NullMarked;
import org.osgi.annotation.bundle.Export;

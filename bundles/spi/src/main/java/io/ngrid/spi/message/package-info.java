/**
 * The messages that nodes exchange, one record a frame type.
 *
 * <p>Numbers such as [E6] are the rules of docs/protocol.md.
 */
@Export
@NullMarked
package io.ngrid.spi.message;

import org.jspecify.annotations.NullMarked;
import org.osgi.annotation.bundle.Export;

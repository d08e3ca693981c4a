/** Loads, reloads, verifies and generates certificates. */
@NullMarked
package io.ngrid.transport.tls;

import org.jspecify.annotations.NullMarked;

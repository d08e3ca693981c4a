/** The wire format: frames and the layouts of their bodies. Private to the bundle. */
@NullMarked
package io.ngrid.transport.wire;

import org.jspecify.annotations.NullMarked;

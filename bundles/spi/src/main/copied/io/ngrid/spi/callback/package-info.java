/**
 * Threads that run application code, isolated from the threads of the node, and timers that outlast a full heap. The bundle {@code services} has a copy of this package, so
 * that it keeps running when this bundle is replaced.
 */
@Export(substitution = Export.Substitution.NOIMPORT)
@NullMarked
package io.ngrid.spi.callback;

import org.jspecify.annotations.NullMarked;
import org.osgi.annotation.bundle.Export;

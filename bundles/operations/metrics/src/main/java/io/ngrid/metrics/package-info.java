/** The Prometheus, liveness and readiness endpoints. They need no login, so they never show elements, keys or reasons. */
@NullMarked
package io.ngrid.metrics;

import org.jspecify.annotations.NullMarked;

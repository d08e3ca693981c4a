/** Fills one node with a small heap, and measures its memory, latency and restart. */
@NullMarked
package io.ngrid.benchmarks.scale;

import org.jspecify.annotations.NullMarked;

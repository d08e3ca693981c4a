/** The code that runs inside the measured processes: the loads, their checks, and an adapter for each system. */
@NullMarked
package io.ngrid.benchmarks.peers.driver;

import org.jspecify.annotations.NullMarked;

/** Measures three-node clusters under sustained load, and Karaf with many queues, with a process per node. */
@NullMarked
package io.ngrid.benchmarks.sustained;

import org.jspecify.annotations.NullMarked;

/** The code that runs in the processes of the sustained benchmark: the nodes, and the application that loads them. */
@NullMarked
package io.ngrid.benchmarks.sustained.node;

import org.jspecify.annotations.NullMarked;

/** The code that runs inside a node process of the power-cut test. */
@NullMarked
package io.ngrid.power.node;

import org.jspecify.annotations.NullMarked;

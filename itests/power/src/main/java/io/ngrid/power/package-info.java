/** Cuts the power of node processes on loop-mounted ext4 images, and checks that acknowledged operations survive. */
@NullMarked
package io.ngrid.power;

import org.jspecify.annotations.NullMarked;

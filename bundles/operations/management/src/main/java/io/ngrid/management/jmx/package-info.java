/** The MXBean implementations and their registration. */
@NullMarked
package io.ngrid.management.jmx;

import org.jspecify.annotations.NullMarked;

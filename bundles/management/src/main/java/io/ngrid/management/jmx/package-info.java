/** The MXBean implementations, registered through the JMX whiteboard. */
@NullMarked
package io.ngrid.management.jmx;

import org.jspecify.annotations.NullMarked;

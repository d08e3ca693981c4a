/** The components of this bundle, and what needs Karaf. The other packages, except {@code installer}, run in any JVM. */
@NullMarked
package io.ngrid.management.osgi;

import org.jspecify.annotations.NullMarked;

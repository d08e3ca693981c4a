/** Provides the election core as a service. */
@NullMarked
package io.ngrid.election;

import org.jspecify.annotations.NullMarked;

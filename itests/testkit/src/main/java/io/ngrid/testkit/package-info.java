/** Shared test support: an in-memory disk, a fault-injecting proxy, golden traces and mutation testing. */
@NullMarked
package io.ngrid.testkit;

import org.jspecify.annotations.NullMarked;

/** A failover demo that runs three Karaf processes, kills the leader and verifies that every message arrives. */
@NullMarked
package io.ngrid.demo;

import org.jspecify.annotations.NullMarked;

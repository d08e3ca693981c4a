/** Provides the replication core to a node as a service. */
@NullMarked
package io.ngrid.replication;

import org.jspecify.annotations.NullMarked;

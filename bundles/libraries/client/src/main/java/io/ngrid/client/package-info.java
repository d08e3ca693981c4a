/** Connects a process that holds no data to a cluster. Start with {@link io.ngrid.client.NGridClients}. */
@NullMarked
package io.ngrid.client;

import org.jspecify.annotations.NullMarked;

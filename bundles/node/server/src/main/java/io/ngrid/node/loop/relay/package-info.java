/** Connects clients that hold no data to the leader: it checks their requests, bounds what they use, and sends them views. Nothing here does I/O. */
@NullMarked
package io.ngrid.node.loop.relay;

import org.jspecify.annotations.NullMarked;

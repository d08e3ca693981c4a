/** A process without data: the frames between it and its relay, its views of objects, and its connection. Nothing here does I/O. */
@NullMarked
package io.ngrid.node.client.remote;

import org.jspecify.annotations.NullMarked;

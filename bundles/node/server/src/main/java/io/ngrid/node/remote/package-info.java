/** A client that holds no data: the handles of a node, on threads of their own and a connection to a relay. */
@NullMarked
package io.ngrid.node.remote;

import org.jspecify.annotations.NullMarked;

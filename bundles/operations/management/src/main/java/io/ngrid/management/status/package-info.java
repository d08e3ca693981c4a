/** Summarizes the status and the reports of the nodes, and the gateways of this node. */
@NullMarked
package io.ngrid.management.status;

import org.jspecify.annotations.NullMarked;

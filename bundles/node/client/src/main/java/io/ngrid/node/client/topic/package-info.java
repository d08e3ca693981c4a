/** Topics, and the ownership of temporary queues. */
@NullMarked
package io.ngrid.node.client.topic;

import org.jspecify.annotations.NullMarked;

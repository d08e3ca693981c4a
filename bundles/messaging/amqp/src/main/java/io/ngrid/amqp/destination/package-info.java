/** Maps addresses, subscriptions and client IDs to the cluster's queues, topics and maps. This package is internal. */
@NullMarked
package io.ngrid.amqp.destination;

import org.jspecify.annotations.NullMarked;

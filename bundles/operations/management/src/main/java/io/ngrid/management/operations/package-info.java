/** The audited operations on the cluster, its queues, topics, maps, schedules, policies and connections. */
@NullMarked
package io.ngrid.management.operations;

import org.jspecify.annotations.NullMarked;

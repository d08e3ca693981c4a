/** Compares maps and queues with etcd, Hazelcast and Kafka, with a process per node. */
@NullMarked
package io.ngrid.benchmarks.peers;

import org.jspecify.annotations.NullMarked;

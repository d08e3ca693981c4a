package io.ngrid.management;

/**
 * A node of the cluster.
 *
 * @param node its ID
 * @param address its host and port
 * @param state its state; UNREACHABLE if it is disconnected, and CONNECTED if it sends no measurements
 * @param reason explains the state; may be empty
 * @param leader whether it is the leader
 * @param memberRole voter, learner, leaving or removed; empty if unknown
 * @param version its NGrid version
 * @param lagEntries the entries by which it is behind the leader; -1 if unknown
 * @param disk the health of its disk; empty if unknown
 * @param reportAgeMillis the age of the measurements; -1 if there are none
 * @param writes the latency of writes called on it
 * @param reads the latency of reads called on it
 * @param fsyncs the latency of its log fsyncs
 * @param acks the latency of its acknowledgements, as measured by the leader
 * @param diskFreeBytes the free space of its disk; -1 if unknown
 * @param diskTotalBytes the size of its disk; -1 if unknown
 * @param certificateExpiry an ISO 8601 time; empty without TLS or if unknown
 * @param consumers the number of its consumers, counted per queue and bundle
 * @param unreachableMillis the time since this node lost its connection to that node; -1 if it is connected, or the time is unknown
 */
public record NodeInfo(
        String node,
        String address,
        String state,
        String reason,
        boolean leader,
        String memberRole,
        String version,
        long lagEntries,
        String disk,
        long reportAgeMillis,
        LatencyInfo writes,
        LatencyInfo reads,
        LatencyInfo fsyncs,
        LatencyInfo acks,
        long diskFreeBytes,
        long diskTotalBytes,
        String certificateExpiry,
        int consumers,
        long unreachableMillis) {}

package io.ngrid.spi.admin;

import io.ngrid.spi.view.BackupStatus;
import io.ngrid.spi.view.DiskHealth;
import io.ngrid.spi.view.Integrity;
import io.ngrid.spi.view.Latency;
import io.ngrid.spi.view.MemberRole;

/**
 * A node as seen from this one.
 *
 * @param local whether it is this node
 * @param state its {@link io.ngrid.api.NodeState}; {@code UNREACHABLE} if it is disconnected, and {@code CONNECTED} if it runs a version that sends no reports
 * @param acks the latency of its acknowledgements, as measured by the leader
 * @param reportAgeMillis the age of the measurements; -1 if there are none
 * @param diskFreeBytes -1 if unknown
 * @param diskTotalBytes -1 if unknown
 * @param certificateExpiryMillis epoch milliseconds; 0 without TLS or if unknown
 * @param unreachableMillis the time since the last message of a disconnected node; -1 if it is connected, or has sent none since this node started
 * @param integrity the damage to its files, and its checks and repairs; {@link Integrity#NONE} if unknown
 * @param backups its scheduled backups; {@link BackupStatus#OFF} if unknown
 */
public record NodeSummary(
        String node,
        boolean local,
        String address,
        String state,
        String reason,
        boolean leader,
        MemberRole role,
        String version,
        long lagEntries,
        DiskHealth disk,
        long reportAgeMillis,
        Latency writes,
        Latency reads,
        Latency fsyncs,
        Latency acks,
        long diskFreeBytes,
        long diskTotalBytes,
        long certificateExpiryMillis,
        int consumers,
        long unreachableMillis,
        Integrity integrity,
        BackupStatus backups) {}

package io.ngrid.node.loop;

import io.ngrid.node.loop.lanes.Lanes;
import io.ngrid.node.rpc.SizeLimits;
import io.ngrid.spi.FeatureLevel;
import io.ngrid.spi.election.ElectionFactory;
import io.ngrid.spi.replication.ReplicationFactory;
import io.ngrid.spi.storage.Disk;
import io.ngrid.spi.storage.StorageFactory;
import io.ngrid.spi.transport.TransportFactory;
import java.io.IOException;
import java.time.InstantSource;
import java.util.random.RandomGenerator;

/**
 * The environment of a node: real implementations in production, simulated ones on virtual time in the simulator.
 *
 * @param transport creates the transport
 * @param election creates the election core
 * @param replication creates the replication and formation cores
 * @param storage opens the storage
 * @param disk opens the disk
 * @param lanes threads and monotonic time
 * @param random the source of random numbers, used on the event loop only
 * @param knownLevel the highest {@link FeatureLevel} that the node supports
 * @param wallClock the wall clock, used only to estimate downtime [T3]
 * @param limits the sizes of messages and buffers, which must be equal on all nodes
 */
public record NodeDependencies(
        TransportFactory transport,
        ElectionFactory election,
        ReplicationFactory replication,
        StorageFactory storage,
        DiskSource disk,
        Lanes lanes,
        RandomGenerator random,
        int knownLevel,
        InstantSource wallClock,
        SizeLimits limits) {
    /** Uses the default size limits. */
    public NodeDependencies(
            TransportFactory transport,
            ElectionFactory election,
            ReplicationFactory replication,
            StorageFactory storage,
            DiskSource disk,
            Lanes lanes,
            RandomGenerator random,
            int knownLevel,
            InstantSource wallClock) {
        this(transport, election, replication, storage, disk, lanes, random, knownLevel, wallClock, SizeLimits.DEFAULT);
    }

    /** Uses the system's wall clock, and supports all feature levels of this version. */
    public NodeDependencies(
            TransportFactory transport,
            ElectionFactory election,
            ReplicationFactory replication,
            StorageFactory storage,
            DiskSource disk,
            Lanes lanes,
            RandomGenerator random) {
        this(
                transport,
                election,
                replication,
                storage,
                disk,
                lanes,
                random,
                FeatureLevel.LATEST,
                InstantSource.system());
    }

    /** Opens the node's disk. */
    @FunctionalInterface
    public interface DiskSource {
        /**
         * Opens the disk.
         *
         * @throws IOException if it is unusable; the message includes the remedy
         */
        Disk open() throws IOException;
    }
}

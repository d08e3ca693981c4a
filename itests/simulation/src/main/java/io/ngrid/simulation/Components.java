package io.ngrid.simulation;

import io.ngrid.election.CoreElectionFactory;
import io.ngrid.replication.CoreReplicationFactory;
import io.ngrid.spi.election.ElectionFactory;
import io.ngrid.spi.replication.ReplicationFactory;
import io.ngrid.spi.storage.StorageFactory;
import io.ngrid.storage.NqueueStorageFactory;

/**
 * The factories that simulated nodes are built from. Wrap them to observe a run in more detail.
 *
 * @param election creates election cores
 * @param replication creates replication and formation cores
 * @param storage opens storages
 */
public record Components(ElectionFactory election, ReplicationFactory replication, StorageFactory storage) {
    /**
     * The production implementations.
     *
     * @return the factories
     */
    public static Components real() {
        return new Components(new CoreElectionFactory(), new CoreReplicationFactory(), new NqueueStorageFactory());
    }
}

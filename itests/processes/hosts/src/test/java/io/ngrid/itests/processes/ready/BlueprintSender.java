package io.ngrid.itests.processes.ready;

import io.ngrid.api.DistributedQueue;

/** Uses a queue in its Blueprint init method. */
public class BlueprintSender {
    private final DistributedQueue<Parcel> parcels;

    public BlueprintSender(DistributedQueue<Parcel> parcels) {
        this.parcels = parcels;
    }

    public void send() {
        parcels.add(new Parcel("blueprint"));
    }
}

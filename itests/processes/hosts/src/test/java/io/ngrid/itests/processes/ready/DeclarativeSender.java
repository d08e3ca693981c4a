package io.ngrid.itests.processes.ready;

import io.ngrid.api.ClusterReady;
import io.ngrid.api.DistributedQueue;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/** Uses a queue while Declarative Services activates it. */
@Component(service = {})
public class DeclarativeSender {
    @Reference
    ClusterReady ready;

    private DistributedQueue<Parcel> parcels;

    @Reference(target = "(ngrid.queue=parcels)")
    void setParcels(DistributedQueue<Parcel> parcels) {
        this.parcels = parcels;
    }

    @Activate
    void send() {
        parcels.add(new Parcel("declarative"));
    }
}

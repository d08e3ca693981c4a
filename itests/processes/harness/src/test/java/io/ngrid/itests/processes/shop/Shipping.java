package io.ngrid.itests.processes.shop;

import io.ngrid.api.QueueListener;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;

/** A worker with an effect outside NGrid, which is repeated if the acknowledgement is lost. */
@Component(property = {"ngrid.queue=parcels", "ngrid.lease=30s"})
public final class Shipping implements QueueListener<Parcel> {
    @Activate
    void activate() {
        Journal.ACTIVATED.add("shipping");
    }

    @Override
    public void onElement(Parcel parcel) throws InterruptedException {
        Journal.SHIPPING.add(parcel.id());
        Gate.pass("parcels");
    }
}

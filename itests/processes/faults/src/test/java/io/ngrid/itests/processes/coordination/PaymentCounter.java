package io.ngrid.itests.processes.coordination;

import io.ngrid.api.Delivery;
import io.ngrid.api.DeliveryListener;
import io.ngrid.api.DistributedMap;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/** Counts each payment under its ID and in the total, in the step that acknowledges it. */
@Component(property = {"ngrid.queue=payments", "ngrid.lease=5s", "ngrid.concurrency=2"})
public final class PaymentCounter implements DeliveryListener<String> {
    @Reference(target = "(ngrid.map=counts)")
    DistributedMap<String, String> counts;

    @Override
    public void onDelivery(Delivery<String> delivery) {
        delivery.ackWith(counts.adding(delivery.element(), 1), counts.adding("total", 1));
    }
}

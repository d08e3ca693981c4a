package io.ngrid.itests.processes.coordination;

import io.ngrid.api.Delivery;
import io.ngrid.api.DeliveryListener;
import io.ngrid.api.DistributedMap;
import io.ngrid.api.Schedule;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/** Counts the elements of each occurrence under the key {@code job/SCHEDULE/DUE}. */
@Component(property = {"ngrid.queue=jobs", "ngrid.lease=5s"})
public final class JobCounter implements DeliveryListener<String> {
    @Reference(target = "(ngrid.map=counts)")
    DistributedMap<String, String> counts;

    @Override
    public void onDelivery(Delivery<String> delivery) {
        String key = "job/" + delivery.element() + "/" + delivery.headers().get(Schedule.DUE_HEADER);
        delivery.ackWith(counts.adding(key, 1));
    }
}

package com.example.orders;

import io.ngrid.api.QueueListener;
import org.osgi.service.component.annotations.Component;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Returning acknowledges an order; throwing schedules a retry. */
@Component(property = {"ngrid.queue=orders", "ngrid.prefetch=auto"})
public class OrderWorker implements QueueListener<Order> {
    private static final Logger LOG = LoggerFactory.getLogger(OrderWorker.class);
    private static final int MAX_QUANTITY = 100;

    @Override
    public void onElement(Order order) {
        if (order.quantity() > MAX_QUANTITY) {
            throw new IllegalArgumentException("too large for a parcel");
        }
        LOG.info("Shipped order {}: {} x {}", order.id(), order.quantity(), order.item());
    }
}

package io.ngrid.itests.processes.shop;

import io.ngrid.api.AtomicResult;
import io.ngrid.api.Delivery;
import io.ngrid.api.DeliveryListener;
import io.ngrid.api.DistributedMap;
import io.ngrid.api.DistributedQueue;
import io.ngrid.api.Versioned;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/** Acknowledges each order, offers its invoice and increments a counter, in one step. */
@Component(property = {"ngrid.queue=orders", "ngrid.lease=30s"})
public final class Billing implements DeliveryListener<Order> {
    public static final String COUNTER = "invoices";

    @Reference(target = "(ngrid.map=default)")
    DistributedMap<String, String> counters;

    private DistributedQueue<String> invoices;

    @Reference(target = "(ngrid.queue=invoices)")
    void setInvoices(DistributedQueue<String> queue) {
        invoices = queue;
    }

    @Activate
    void activate() {
        Journal.ACTIVATED.add("billing");
    }

    @Override
    public void onDelivery(Delivery<Order> delivery) throws InterruptedException {
        String id = delivery.element().id();
        Journal.BILLING.add(id);
        Gate.pass("orders");
        AtomicResult result;
        do {
            Versioned<String> counter = counters.getVersioned(COUNTER);
            long count = counter.value() == null ? 0 : Long.parseLong(counter.value());
            result = delivery.ackWith(
                    invoices.offering(id),
                    counters.expecting(COUNTER, counter.version()),
                    counters.putting(COUNTER, Long.toString(count + 1)));
        } while (result.status() == AtomicResult.Status.CHANGED);
    }
}

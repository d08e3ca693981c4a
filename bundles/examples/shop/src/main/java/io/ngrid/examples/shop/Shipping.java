package io.ngrid.examples.shop;

import io.ngrid.api.Delivery;
import io.ngrid.api.DeliveryListener;
import io.ngrid.api.DistributedMap;
import io.ngrid.api.DistributedQueue;
import io.ngrid.api.DistributedTopic;
import io.ngrid.api.OfferOptions;
import io.ngrid.api.QueueListener;
import java.time.Duration;
import java.util.concurrent.ThreadLocalRandom;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.ConfigurationPolicy;
import org.osgi.service.component.annotations.Reference;

/** Ships each order. It rejects those without an address, and fails on those that no carrier can deliver. */
@Component(
        service = QueueListener.class,
        property = {"ngrid.queue=orders", "ngrid.concurrency=2"},
        configurationPid = Customers.PID,
        configurationPolicy = ConfigurationPolicy.REQUIRE)
@SuppressWarnings("NullAway.Init") // references are set before the first delivery
public final class Shipping implements DeliveryListener<String> {
    private static final Duration EMAIL_DELAY = Duration.ofSeconds(30);

    @Reference(target = "(ngrid.map=shipments)")
    private DistributedMap<String, String> shipments;

    @Reference(target = "(ngrid.topic=shipped)")
    private DistributedTopic<String> shipped;

    private DistributedQueue<String> emails;
    private DistributedQueue<String> invoices;

    @Reference(target = "(ngrid.queue=emails)")
    void setEmails(DistributedQueue<String> emails) {
        this.emails = emails;
    }

    @Reference(target = "(ngrid.queue=invoices)")
    void setInvoices(DistributedQueue<String> invoices) {
        this.invoices = invoices;
    }

    @Override
    public void onDelivery(Delivery<String> delivery) throws InterruptedException {
        String order = delivery.element();
        if (order.contains("\"address\":\"\"")) {
            delivery.reject("the order has no address");
            return;
        }
        if (order.contains("Atlantis")) {
            // Unlike a rejection, an exception is retried, and its dead letter keeps the stack trace.
            throw new IllegalStateException("no carrier delivers to Atlantis");
        }
        Thread.sleep(ThreadLocalRandom.current().nextLong(20, 200)); // the work
        String id = "order-" + delivery.sequence();
        shipments.put(id, order); // harmless to repeat after a crash, unlike the parts below
        delivery.addToAck(
                emails.offering("How was your " + id + "?", EMAIL_DELAY),
                invoices.offering(order),
                shipped.publishing(order, OfferOptions.NONE));
    }
}

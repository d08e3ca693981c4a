package io.ngrid.itests.processes.shop;

import io.ngrid.api.DistributedQueue;
import java.nio.file.Files;
import java.util.UUID;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;

/** Offers orders and parcels, each once, until a file exists in the container's base directory. */
@Component
public final class Producer {
    public static final String STOP_FILE = "stop-producer";

    private final ScheduledExecutorService executor = Executors.newSingleThreadScheduledExecutor();
    private DistributedQueue<Order> orders;
    private DistributedQueue<Parcel> parcels;

    @Reference(target = "(ngrid.queue=orders)")
    void setOrders(DistributedQueue<Order> queue) {
        orders = queue;
    }

    @Reference(target = "(ngrid.queue=parcels)")
    void setParcels(DistributedQueue<Parcel> queue) {
        parcels = queue;
    }

    @Activate
    @SuppressWarnings("FutureReturnValueIgnored") // the test notices a producer that has ended
    void activate() {
        Journal.ACTIVATED.add("producer");
        executor.scheduleWithFixedDelay(this::offer, 0, 250, TimeUnit.MILLISECONDS);
    }

    @Deactivate
    void deactivate() throws InterruptedException {
        executor.shutdownNow();
        executor.awaitTermination(5, TimeUnit.MINUTES);
    }

    private void offer() {
        if (Files.exists(Journal.base().resolve(STOP_FILE))) {
            return;
        }
        String id = UUID.randomUUID().toString();
        try { // unlike offer(), put() stops waiting for the node when deactivate() interrupts it
            orders.put(new Order(id));
            parcels.put(new Parcel(id));
            Journal.OFFERED.add(id);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (RuntimeException e) {
            Journal.FAILED.add(e.toString());
        }
    }
}

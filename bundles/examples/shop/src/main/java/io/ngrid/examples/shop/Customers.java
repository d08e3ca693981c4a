package io.ngrid.examples.shop;

import io.ngrid.api.ClusterReady;
import io.ngrid.api.DistributedQueue;
import io.ngrid.api.NGridException;
import io.ngrid.api.OfferOptions;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.ConfigurationPolicy;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Places orders at a rate that rises and falls. Each customer's orders are shipped in order. A few have no address, or an unknown one. */
@Component(
        service = {},
        immediate = true,
        configurationPid = Customers.PID,
        configurationPolicy = ConfigurationPolicy.REQUIRE,
        reference = @Reference(name = "ready", service = ClusterReady.class))
public final class Customers {
    static final String PID = "io.ngrid.example.shop";

    private static final Logger LOG = LoggerFactory.getLogger(Customers.class);
    private static final List<String> CITIES = List.of("Lisbon", "Osaka", "Recife", "Tallinn", "Windhoek");
    private static final int ORDERS_PER_MISTAKE = 500;
    private static final long STOP_TIMEOUT_MILLIS = 15_000;

    private final CountDownLatch stop = new CountDownLatch(1);
    private final Thread thread = new Thread(this::run, "ngrid-example-customers");

    @SuppressWarnings("NullAway.Init") // set before start
    private DistributedQueue<String> orders;

    /** Injected through a method, because bnd treats a field of a Collection type as a list of services. */
    @Reference(target = "(ngrid.queue=orders)")
    void setOrders(DistributedQueue<String> orders) {
        this.orders = orders;
    }

    /** Starts ordering. */
    @Activate
    public void start() {
        thread.start();
    }

    private void run() {
        try {
            for (long count = 0; !stop.await(pauseMillis(), TimeUnit.MILLISECONDS); count++) {
                order(address(count));
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private static String address(long count) {
        return switch ((int) (count % ORDERS_PER_MISTAKE)) {
            case 0 -> "";
            case 1 -> "Atlantis";
            default -> CITIES.get((int) (count % CITIES.size()));
        };
    }

    /** Between 100 and 500 ms, with a period of about two minutes. */
    private static long pauseMillis() {
        return 300 + Math.round(200 * Math.sin(System.currentTimeMillis() / 20_000.0));
    }

    private void order(String address) {
        ThreadLocalRandom random = ThreadLocalRandom.current();
        int customer = random.nextInt(1, 50);
        try {
            orders.offer(
                    "{\"customer\":%s,\"items\":%s,\"address\":\"%s\"}"
                            .formatted(customer, random.nextInt(1, 6), address),
                    OfferOptions.NONE
                            .withOrderingKey("customer-" + customer)
                            .withHeader("channel", random.nextBoolean() ? "web" : "app"));
        } catch (NGridException e) {
            LOG.warn("an order may not have been placed: {}", e.getMessage());
        }
    }

    /** Waits for the order in flight. */
    @Deactivate
    public void stop() throws InterruptedException {
        stop.countDown();
        thread.join(STOP_TIMEOUT_MILLIS);
    }
}

package io.ngrid.itests.processes.coordination;

import io.ngrid.api.DistributedMap;
import io.ngrid.api.DistributedQueue;
import io.ngrid.api.NGridException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;

/** Announces its process, reports both maps, and offers payments. It leaves the removal of its entries to NGrid. */
@Component
public final class Member {
    /** The key prefix of entries with a short lease, which are held again after a loss. */
    public static final String LIVE = "live/";
    /** The key prefix of entries that are held once, and cannot expire during a test. */
    public static final String LASTING = "lasting/";
    /** This file in the base directory stops the payments. */
    public static final String STOP_FILE = "stop-payments";

    @Reference(target = "(ngrid.map=registry)")
    DistributedMap<String, String> registry;

    @Reference(target = "(ngrid.map=counts)")
    DistributedMap<String, String> counts;

    private final ScheduledExecutorService executor = Executors.newSingleThreadScheduledExecutor();
    private final String process = Long.toString(ProcessHandle.current().pid());
    private final String activation = UUID.randomUUID().toString();
    private final List<Runnable> setup = new ArrayList<>();
    private DistributedQueue<String> payments;

    @Reference(target = "(ngrid.queue=payments)")
    void setPayments(DistributedQueue<String> queue) {
        payments = queue;
    }

    @Activate
    @SuppressWarnings("FutureReturnValueIgnored") // the test notices a task that has ended
    void activate() {
        setup.add(() -> Report.REGISTRY.follow(registry));
        setup.add(() -> Report.COUNTS.follow(counts));
        setup.add(() -> registry.hold(LASTING + process, activation, Duration.ofHours(1)));
        setup.add(this::announce);
        executor.scheduleWithFixedDelay(this::work, 0, 200, TimeUnit.MILLISECONDS);
    }

    @Deactivate
    void deactivate() throws InterruptedException {
        executor.shutdown();
        executor.awaitTermination(5, TimeUnit.MINUTES);
    }

    private void announce() {
        registry.hold(LIVE + process, activation, Duration.ofSeconds(5)).onLost(this::announce);
    }

    private void work() {
        try {
            while (!setup.isEmpty()) {
                setup.get(0).run();
                setup.remove(0);
            }
            if (!Files.exists(Report.base().resolve(STOP_FILE))) {
                String id = "payment/" + UUID.randomUUID();
                payments.add(id);
                Report.OFFERED.put(id, "1");
            }
        } catch (NGridException e) {
            System.err.println("continuing after " + e); // any call can time out without a leader
        }
    }
}

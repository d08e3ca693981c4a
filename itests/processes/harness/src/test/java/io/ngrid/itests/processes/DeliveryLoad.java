package io.ngrid.itests.processes;

import io.ngrid.api.Codecs;
import io.ngrid.api.Delivery;
import io.ngrid.api.DeliverySettings;
import io.ngrid.api.DistributedMap;
import io.ngrid.api.DistributedQueue;
import io.ngrid.api.MapSettings;
import io.ngrid.api.NGridNode;
import io.ngrid.api.OperationId;
import io.ngrid.api.QueueSettings;
import io.ngrid.api.StaleDeliveryException;
import io.ngrid.api.Versioned;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * One node's load with the features of level 4. A producer submits jobs, a worker moves each to {@link #DONE} and counts it in one atomic
 * step, and a third thread lets elements and entries expire.
 */
final class DeliveryLoad {
    static final String JOBS = "jobs";
    static final String DONE = "done" + DeliveryFixture.UNLISTED;
    static final String TOTAL = "total";
    static final String RECENT = "recent";

    private static final Duration DELAY = Duration.ofMillis(50);
    private static final Duration TTL = Duration.ofSeconds(1);
    private static final Duration LEASE = Duration.ofSeconds(3);

    private final NGridNode node;
    private final DistributedQueue<String> jobs;
    private final DistributedQueue<Object> done;
    private final DistributedQueue<String> expiring;
    private final DistributedMap<String, String> total;
    private final DistributedMap<String, String> recent;
    private boolean awaitsExpiry;

    DeliveryLoad(NGridNode node) {
        this.node = node;
        jobs = queue(JOBS, DeliverySettings.UNSET.withMaxDeliveries(0));
        done = node.queue(DONE, Format1Fixture.kryo(Wares.ALL));
        expiring = queue("expiring-" + node.id(), DeliverySettings.UNSET.withElementTtl(TTL));
        total = node.map(TOTAL, Codecs.string(), Codecs.string());
        recent = node.map(MapSettings.of(RECENT, "string", "string").withTtl(TTL), Codecs.string(), Codecs.string());
    }

    /** Starts the three threads, each with its ledger. */
    void start(Workload work, String submitted, String completed, String expired) throws IOException {
        work.loop(submitted, 50, this::submit);
        work.loop(completed, 0, (name, number) -> complete());
        work.loop(expired, 50, (name, number) -> expire(name));
    }

    private Optional<String> submit(String producer, int number) {
        String job = producer + "-" + number;
        OperationId id = new OperationId(producer, number);
        boolean accepted = switch (number % 3) {
            case 0 -> jobs.offerDelayed(job, DELAY);
            case 1 -> jobs.offer(job, id);
            default ->
                node.atomically(id, List.of(jobs.offering(job, DELAY), recent.putting(job, "submitted")))
                        .isDone();
        };
        return accepted ? Optional.of(job) : Optional.empty();
    }

    private Optional<String> complete() throws InterruptedException {
        for (Delivery<String> delivery : jobs.receive(1, DELAY, LEASE)) {
            String job = delivery.element();
            try {
                if (delivery.attempt() == 1 && delivery.sequence() % 4 == 0) {
                    delivery.nack(DELAY, "first attempt");
                    return Optional.empty();
                }
                Versioned<String> count = total.getVersioned(TOTAL);
                String next = String.valueOf(count.value() == null ? 1 : Long.parseLong(count.value()) + 1);
                if (delivery.ackWith(
                                done.offering(job), total.expecting(TOTAL, count.version()), total.putting(TOTAL, next))
                        .isDone()) {
                    return Optional.of(job);
                }
                delivery.release();
            } catch (StaleDeliveryException e) {
                // The lease ended on a busy machine, so the job is delivered again.
            }
        }
        return Optional.empty();
    }

    /**
     * Lets an element expire during its retry wait, which levels 5 and 6 apply differently. An entry that is put afterwards with the same
     * TTL shows when that has happened.
     */
    private Optional<String> expire(String key) throws InterruptedException {
        if (awaitsExpiry) {
            awaitsExpiry = recent.containsKey(key);
            return awaitsExpiry ? Optional.empty() : Optional.of(key);
        }
        expiring.add(key);
        for (Delivery<String> delivery : expiring.receive(1, Duration.ZERO, Delivery.MAX_LEASE)) {
            delivery.nack(TTL, "outlasts the TTL");
            recent.put(key, "waiting", TTL);
            awaitsExpiry = true;
        }
        return Optional.empty();
    }

    private DistributedQueue<String> queue(String name, DeliverySettings settings) {
        return node.queue(QueueSettings.of(name, "string").with(settings), Codecs.string());
    }
}

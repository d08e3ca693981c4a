package io.ngrid.itests.sizes;

import static io.ngrid.itests.sizes.Calls.assertRefused;
import static io.ngrid.itests.sizes.Calls.assertSameBlobs;
import static io.ngrid.itests.sizes.Calls.mapped;
import static io.ngrid.itests.sizes.Calls.pipelined;
import static io.ngrid.itests.sizes.Calls.threaded;
import static io.ngrid.itests.sizes.Calls.threadedEach;
import static io.ngrid.itests.sizes.Calls.times;
import static io.ngrid.itests.sizes.Inputs.padded;
import static io.ngrid.itests.sizes.Limits.MAX_BATCH;
import static io.ngrid.itests.sizes.Limits.MAX_BYTES;
import static io.ngrid.itests.sizes.Limits.MAX_ENTRY_TTL;
import static io.ngrid.itests.sizes.Limits.MAX_LEASE;
import static io.ngrid.itests.sizes.Limits.MAX_LOCKS;
import static io.ngrid.itests.sizes.Limits.MAX_LOCK_NAME;
import static io.ngrid.itests.sizes.Queues.drained;
import static io.ngrid.itests.sizes.Queues.received;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ngrid.api.AtomicPart;
import io.ngrid.api.AtomicResult;
import io.ngrid.api.ConfigurationException;
import io.ngrid.api.Delivery;
import io.ngrid.api.DistributedLock;
import io.ngrid.api.DistributedMap;
import io.ngrid.api.DistributedQueue;
import io.ngrid.api.DistributedTopic;
import io.ngrid.api.Expiry;
import io.ngrid.api.HeaderFilter;
import io.ngrid.api.HeldLock;
import io.ngrid.api.NGridNode;
import io.ngrid.api.OfferOptions;
import io.ngrid.api.OverloadedException;
import io.ngrid.node.NGridBackups;
import io.ngrid.spi.admin.NodeAdmin;
import io.ngrid.spi.view.NodeStatus;
import io.ngrid.spi.view.Selection;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/** Atomic steps, locks, status and backups. */
final class NodeScenarios {
    private NodeScenarios() {}

    static void atomicSteps(Step step) {
        NGridNode node = step.node;
        DistributedQueue<Blob> queue = step.queue();
        DistributedMap<Blob, Blob> map = step.map();
        DistributedTopic<Blob> topic = step.topic();
        DistributedQueue<Blob> subscription = topic.subscribe("all", HeaderFilter.ALL);
        int count = step.inputs.between(1, MAX_BATCH);
        List<Function<Blob, AtomicPart>> kinds = List.of(
                key -> key.id() % 2 == 0
                        ? map.putting(key, Blob.EMPTY)
                        : map.putting(key, Blob.EMPTY, Expiry.after(MAX_ENTRY_TTL)),
                element -> element.id() % 2 == 0 ? queue.offering(element) : queue.offering(element, OfferOptions.NONE),
                element -> topic.publishing(element, OfferOptions.NONE));
        for (Function<Blob, AtomicPart> kind : kinds) {
            assertRefused(() -> node.atomically(mapped(step.inputs.fullBatch(count, 1), kind)));
            assertRefused(() -> node.atomicallyAsync(mapped(step.inputs.blobs(MAX_BATCH + 1, Blob.ID_BYTES), kind))
                    .join());
        }

        List<Blob> batch = step.inputs.fullBatch(count, 0);
        assertThat(pipelined(kinds, kind -> node.atomicallyAsync(mapped(batch, kind))))
                .containsOnly(AtomicResult.DONE);
        step.disrupt();
        assertSameBlobs(map.keySet(), batch);
        assertThat(drained(subscription)).isEqualTo(batch);
        List<Delivery<Blob>> held = received(queue, count);
        assertThat(mapped(held, Delivery::element)).isEqualTo(batch);
        assertThat(node.atomically(mapped(held, Delivery::acking))).isEqualTo(AtomicResult.DONE);
        assertThat(node.atomically(step.operationId(), mapped(batch, map::removing)))
                .isEqualTo(AtomicResult.DONE);
        assertThat(map.isEmpty()).isTrue();

        // A small step that removes much data.
        Map<Blob, Blob> entries = step.inputs.entries(0);
        map.putAll(entries);
        assertThat(node.atomically(mapped(entries.keySet(), map::removing))).isEqualTo(AtomicResult.DONE);
        assertThat(map.isEmpty()).isTrue();

        List<AtomicPart> guarded = new ArrayList<>(mapped(batch, key -> map.expecting(key, 0)));
        guarded.set(0, map.removing(batch.get(0)));
        assertThat(node.atomically(guarded)).isEqualTo(AtomicResult.DONE);
        assertRefused(() -> node.atomically(mapped(step.inputs.fullBatch(count, 1), key -> map.expecting(key, 0))));
        assertThat(node.atomically(map.expecting(Blob.EMPTY, 0)))
                .as("a step with only a condition")
                .isEqualTo(AtomicResult.DONE);
    }

    static void locks(Step step) throws InterruptedException {
        assertRefused(ConfigurationException.class, () -> step.node.lock(padded("lock", MAX_LOCK_NAME + 1)));
        assertRefused(() -> step.node.lock("lock", MAX_LEASE.plusMillis(1)));
        DistributedLock lock = step.node.lock(step.name(MAX_LOCK_NAME), MAX_LEASE);
        try (HeldLock held = lock.acquire()) {
            assertThat(lock.tryAcquire(Duration.ZERO)).isEmpty();
            assertThat(step.node.atomically(Collections.nCopies(MAX_BATCH, held.holding())))
                    .isEqualTo(AtomicResult.DONE);
        }
        useAndRelease(step, acquire(step, step.inputs.between(1, 500)));
    }

    static void allLocks(Step step) {
        List<HeldLock> held = acquire(step, MAX_LOCKS);
        assertRefused(OverloadedException.class, () -> step.node.lock("more").tryAcquire());
        useAndRelease(step, held);
    }

    private static List<HeldLock> acquire(Step step, int count) {
        return threaded(
                times(count),
                i -> step.node
                        .lock(padded("lock-" + i, MAX_LOCK_NAME), MAX_LEASE)
                        .tryAcquire()
                        .orElseThrow());
    }

    private static void useAndRelease(Step step, List<HeldLock> held) {
        step.disrupt();
        await().until(() -> step.view().locks().size() == held.size());
        List<AtomicPart> conditions = mapped(held, HeldLock::holding);
        assertThat(step.node.atomically(conditions)).isEqualTo(AtomicResult.DONE);
        threadedEach(held, HeldLock::close);
        assertThat(step.node.atomically(conditions).status()).isEqualTo(AtomicResult.Status.LOCK_LOST);
    }

    /** Restores a queue and a map from a backup, or imports them from its export. */
    static void backup(Step step) throws IOException {
        NodeAdmin view = step.view();
        DistributedQueue<Blob> queue = step.queue();
        DistributedMap<Blob, Blob> map = step.map();
        Blob withOptions = step.inputs.blob(OptionScenarios.room(OptionScenarios.LARGEST));
        List<Blob> elements = List.of(Blob.EMPTY, step.inputs.blob(step.inputs.between(0, MAX_BYTES)));
        Blob key = step.inputs.blob(step.inputs.between(0, MAX_BYTES));
        Map<Blob, Blob> entries = Map.of(key, step.inputs.blob(MAX_BYTES - key.size()));
        queue.offer(withOptions, OptionScenarios.LARGEST);
        queue.addAll(elements);
        map.putAll(entries);
        step.disrupt();
        await().untilAsserted(() -> {
            NodeStatus status = view.statusNow();
            assertThat(status.queues())
                    .anyMatch(found -> found.name().equals(queue.name()) && found.size() == elements.size() + 1);
            assertThat(status.maps())
                    .anyMatch(found -> found.name().equals(map.name()) && found.size() == entries.size());
            assertThat(view.reports()).hasSize(3);
            assertThat(view.events()).isNotEmpty();
        });

        Path backup = step.path();
        view.backup(backup, progress -> {});
        assertThat(view.verify().corrupt()).isZero();
        queue.clear();
        map.clear();
        restore(step, backup, new Selection(queue.name(), null, null));
        restore(step, backup, new Selection(null, map.name(), null));
        assertThat(queue.poll()).isEqualTo(withOptions);
        assertThat(drained(queue)).isEqualTo(elements);
        assertThat(new HashMap<>(map)).isEqualTo(entries);
    }

    private static void restore(Step step, Path backup, Selection selection) throws IOException {
        if (step.inputs.oneIn(2)) {
            step.view().restore(backup, selection, false, progress -> {});
            return;
        }
        Path export = step.path();
        try (OutputStream out = Files.newOutputStream(export)) {
            assertThat(NGridBackups.export(backup, selection, null, out, note -> {}))
                    .isTrue();
        }
        step.view().importLines(export, false, progress -> {});
    }
}

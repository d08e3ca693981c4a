package io.ngrid.itests.sizes;

import static io.ngrid.itests.sizes.Calls.assertRefused;
import static io.ngrid.itests.sizes.Calls.mapped;
import static io.ngrid.itests.sizes.Calls.threaded;
import static io.ngrid.itests.sizes.Calls.threadedEach;
import static io.ngrid.itests.sizes.Limits.MAX_BATCH;
import static io.ngrid.itests.sizes.Limits.MAX_BYTES;
import static io.ngrid.itests.sizes.Limits.MAX_CRON;
import static io.ngrid.itests.sizes.Limits.MAX_ENTRY_TTL;
import static io.ngrid.itests.sizes.Limits.MAX_LEASE;
import static io.ngrid.itests.sizes.Limits.MAX_NAME;
import static io.ngrid.itests.sizes.Limits.MAX_SCHEDULED_BYTES;
import static io.ngrid.itests.sizes.Limits.MAX_SCHEDULED_HEADERS;
import static io.ngrid.itests.sizes.Limits.MIB;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ngrid.api.AtomicPart;
import io.ngrid.api.Codecs;
import io.ngrid.api.DistributedMap;
import io.ngrid.api.DistributedQueue;
import io.ngrid.api.Expiry;
import io.ngrid.api.HeldEntry;
import io.ngrid.api.MapEvent;
import io.ngrid.api.MapEventListener;
import io.ngrid.api.MapSubscription;
import io.ngrid.api.OfferOptions;
import io.ngrid.api.Schedule;
import io.ngrid.api.ScheduleRegistration;
import io.ngrid.spi.admin.NodeAdmin;
import io.ngrid.spi.view.Schedules;
import java.time.Duration;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.SynchronousQueue;

/** Counters, held entries, prefix scans, complete events and schedules. */
final class CoordinationScenarios {
    private static final int MAX_DIGITS = Long.toString(Long.MIN_VALUE).length();

    /** Short enough to wait for its end, and longer than a disruption on a busy machine. */
    private static final Duration LEASE = Duration.ofMinutes(1);

    private CoordinationScenarios() {}

    static void counters(Step step) {
        DistributedMap<Blob, String> map = step.map(Codecs.string());
        Blob tooLarge = step.inputs.blob(MAX_BYTES - MAX_DIGITS + 1);
        assertRefused(() -> map.addAndGet(tooLarge, 1));
        assertRefused(() -> step.node.atomically(map.adding(tooLarge, 1)));
        Blob largest = step.inputs.blob(MAX_BYTES - MAX_DIGITS);
        assertThat(map.addAndGet(largest, Long.MIN_VALUE, Expiry.after(MAX_ENTRY_TTL)))
                .isEqualTo(Long.MIN_VALUE);
        assertRefused(ArithmeticException.class, () -> map.addAndGet(largest, -1));
        assertThat(step.node.atomically(map.adding(largest, Long.MAX_VALUE)).isDone())
                .isTrue();
        int count = step.inputs.between(1, MAX_BATCH);
        AtomicPart[] parts = Collections.nCopies(count, map.adding(Blob.EMPTY, 1, Expiry.KEEP))
                .toArray(AtomicPart[]::new);
        assertThat(step.node.atomically(parts).isDone()).isTrue();
        step.disrupt();
        assertThat(map.get(largest)).isEqualTo("-1");
        assertThat(map.addAndGet(Blob.EMPTY, 0)).isEqualTo(count);
        map.put(Blob.EMPTY, "1".repeat(MAX_BYTES));
        assertRefused(ArithmeticException.class, () -> map.addAndGet(Blob.EMPTY, 1));
    }

    static void heldEntries(Step step) {
        DistributedMap<Blob, Blob> map = step.map();
        assertRefused(() -> map.hold(Blob.EMPTY, Blob.EMPTY, MAX_LEASE.plusMillis(1)));
        assertRefused(() -> map.touch(Blob.EMPTY, MAX_ENTRY_TTL.plusMillis(1)));
        assertRefused(() -> map.touch(step.inputs.blob(MAX_BYTES + 1), MAX_ENTRY_TTL));
        for (Blob key : List.of(step.inputs.blob(step.inputs.between(0, MAX_BYTES / 2)), step.inputs.blob(MAX_BYTES))) {
            Blob value = step.inputs.blob(MAX_BYTES - key.size());
            Blob tooLarge = step.inputs.blob(value.size() + 1);
            assertRefused(() -> map.hold(key, tooLarge, MAX_LEASE));
            try (HeldEntry<Blob> entry = map.hold(key, value, MAX_LEASE)) {
                assertRefused(() -> entry.update(tooLarge));
                assertThat(map.touch(key, MAX_ENTRY_TTL)).isTrue();
                step.disrupt();
                assertThat(entry.update(value.changed())).isTrue();
                assertThat(map.get(key)).isEqualTo(value.changed());
            }
            assertThat(map.isEmpty()).isTrue();
        }
        List<HeldEntry<Blob>> many =
                threaded(step.inputs.blobs(1_000, Blob.ID_BYTES), key -> map.hold(key, key, MAX_LEASE));
        assertThat(map.size()).isEqualTo(many.size());
        threadedEach(many, HeldEntry::close);
        assertThat(map.isEmpty()).isTrue();
    }

    /** Entries outlive their lease, although their keys exceed a frame. */
    static void renewals(Step step, int count) {
        DistributedMap<Blob, Blob> map = step.map();
        List<Blob> keys = new ArrayList<>(step.inputs.split(MAX_BYTES + MIB, count));
        keys.add(step.inputs.blob(MAX_BYTES));
        List<HeldEntry<Blob>> entries = threaded(keys, key -> map.hold(key, Blob.EMPTY, LEASE));
        step.disrupt();
        map.put(Blob.EMPTY, Blob.EMPTY, LEASE);
        await().until(() -> !map.containsKey(Blob.EMPTY));
        assertThat(entries).allMatch(HeldEntry::isHeld);
        assertThat(map.sizeAsLong()).isEqualTo(keys.size());
        threadedEach(entries, HeldEntry::close);
        assertThat(map.isEmpty()).isTrue();
    }

    /** A blob is a prefix of the larger blobs with its ID. */
    static void scans(Step step) {
        DistributedMap<Blob, Blob> map = step.map();
        Map<Blob, Blob> entries = step.inputs.entries();
        Blob largest = step.inputs.blob(MAX_BYTES);
        entries.put(largest, Blob.EMPTY);
        map.putAll(entries);
        step.disrupt();
        assertRefused(() -> map.entriesWithPrefix(step.inputs.blob(MAX_BYTES + 1)));
        for (Blob prefix : List.of(largest, new Blob(largest.id(), Blob.ID_BYTES))) {
            assertThat(map.entriesWithPrefix(prefix)).containsExactly(Map.entry(largest, Blob.EMPTY));
        }
        List<Map.Entry<Blob, Blob>> all = map.entriesWithPrefix(Blob.EMPTY).toList();
        assertThat(all).hasSize(entries.size());
        assertThat(Set.copyOf(all)).isEqualTo(entries.entrySet());
        int third = all.size() / 3;
        assertThat(map.keySet().removeAll(mapped(all.subList(0, third), Map.Entry::getKey)))
                .isTrue();
        assertThat(map.entrySet().removeAll(all.subList(third, 2 * third))).isTrue();
        assertThat(map.size()).isEqualTo(all.size() - 2 * third);
        assertThat(map.values().retainAll(Set.of())).isTrue();
        assertThat(map.isEmpty()).isTrue();
    }

    /** A listener that keeps up receives the largest previous values. One whose buffer overflows receives correct or unknown ones. */
    static void events(Step step) throws InterruptedException {
        DistributedMap<Blob, Blob> map = step.map();
        BlockingQueue<MapEvent<Blob, Blob>> events = new SynchronousQueue<>(); // blocks the listener
        MapEventListener<Blob, Blob> listener = events::put;
        MapSubscription subscription = map.addListener(listener);
        try (subscription) {
            Blob previous = null;
            for (Blob value : step.inputs.blobs(3, MAX_BYTES)) {
                map.put(Blob.EMPTY, value);
                MapEvent<Blob, Blob> event = events.take();
                assertThat(event.value()).isEqualTo(value);
                assertThat(event.previousValue()).isEqualTo(previous);
                previous = value;
            }
            List<Blob> burst = step.inputs.split(Inputs.BURST_BYTES, step.inputs.between(5, 100));
            burst.forEach(value -> map.put(Blob.EMPTY, value));
            step.disrupt();
            while (!burst.get(burst.size() - 1).equals(previous)) {
                MapEvent<Blob, Blob> event = events.take();
                boolean known = event.isPreviousValueKnown();
                assertThat(event.kind()).isEqualTo(known ? MapEvent.Kind.UPDATED : MapEvent.Kind.ADDED_OR_UPDATED);
                assertThat(event.previousValue()).isEqualTo(known ? previous : null);
                previous = event.value();
            }
        }
    }

    static void schedule(Step step) {
        DistributedQueue<Blob> queue = step.queue();
        String cron = "10" + ",0".repeat((MAX_CRON - 10) / 2) + " 0 1 1 *";
        assertRefused(() -> step.node.schedule(
                Schedule.of(step.name(MAX_NAME), cron, ZoneOffset.UTC),
                queue.offering(step.inputs.blob(MAX_SCHEDULED_BYTES + 1))));
        OfferOptions headers = OfferOptions.NONE;
        for (int i = 0; i < MAX_SCHEDULED_HEADERS; i++) {
            headers = headers.withHeader("header" + i, Inputs.text(100));
        }
        AtomicPart tooMany = queue.offering(Blob.EMPTY, headers.withHeader("further", ""));
        assertRefused(() -> step.node.schedule(Schedule.of(step.name(MAX_NAME), cron, ZoneOffset.UTC), tooMany));
        Blob largest = step.inputs.blob(MAX_SCHEDULED_BYTES);
        Schedules schedules = ((NodeAdmin) step.node).schedules();
        for (AtomicPart offer : List.of(queue.offering(largest), queue.offering(Blob.EMPTY, headers))) {
            String name = Inputs.padded(step.name(MAX_NAME), MAX_NAME);
            try (ScheduleRegistration registration =
                    step.node.schedule(Schedule.of(name, cron, ZoneOffset.UTC), offer)) {
                await().until(() -> schedules.list().size() == 1);
                step.disrupt();
                schedules.runNow(name);
                registration.delete();
                await().until(() -> schedules.list().isEmpty());
            }
        }
        assertThat(Queues.drained(queue)).containsOnly(largest, Blob.EMPTY);
    }
}

package io.ngrid.node.backup;

import io.ngrid.api.ElementState;
import io.ngrid.api.JobId;
import io.ngrid.api.QueueElement;
import io.ngrid.node.command.ByteWriter;
import io.ngrid.node.command.Envelope;
import io.ngrid.node.command.SavedElement;
import io.ngrid.node.state.GridState;
import io.ngrid.node.state.queue.DeliveryRecord;
import io.ngrid.node.state.queue.ReadOnlyQueue;
import io.ngrid.spi.Digests;
import io.ngrid.spi.Units;
import io.ngrid.spi.settings.Settings;
import io.ngrid.spi.view.ElementStore;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Finds the saved elements of one queue that a restore must omit, so that it neither doubles nor displaces a dead letter [Q22].
 *
 * <p>An element keeps its sequence when it becomes a dead letter or is retried, so the creation index and the sequence identify it. The
 * content is compared too, because another cluster can use the same numbers. A dead letter that an earlier restore has loaded has a new
 * sequence, and is recognized by its content, reason and attempts. Other elements are never matched by content alone, because equal
 * elements are common, and omitting one would lose it.
 */
final class DeadLetterMerge {
    /** @param failure covers the content, the reason and the attempts; null unless the element was saved as a dead letter */
    private record Digest(UUID content, @Nullable UUID failure) {}

    private final ReadOnlyQueue target;
    private final ReadOnlyQueue letters;
    private final boolean sameNumbers;

    /** The saved elements that the target may have, and that have not been found there. */
    private final TreeMap<Long, Digest> candidates = new TreeMap<>();

    private final Set<Long> omitted = new TreeSet<>();

    private DeadLetterMerge(ReadOnlyQueue saved, ReadOnlyQueue target, ReadOnlyQueue letters) {
        this.target = target;
        this.letters = letters;
        this.sameNumbers = saved.created() == target.created();
    }

    /**
     * Returns the saved data without the elements to omit.
     *
     * @param current the state of the cluster
     * @param stores opens a queue of the cluster by its name
     * @param notes receives notes for the operator
     */
    static IntactData apply(
            IntactData data,
            GridState current,
            Function<String, ElementStore> stores,
            ProgressReporter progress,
            Consumer<String> notes) {
        Map<Long, Set<Long>> omissions = new HashMap<>();
        data.selected().byTarget().forEach((name, saved) -> {
            ReadOnlyQueue target = current.queue(name);
            if (target == null || target.deadLetters() == null) {
                return;
            }
            DeadLetterMerge merge = new DeadLetterMerge(saved, target, current.deadLettersOf(target));
            if (merge.letters.totalSize() == 0 && !(merge.sameNumbers && target.totalSize() > 0)) {
                return;
            }
            Runnable step = () -> progress.reportIfDue(() -> "comparing the dead letters of queue " + name);
            data.queues().elements(saved, (element, sequence) -> {
                merge.consider(sequence, element);
                step.run();
            });
            ElementStore store = stores.apply(name);
            merge.matchSequences(store, step);
            merge.matchFailures(store, step);
            if (!merge.omitted.isEmpty()) {
                notes.accept("skipped " + Units.count(merge.omitted.size(), "element") + " that queue " + name
                        + " already has as dead letters, or has retried");
            }
            merge.omitBeyondLimit().ifPresent(notes);
            omissions.put(saved.created(), merge.omitted);
        });
        return data.without(omissions);
    }

    /** Any other element that is still queued is loaded again, as {@code --append} promises. */
    private boolean isDeadOrRetried(long sequence) {
        DeliveryRecord record = target.record(sequence);
        return letters.contains(sequence) || (record != null && record.ttlExempt());
    }

    private void consider(long sequence, SavedElement element) {
        SavedElement.DeadLetter letter = element.deadLetter();
        if (letter != null || (sameNumbers && isDeadOrRetried(sequence))) {
            Envelope envelope = Envelope.of(element.body());
            UUID content = content(
                    Envelope.payload(element.body()), envelope.headers(), envelope.orderingKey(), envelope.job());
            candidates.put(
                    sequence,
                    new Digest(content, letter == null ? null : failure(content, letter.reason(), letter.attempts())));
        }
    }

    private void matchSequences(ElementStore store, Runnable step) {
        for (long from = 0; sameNumbers && candidates.ceilingKey(from) != null; step.run()) {
            List<Long> sequences = candidates.tailMap(from).keySet().stream()
                    .limit(ElementStore.MAX_PAGE)
                    .toList();
            ElementStore.Page page = store.read(sequences);
            for (ElementStore.Entry entry : page.entries()) {
                long sequence = entry.element().sequence();
                if (Objects.requireNonNull(candidates.get(sequence)).content.equals(content(entry.element()))) {
                    candidates.remove(sequence);
                    omitted.add(sequence);
                }
            }
            from = Math.min(page.next(), sequences.getLast() + 1);
        }
        candidates.values().removeIf(digest -> digest.failure == null);
    }

    /** Each dead letter of the target stands for at most one saved one, so equal dead letters keep their number. */
    private void matchFailures(ElementStore store, Runnable step) {
        Map<UUID, Integer> unmatched = new HashMap<>();
        for (long from = 0; !candidates.isEmpty() && from != ElementStore.END; step.run()) {
            ElementStore.Page page = store.scan(Set.of(ElementState.DEAD), from);
            for (ElementStore.Entry entry : page.entries()) {
                QueueElement<byte[]> letter = entry.element();
                if (!omitted.contains(letter.sequence())) {
                    unmatched.merge(
                            failure(content(letter), letter.reason().orElse(""), letter.attempts()), 1, Integer::sum);
                }
            }
            from = page.next();
        }
        candidates.forEach((sequence, digest) -> {
            if (unmatched.merge(Objects.requireNonNull(digest.failure), -1, Integer::sum) >= 0) {
                omitted.add(sequence);
            }
        });
        omitted.forEach(candidates::remove);
    }

    /** Loaded dead letters get the highest sequences, so the limit would drop those that are in no backup [Q50]. */
    private Optional<String> omitBeyondLimit() {
        Long max = Settings.DEAD_LETTERS_MAX.get(target.settings().deliveries());
        long excess = max == null ? 0 : Math.min(candidates.size(), letters.totalSize() + candidates.size() - max);
        if (excess <= 0) {
            return Optional.empty();
        }
        candidates.keySet().stream().limit(excess).forEach(omitted::add);
        return Optional.of("queue " + target.settings().name() + " has no room for "
                + Units.count(excess, "saved dead letter") + ", because it has " + Settings.DEAD_LETTERS_MAX.key()
                + " = " + max
                + ". To load them, raise that limit with ngrid:queue-set, and restore only the dead-letter queue");
    }

    private static UUID content(QueueElement<byte[]> element) {
        return content(
                element.bytes(),
                element.headers(),
                element.orderingKey().orElse(null),
                element.jobId().map(JobId::id).orElse(null));
    }

    private static UUID content(
            byte[] payload, Map<String, String> headers, @Nullable String orderingKey, @Nullable String job) {
        MessageDigest digest = Digests.sha256();
        digest.update(ByteWriter.encode(out -> {
            out.optionalString(orderingKey);
            out.optionalString(job);
            out.varint(headers.size());
            new TreeMap<>(headers).forEach((key, value) -> out.strings(List.of(key, value)));
        }));
        ByteBuffer hash = ByteBuffer.wrap(digest.digest(payload));
        return new UUID(hash.getLong(), hash.getLong());
    }

    private static UUID failure(UUID content, String reason, int attempts) {
        return Digests.of(content + " " + attempts + " " + reason);
    }
}

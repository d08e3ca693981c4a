package io.ngrid.node.backup;

import io.ngrid.node.state.ElementRemoval;
import io.ngrid.node.state.GridState;
import io.ngrid.node.state.queue.ReadOnlyQueue;
import io.ngrid.spi.storage.CorruptionException;
import io.ngrid.spi.storage.SavedState;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The elements and reasons of a saved state whose bodies cannot be read. */
final class Losses {
    /** A summary names this many ranges. */
    private static final int SUMMARY_RANGES = 10;

    /** @param setAside whether the cluster had already recorded the loss [D6] */
    private record Range(String queue, long first, long last, boolean setAside, String file) {
        String sequences() {
            return "queue " + queue + ", " + (first == last ? "sequence " + first : "sequences " + first + "-" + last);
        }
    }

    private final Map<String, List<Range>> byQueue = new TreeMap<>();
    private final Map<String, Long> reasons = new TreeMap<>();

    /** Returns a sink that records the lost elements of a queue and its dead-letter queue. */
    SavedState.BodySink ofElements(List<ReadOnlyQueue> queues) {
        return new SavedState.BodySink() {
            @Override
            public void body(long sequence, byte[] body) {}

            @Override
            public void lost(long first, long last, boolean setAside, CorruptionException cause) {
                for (ReadOnlyQueue queue : queues) {
                    for (long at = queue.elementFrom(first); at <= last; at = queue.elementFrom(at + 1)) {
                        add(queue.settings().name(), at, setAside, cause.file());
                    }
                }
            }
        };
    }

    /** Returns a sink that counts the lost reasons of a queue. */
    SavedState.BodySink ofReasons(String queue) {
        return new SavedState.BodySink() {
            @Override
            public void body(long number, byte[] text) {}

            @Override
            public void lost(long first, long last, boolean setAside, CorruptionException cause) {
                reasons.merge(queue, last - first + 1, Long::sum);
            }
        };
    }

    private void add(String queue, long sequence, boolean setAside, String file) {
        List<Range> ranges = byQueue.computeIfAbsent(queue, name -> new ArrayList<>());
        Range end = ranges.isEmpty() ? null : ranges.getLast();
        if (end != null && end.last == sequence - 1 && end.setAside == setAside && end.file.equals(file)) {
            ranges.set(ranges.size() - 1, new Range(queue, end.first, sequence, setAside, file));
        } else {
            ranges.add(new Range(queue, sequence, sequence, setAside, file));
        }
    }

    private Stream<Range> ranges() {
        return byQueue.values().stream().flatMap(List::stream);
    }

    boolean isEmpty() {
        return byQueue.isEmpty() && reasons.isEmpty();
    }

    /** Whether a queue has lost elements that the cluster had not set aside. */
    boolean isDamaged(@Nullable String queue) {
        return queue != null && byQueue.getOrDefault(queue, List.of()).stream().anyMatch(range -> !range.setAside);
    }

    /** Describes the lost elements that the cluster had not set aside, or returns null if there are none. */
    @Nullable
    CorruptionException damage() {
        return ranges().filter(range -> !range.setAside)
                .findFirst()
                .map(range -> new CorruptionException(range.file, 0, summary()))
                .orElse(null);
    }

    GridState removeFrom(GridState state) {
        if (byQueue.isEmpty()) {
            return state;
        }
        ElementRemoval removal = new ElementRemoval(state);
        ranges().forEach(range -> removal.remove(range.queue, range.first, range.last));
        return removal.result();
    }

    /** One line for each loss. */
    List<String> lines() {
        List<String> lines = new ArrayList<>();
        ranges().forEach(range -> lines.add("lost: " + range.sequences() + " ("
                + (range.setAside ? "set aside by the cluster" : "damaged or missing in " + range.file) + ")"));
        reasons.forEach((queue, count) -> lines.add(
                "lost: queue " + queue + ", the text of " + count + " of its dead-letter reasons and last errors"));
        return lines;
    }

    /** A phrase of bounded length, as in {@code lost elements: 3 (queue orders, sequences 4-6)}. */
    String summary() {
        List<String> parts = new ArrayList<>();
        if (!byQueue.isEmpty()) {
            parts.add("lost elements: "
                    + ranges().mapToLong(range -> range.last - range.first + 1).sum()
                    + ranges().limit(SUMMARY_RANGES)
                            .map(Range::sequences)
                            .collect(Collectors.joining(
                                    "; ", " (", ranges().count() > SUMMARY_RANGES ? "; ...)" : ")")));
        }
        if (!reasons.isEmpty()) {
            parts.add("lost reasons and last errors: "
                    + reasons.values().stream().mapToLong(Long::longValue).sum());
        }
        return String.join(", ", parts);
    }
}

package io.ngrid.node.backup;

import io.ngrid.node.state.GridState;
import io.ngrid.node.state.queue.ReadOnlyQueue;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The queued elements that a new backup lacks [D6]. */
final class BackupGaps {
    private static final int MAX_NAMED = 10;

    private record Range(String queue, long first, long last) {
        long size() {
            return last - first + 1;
        }

        String text() {
            return (first == last ? "sequence " + first : "sequences " + first + "-" + last) + " of queue " + queue;
        }
    }

    private final List<Range> ranges = new ArrayList<>();
    private final boolean unknown;

    BackupGaps(Map<Long, List<Long>> gaps, @Nullable GridState current) {
        unknown = current == null && !gaps.isEmpty();
        if (current != null) {
            for (ReadOnlyQueue queue : current.queues().values()) {
                gaps.getOrDefault(queue.created(), List.of()).stream()
                        .filter(queue::contains)
                        .forEach(sequence -> add(queue.settings().name(), sequence));
            }
        }
    }

    private void add(String queue, long sequence) {
        Range end = ranges.isEmpty() ? null : ranges.getLast();
        if (end != null && end.queue.equals(queue) && end.last == sequence - 1) {
            ranges.set(ranges.size() - 1, new Range(queue, end.first, sequence));
        } else {
            ranges.add(new Range(queue, sequence, sequence));
        }
    }

    long count(String queue) {
        return ranges.stream()
                .filter(range -> range.queue.equals(queue))
                .mapToLong(Range::size)
                .sum();
    }

    /** Returns nothing if the backup lacks only elements that have left their queues. */
    Optional<String> describe() {
        long count = ranges.stream().mapToLong(Range::size).sum();
        if (count == 0) {
            return unknown ? Optional.of("damaged elements") : Optional.empty();
        }
        if (count == 1) {
            return Optional.of(
                    "the damaged element " + ranges.getFirst().first + " of queue " + ranges.getFirst().queue);
        }
        return Optional.of(count + " damaged elements: "
                + ranges.stream().limit(MAX_NAMED).map(Range::text).collect(Collectors.joining(", "))
                + (ranges.size() > MAX_NAMED ? ", and more" : ""));
    }
}

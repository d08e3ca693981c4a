package io.ngrid.node.schedule;

import io.ngrid.node.command.ByteReader;
import io.ngrid.node.command.ByteWriter;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Ranges of time that include every due time that a schedule has offered. A single latest time would suspend the schedule
 * for years after a clock was that far ahead. Immutable.
 *
 * @param ranges disjoint and ascending
 */
record OfferedTimes(List<Range> ranges) {
    static final OfferedTimes NONE = new OfferedTimes(List.of());
    private static final int MAX_RANGES = 16;

    /** Both ends are included. */
    record Range(long first, long last) {}

    @Nullable
    Range containing(long millis) {
        return ranges.stream()
                .filter(range -> range.first() <= millis && millis <= range.last())
                .findAny()
                .orElse(null);
    }

    /**
     * Adds an occurrence that no range contains. Beyond the maximum, the two closest other ranges are joined. So the gaps
     * of a recent or a large jump of the clock remain.
     */
    OfferedTimes with(long millis, Occurrences times) {
        List<Range> all = new ArrayList<>(ranges);
        Range before = ranges.stream()
                .filter(range -> range.last() < millis)
                .reduce((earlier, later) -> later)
                .filter(range -> times.next(range.last()) == millis)
                .orElse(null);
        all.remove(before);
        all.add(new Range(before == null ? millis : before.first(), millis));
        all.sort(Comparator.comparingLong(Range::first));
        if (all.size() > MAX_RANGES) {
            int closest = IntStream.range(1, all.size())
                    .filter(i -> all.get(i - 1).last() != millis && all.get(i).last() != millis)
                    .boxed()
                    .min(Comparator.comparingLong(
                            i -> all.get(i).first() - all.get(i - 1).last()))
                    .orElseThrow();
            all.set(
                    closest - 1,
                    new Range(all.get(closest - 1).first(), all.remove(closest).last()));
        }
        return new OfferedTimes(List.copyOf(all));
    }

    void write(ByteWriter out) {
        out.varint(ranges.size());
        for (Range range : ranges) {
            out.varint(range.first());
            out.varint(range.last());
        }
    }

    static OfferedTimes read(ByteReader in) {
        return new OfferedTimes(in.list(in.varint(), each -> new Range(each.varint(), each.varint())));
    }
}

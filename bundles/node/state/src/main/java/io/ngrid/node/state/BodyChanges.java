package io.ngrid.node.state;

import io.ngrid.node.command.Slice;
import io.ngrid.node.state.BodyChange.Put;
import io.ngrid.node.state.BodyChange.Release;
import io.ngrid.spi.storage.Bodies;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Applies the changes of an entry to the body store. Adjacent ones are merged, because the store has a fixed cost per call. */
public final class BodyChanges {
    private BodyChanges() {}

    public static void apply(List<BodyChange> ofEntry, Bodies bodies) {
        List<BodyChange> changes = hasCopies(ofEntry) ? byQueue(ofEntry) : ofEntry;
        for (int from = 0; from < changes.size(); ) {
            int to = from + 1;
            while (to < changes.size() && areAdjacent(changes.get(to - 1), changes.get(to))) {
                to++;
            }
            BodyChange first = changes.get(from);
            switch (first) {
                case Put put -> {
                    int[] starts = new int[to - from];
                    int[] ends = new int[to - from];
                    for (int i = 0; i < starts.length; i++) {
                        Slice body = ((Put) changes.get(from + i)).body();
                        starts[i] = body.from();
                        ends[i] = body.to();
                    }
                    bodies.put(put.queue(), put.sequence(), put.body().data(), starts, ends);
                }
                case Release release ->
                    bodies.release(release.queue(), release.first(), ((Release) changes.get(to - 1)).last());
                case BodyChange.PutAll _, BodyChange.ReleaseAll _ -> first.applyTo(bodies);
            }
            from = to;
        }
    }

    /** Whether two queues get the same body, as the subscriptions of a topic do [Q36]. */
    @SuppressWarnings("ReferenceEquality") // equal content is a coincidence
    private static boolean hasCopies(List<BodyChange> changes) {
        Slice previous = null;
        for (int i = 0; i < changes.size(); i++) { // on the hot path, so no iterator
            if (changes.get(i) instanceof Put put) {
                if (put.body() == previous) {
                    return true;
                }
                previous = put.body();
            }
        }
        return false;
    }

    /** Makes the new bodies of each queue adjacent. Releases come last, which is safe because no sequence is used twice. */
    private static List<BodyChange> byQueue(List<BodyChange> changes) {
        Map<Long, List<BodyChange>> puts = new LinkedHashMap<>();
        List<BodyChange> releases = new ArrayList<>();
        for (BodyChange change : changes) {
            List<BodyChange> group = switch (change) {
                case Put put -> puts.computeIfAbsent(put.queue(), _ -> new ArrayList<>());
                case BodyChange.PutAll all -> puts.computeIfAbsent(all.queue(), _ -> new ArrayList<>());
                case Release _, BodyChange.ReleaseAll _ -> releases;
            };
            group.add(change);
        }
        List<BodyChange> sorted = new ArrayList<>(changes.size());
        puts.values().forEach(sorted::addAll);
        sorted.addAll(releases);
        return sorted;
    }

    @SuppressWarnings("ArrayEquals") // the bodies must be in the same array
    private static boolean areAdjacent(BodyChange first, BodyChange second) {
        if (first instanceof Put put && second instanceof Put next) {
            return next.queue() == put.queue()
                    && next.sequence() == put.sequence() + 1
                    && next.body().data() == put.body().data();
        }
        return first instanceof Release release
                && second instanceof Release next
                && next.queue() == release.queue()
                && next.first() == release.last() + 1;
    }
}

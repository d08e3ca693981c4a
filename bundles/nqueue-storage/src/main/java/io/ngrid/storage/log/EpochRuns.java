package io.ngrid.storage.log;

import java.util.ArrayList;
import java.util.List;

/** A run-length encoding of the epochs of the log's entries. It starts at the entry before the log's first. */
public final class EpochRuns {
    private record Run(long from, long epoch) {}

    private final List<Run> runs = new ArrayList<>();

    EpochRuns(long baseIndex, long baseEpoch) {
        runs.add(new Run(baseIndex, baseEpoch));
    }

    void add(long index, long epoch) {
        Run last = runs.getLast();
        if (epoch < last.epoch || index < last.from) {
            throw new IllegalStateException(epoch + ":" + index + " cannot follow " + last.epoch + ":" + last.from);
        }
        if (epoch != last.epoch) {
            runs.add(new Run(index, epoch));
        }
    }

    public long at(long index) {
        int low = 0;
        int high = runs.size() - 1;
        while (low < high) {
            int middle = (low + high + 1) >>> 1;
            if (runs.get(middle).from <= index) {
                low = middle;
            } else {
                high = middle - 1;
            }
        }
        return runs.get(low).epoch;
    }

    void truncate(long fromIndex) {
        while (runs.size() > 1 && runs.getLast().from >= fromIndex) {
            runs.removeLast();
        }
    }

    void discardBefore(long baseIndex) {
        Run base = new Run(baseIndex, at(baseIndex));
        int obsolete = 0;
        while (obsolete < runs.size() && runs.get(obsolete).from <= baseIndex) {
            obsolete++;
        }
        runs.subList(0, obsolete).clear();
        runs.add(0, base);
    }
}

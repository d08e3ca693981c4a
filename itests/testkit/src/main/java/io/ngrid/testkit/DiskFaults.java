package io.ngrid.testkit;

import io.ngrid.spi.storage.Shortage;
import io.ngrid.spi.storage.ShortageException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The faults planned for a {@link MemoryDisk}. Guarded by the disk's lock. */
final class DiskFaults {
    enum Operation {
        READ,
        WRITE,
        FORCE,
        /** Metadata operations: open, list, create, rename, truncate, delete and queries. */
        OTHER
    }

    private static final class Planned {
        final @Nullable Operation operation;
        final Predicate<String> path;
        int remaining;

        Planned(@Nullable Operation operation, Predicate<String> path, int remaining) {
            this.operation = operation;
            this.path = path;
            this.remaining = remaining;
        }
    }

    private final List<Planned> planned = new ArrayList<>();

    @Nullable
    Predicate<String> held;

    int waiting;
    long capacity = Long.MAX_VALUE;
    boolean wholePages;
    int descriptors = Integer.MAX_VALUE;

    /** The resource that operations lack once {@link #untilShortage} of them have succeeded. */
    @Nullable
    Shortage shortage;

    int untilShortage;
    int shortageLength;
    long shortages;

    /** Counts an operation, and returns the resource that it lacks, if any. */
    @Nullable
    Shortage nextShortage() {
        if (shortage == null || shortageLength == 0) {
            return null;
        }
        if (untilShortage > 0) {
            untilShortage--;
            return null;
        }
        shortageLength--;
        return shortage;
    }

    ShortageException refuse(Shortage missing, String path) {
        shortages++;
        return new ShortageException(missing, path, null);
    }

    /** @param operation the kind, or null for any */
    void plan(@Nullable Operation operation, Predicate<String> path, int nth) {
        if (nth < 1) {
            throw new IllegalArgumentException("nth must be 1 or more: " + nth);
        }
        planned.add(new Planned(operation, path, nth));
    }

    /** Counts an operation, and returns whether it must fail. */
    boolean shouldFail(Operation operation, String path) {
        boolean hit = false;
        for (var all = planned.iterator(); all.hasNext(); ) {
            Planned fault = all.next();
            if ((fault.operation == null || fault.operation == operation)
                    && fault.path.test(path)
                    && --fault.remaining == 0) {
                all.remove();
                hit = true;
            }
        }
        return hit;
    }

    boolean isEmpty() {
        return planned.isEmpty();
    }

    void clear() {
        planned.clear();
        shortage = null;
        descriptors = Integer.MAX_VALUE;
    }

    static IOException failure(String operation, String path) {
        return new IOException(path + ": " + operation + " failed (planned fault)");
    }
}

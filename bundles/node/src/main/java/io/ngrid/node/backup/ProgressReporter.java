package io.ngrid.node.backup;

import java.util.function.Consumer;
import java.util.function.Supplier;

/** Tells how far something is: now and then, so that it can be read. One thread. */
final class ProgressReporter {
    private static final long PAUSE_NANOS = 3_000_000_000L;

    private final Consumer<String> listener;
    private long toldNanos = System.nanoTime();

    ProgressReporter(Consumer<String> listener) {
        this.listener = listener;
    }

    /** Tells something at once. */
    void tell(String what) {
        toldNanos = System.nanoTime();
        listener.accept(what);
    }

    /** Tells something if nothing was told for a while. */
    void now(Supplier<String> what) {
        if (System.nanoTime() - toldNanos >= PAUSE_NANOS) {
            tell(what.get());
        }
    }
}

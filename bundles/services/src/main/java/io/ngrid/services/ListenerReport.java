package io.ngrid.services;

import io.ngrid.api.Printable;
import io.ngrid.spi.settings.RefusedFiles;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/** Shows operators one problem of a listener service, in the same places as a rejected file. Thread-safe. */
final class ListenerReport {
    /** The installers of all releases recognize a listener by this start of the reason. */
    private static final String PREFIX = "listener ";

    private static final AtomicLong IDS = new AtomicLong();

    private final String id = PREFIX + IDS.incrementAndGet();
    private final RefusedFiles refused;
    private @Nullable String problem;
    private boolean closed;

    ListenerReport(RefusedFiles refused) {
        this.refused = refused;
    }

    /**
     * Replaces the problem.
     *
     * @param current starts with the class of the listener; null if there is no problem
     */
    synchronized void set(@Nullable String current) {
        if (closed || Objects.equals(problem, current)) {
            return;
        }
        problem = current;
        if (current == null) {
            refused.accept(id);
        } else {
            refused.refuse(id, RefusedFiles.Cause.LISTENER, PREFIX + Printable.message(current));
        }
    }

    /** Withdraws the problem, and ignores later ones. */
    synchronized void close() {
        set(null);
        closed = true;
    }
}

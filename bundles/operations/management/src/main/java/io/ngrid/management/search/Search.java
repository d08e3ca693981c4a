package io.ngrid.management.search;

import io.ngrid.api.QueueSettings;
import io.ngrid.spi.Units;
import io.ngrid.spi.admin.SearchOperations.Action;
import io.ngrid.spi.admin.SearchOperations.Cause;
import io.ngrid.spi.admin.SearchOperations.Phase;
import io.ngrid.spi.admin.SearchOperations.Query;
import io.ngrid.spi.admin.SearchOperations.Status;
import io.ngrid.spi.view.ElementStore;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The state of one search. Thread-safe.
 *
 * <pre>
 * SEARCHING -> SEARCHED, CANCELLED or FAILED
 * SEARCHED  -> APPLYING
 * APPLYING  -> APPLIED, CANCELLED or FAILED
 * </pre>
 */
final class Search {
    /**
     * An element that meets the conditions.
     *
     * @param blocker the element that it waits for, or -1
     * @param cause null unless it is a dead letter
     */
    record Match(
            long sequence,
            long stamp,
            long unblockedStamp,
            long blocker,
            boolean inFlight,
            @Nullable String cause) {}

    final String id = UUID.randomUUID().toString();
    final String user;
    final Query query;
    final QueueSettings queue;
    final ElementStore store;
    final ElementFilter filter;
    private final long total;

    // Guarded by this.
    private final Matches matches = new Matches();
    private final Causes causes = new Causes();
    private Phase phase = Phase.SEARCHING;
    /** The user who started the current phase. */
    private String operator;

    private boolean cancelling;
    private boolean truncated;
    private long scanned;
    private long dead;
    private long inFlight;
    private long changed;
    private long skipped;
    private long startNanos = System.nanoTime();
    private long endNanos;
    private String outcome = "";

    Search(String user, Query query, QueueSettings queue, ElementStore store, ElementFilter filter) {
        this.user = user;
        this.operator = user;
        this.query = query;
        this.queue = queue;
        this.store = store;
        this.filter = filter;
        total = store.count(filter.states());
    }

    synchronized Status status() {
        return new Status(
                id,
                query,
                phase,
                scanned,
                total,
                matches.size(),
                truncated,
                changed,
                skipped,
                TimeUnit.NANOSECONDS.toMillis((isRunning() ? System.nanoTime() : endNanos) - startNanos),
                Stream.of(outcome, filter.caveat())
                        .filter(part -> !part.isEmpty())
                        .collect(Collectors.joining(" ")));
    }

    /** Returns early if the thread is interrupted, and preserves the interrupt. */
    synchronized Status await(Duration timeout) {
        long start = System.nanoTime();
        long nanos = Math.max(0, TimeUnit.NANOSECONDS.convert(timeout));
        try {
            for (long left = nanos; isRunning() && left > 0; left = nanos - (System.nanoTime() - start)) {
                TimeUnit.NANOSECONDS.timedWait(this, left);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return status();
    }

    synchronized boolean isRunning() {
        return phase == Phase.SEARCHING || phase == Phase.APPLYING;
    }

    synchronized boolean isSearching() {
        return phase == Phase.SEARCHING;
    }

    synchronized long size() {
        return matches.size();
    }

    synchronized long inFlight() {
        return inFlight;
    }

    synchronized long deadLetters() {
        return dead;
    }

    synchronized List<ElementStore.Stamped> matches(long offset, int max) {
        return matches.range(offset, max);
    }

    synchronized List<Cause> causes() {
        return causes.largestFirst();
    }

    /** Adds the matches of the next page, and ends the search if there is no room for all of them. */
    synchronized void found(int examined, List<Match> page, long room) {
        if (!isSearching()) {
            return;
        }
        scanned += examined;
        for (Match match : page.subList(0, (int) Math.min(page.size(), room))) {
            // Moving its blocker releases it, which must not make the same action skip it.
            boolean released = match.blocker() >= 0 && matches.contains(match.blocker());
            matches.add(match.sequence(), released ? match.unblockedStamp() : match.stamp());
            inFlight += match.inFlight() ? 1 : 0;
            if (match.cause() != null) {
                causes.add(match.cause(), match.sequence());
                dead++;
            }
        }
        if (page.size() > room) {
            truncated = true;
            end(
                    Phase.SEARCHED,
                    "The search stopped after " + Units.count(matches.size(), "element")
                            + " had matched, because this node has no memory for more. Act on these and search again, or narrow the search.");
        }
    }

    /** Has no effect if the search has already ended. */
    synchronized void endSearch(Phase next, String message) {
        if (isSearching()) {
            end(next, message);
        }
    }

    synchronized void end(Phase next, String message) {
        phase = next;
        outcome = message;
        endNanos = System.nanoTime();
        notifyAll();
    }

    synchronized void cancel(String by) {
        if (isRunning() && !by.equals(operator)) {
            throw new IllegalStateException("search " + id + " can be cancelled only by " + operator);
        }
        cancel();
    }

    /** An action ends only when its current batch has a result, so that its counts are exact. */
    synchronized void cancel() {
        cancelling |= phase == Phase.APPLYING;
        endSearch(Phase.CANCELLED, "");
    }

    synchronized boolean isCancelling() {
        return cancelling;
    }

    synchronized void checkAction(Action action, long confirmed) {
        if (phase != Phase.SEARCHED) {
            throw new IllegalStateException(
                    "search " + id + " is in the phase " + phase.name().toLowerCase(Locale.ROOT)
                            + "; an action needs a completed search whose matches have not been changed yet");
        }
        if (confirmed != matches.size()) {
            throw new IllegalStateException("nothing was changed: the search found "
                    + Units.count(matches.size(), "element") + ", but the confirmed number is " + confirmed);
        }
        if (action == Action.RETRY && dead == 0 && confirmed > 0) {
            throw new IllegalStateException(
                    "nothing was changed: only dead letters can be retried, and the search found none");
        }
    }

    synchronized void beginAction(Action action, long confirmed, String by) {
        checkAction(action, confirmed);
        phase = Phase.APPLYING;
        operator = by;
        outcome = "";
        startNanos = System.nanoTime();
    }

    synchronized void applied(ElementStore.Progress progress) {
        changed += progress.changed();
        skipped += progress.examined() - progress.changed();
    }
}

package io.ngrid.management.search;

import io.ngrid.api.NGridException;
import io.ngrid.api.NodeClosedException;
import io.ngrid.api.OverloadedException;
import io.ngrid.api.Printable;
import io.ngrid.spi.admin.NotFoundException;
import io.ngrid.spi.callback.Threads;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The searches of a node, with their threads and limits. A search displaces only ended searches of its own user, and one user cannot reach
 * a limit of the node. Thread-safe.
 */
public final class Searches implements AutoCloseable {
    static final int MAX_PER_USER = 16;
    static final int MAX_PER_NODE = 128;
    static final Duration EXPIRY = Duration.ofMinutes(30);

    private static final Logger LOG = LoggerFactory.getLogger(Searches.class);
    private static final int THREADS = 2;
    private static final int IDLE_SECONDS = 10;

    private record Retained(Search search, long usedNanos) {}

    // Their queues are bounded by the number of searches, each of which has at most one waiting task.
    private final ExecutorService searching;
    private final ExecutorService applying;
    private final long maxMatches;
    private final LongSupplier clock;

    /** By ID, the least recently used first. Guarded by this. */
    private final Map<String, Retained> retained = new LinkedHashMap<>();

    /**
     * Starts no thread before the first search.
     *
     * @param maxMatches the limit for all searches together, of which one user can take half
     */
    public Searches(String node, long maxMatches, LongSupplier clock) {
        this.maxMatches = maxMatches;
        this.clock = clock;
        searching = pool("ngrid-" + node + "-search-");
        applying = pool("ngrid-" + node + "-search-action-");
    }

    /** The number of matches that fit in an eighth of a heap. */
    public static long matchesIn(long heapBytes) {
        return heapBytes / 8 / Matches.BYTES_EACH;
    }

    private static ExecutorService pool(String prefix) {
        AtomicInteger number = new AtomicInteger();
        ThreadPoolExecutor pool = new ThreadPoolExecutor(
                THREADS,
                THREADS,
                IDLE_SECONDS,
                TimeUnit.SECONDS,
                new LinkedBlockingQueue<>(),
                task -> Threads.daemon(prefix + number.incrementAndGet(), task));
        pool.allowCoreThreadTimeOut(true);
        return pool;
    }

    synchronized void register(Search search) {
        if (searching.isShutdown()) {
            throw new NodeClosedException("not executed: the management service has stopped");
        }
        expire();
        if (all(other -> other.user.equals(search.user)).size() >= MAX_PER_USER && !discardOldest(search, 0)) {
            throw new OverloadedException("not executed: you have " + MAX_PER_USER
                    + " running searches on this node; cancel one, or wait until one has ended");
        }
        if (retained.size() >= MAX_PER_NODE && !discardOldest(search, 0)) {
            throw new OverloadedException("not executed: this node keeps " + MAX_PER_NODE
                    + " searches; use another node, or wait until one expires");
        }
        retained.put(search.id, new Retained(search, clock.getAsLong()));
    }

    /** Returns a search, and postpones its expiry. */
    synchronized Search get(String id) {
        expire();
        Retained found = retained.remove(id);
        if (found == null) {
            throw new NotFoundException(
                    "this node has no search " + Printable.value(id) + "; a search expires " + EXPIRY.toMinutes()
                            + " minutes after its last use, or when newer ones need its place. Search again");
        }
        retained.put(id, new Retained(found.search, clock.getAsLong()));
        return found.search;
    }

    public synchronized void expire() {
        long now = clock.getAsLong();
        // The result of a long action must remain available after its end.
        retained.replaceAll((id, entry) -> entry.search.isRunning() ? new Retained(entry.search, now) : entry);
        retained.values().removeIf(entry -> now - entry.usedNanos >= EXPIRY.toNanos());
    }

    /** Adds as many matches of a page to a search as the limits allow. */
    synchronized void add(Search search, int examined, List<Search.Match> matches) {
        long room = matches.isEmpty() ? 0 : room(search);
        while (room < matches.size() && search.isSearching() && discardOldest(search, Matches.BLOCK + 1)) {
            room = room(search);
        }
        search.found(examined, matches, room);
    }

    /** The first block is always available, so that large searches cannot prevent small ones. */
    private long room(Search search) {
        long node = maxMatches;
        long user = maxMatches / 2;
        for (Retained entry : retained.values()) {
            long size = entry.search.size();
            node -= size;
            user -= entry.search.user.equals(search.user) ? size : 0;
        }
        return Math.max(Math.max(0, Matches.BLOCK - search.size()), Math.min(node, user));
    }

    private boolean discardOldest(Search newer, long minMatches) {
        List<Search> ended =
                all(other -> other.user.equals(newer.user) && !other.isRunning() && other.size() >= minMatches);
        return !ended.isEmpty() && retained.remove(ended.getFirst().id) != null;
    }

    private synchronized List<Search> all(Predicate<Search> condition) {
        List<Search> found = new ArrayList<>();
        retained.values().stream().map(Retained::search).filter(condition).forEach(found::add);
        return found;
    }

    /** Submits a step of a search. Returns false once the service has stopped. */
    boolean search(Runnable step) {
        return submit(searching, step);
    }

    /** Runs an action on other threads than the searches, which therefore cannot delay it. */
    void apply(Search search, BulkAction action) {
        if (!submit(applying, action::run)) {
            search.cancel();
            action.run();
        }
    }

    private synchronized boolean submit(ExecutorService pool, Runnable task) {
        try {
            pool.execute(task);
            return true;
        } catch (RejectedExecutionException e) {
            return false;
        }
    }

    /** The message of a failure. An unexpected one is logged, because only its stack trace explains it. */
    static String describe(Throwable failure) {
        if (failure instanceof NGridException
                || failure instanceof IllegalArgumentException
                || failure instanceof IllegalStateException) {
            return Objects.requireNonNullElse(failure.getMessage(), failure.toString());
        }
        LOG.warn("a search failed", Printable.trace(failure));
        return failure.getClass().getName() + "; see the node's log";
    }

    /** Cancels all searches and actions, and waits for their current steps. */
    @Override
    public void close() {
        synchronized (this) {
            searching.shutdown();
            applying.shutdown();
            all(search -> true).forEach(Search::cancel);
        }
        try {
            searching.awaitTermination(1, TimeUnit.MINUTES);
            applying.awaitTermination(1, TimeUnit.MINUTES);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}

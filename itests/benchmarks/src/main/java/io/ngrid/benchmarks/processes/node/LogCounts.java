package io.ngrid.benchmarks.processes.node;

import io.ngrid.spi.admin.NodeAdmin;
import io.ngrid.spi.view.NodeStatus;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;

/**
 * The work of a node's log.
 *
 * @param entries appended entries
 * @param fsyncs fsyncs of the log
 */
public record LogCounts(long entries, long fsyncs) {
    /** No work, or that of a system that does not report it. */
    public static final LogCounts NONE = new LogCounts(0, 0);

    private static final Duration TIMEOUT = Duration.ofSeconds(20);
    private static final Duration POLL = Duration.ofMillis(5);

    /** Waits until the log is synced and has stopped growing, because acknowledgements follow the calls that cause them. */
    public static LogCounts of(NodeAdmin node) {
        long start = System.nanoTime();
        long previous = -1;
        while (System.nanoTime() - start < TIMEOUT.toNanos()) {
            NodeStatus status = node.statusNow(); // status() may be a second old
            long last = status.log().lastIndex();
            if (last == previous && status.log().flushedIndex() == last) {
                return new LogCounts(last, status.disk().fsyncs());
            }
            previous = last;
            LockSupport.parkNanos(POLL.toNanos());
        }
        throw new IllegalStateException("the log is still growing after " + TIMEOUT.toSeconds() + " s");
    }

    /** Parses the output of {@link #toString}. */
    public static LogCounts parse(String text) {
        String[] numbers = text.split(",", -1);
        return new LogCounts(Long.parseLong(numbers[0]), Long.parseLong(numbers[1]));
    }

    /** The sum. */
    public LogCounts plus(LogCounts other) {
        return new LogCounts(entries + other.entries, fsyncs + other.fsyncs);
    }

    /** The work since an earlier reading. */
    public LogCounts since(LogCounts earlier) {
        return new LogCounts(entries - earlier.entries, fsyncs - earlier.fsyncs);
    }

    @Override
    public String toString() {
        return entries + "," + fsyncs;
    }
}

package io.ngrid.replication.core;

import io.ngrid.spi.Configuration;
import io.ngrid.spi.LogEntry;
import io.ngrid.spi.LogReader;
import io.ngrid.spi.Member;
import io.ngrid.spi.replication.LostEntriesException;
import io.ngrid.spi.replication.ReplicationEffect;
import io.ngrid.spi.replication.ReplicationOptions;
import java.util.List;

/** The state that a node keeps across roles: the log tail, the configuration, the log clock and the commit index. */
final class LocalLog {
    final Member self;
    final ReplicationOptions options;
    final LogTail tail;
    final CommitState commitment;
    private final ConfigurationTracker configurations;
    private final LogClock clock;
    private long deadline = Long.MAX_VALUE;

    LocalLog(ReplicationOptions options, LogReader log, long nowNanos) {
        this.self = options.self();
        this.options = options;
        this.tail = new LogTail(log, options.flushedIndex());
        if (options.appliedIndex() > tail.last().index()) {
            throw new IllegalStateException(
                    "state is applied up to " + options.appliedIndex() + " but the log ends at " + tail.last());
        }
        this.commitment = new CommitState(options.appliedIndex());
        this.configurations = new ConfigurationTracker(options.configuration(), options.configurations());
        this.clock = new LogClock(options.lastTime(), nowNanos);
    }

    Configuration configuration() {
        return configurations.latest();
    }

    /** Returns the index of the latest configuration entry, or 0 if it was applied before this node started. */
    long configurationIndex() {
        return configurations.index();
    }

    long stamp(long nowNanos) {
        return clock.stamp(nowNanos);
    }

    void advanceClock(long logTime, long nowNanos) {
        clock.advanceTo(logTime, nowNanos);
    }

    /** Sets the earliest deadline of the applied state, in log time [R6]. */
    void deadline(long logTime) {
        deadline = logTime;
    }

    boolean hasDeadline() {
        return deadline != Long.MAX_VALUE;
    }

    /**
     * Returns when a tick entry is due, or {@link Long#MAX_VALUE} if there is no deadline or an entry already in the
     * log, applied or not, reaches it.
     */
    long tickDueNanos() {
        return deadline == Long.MAX_VALUE || clock.last() >= deadline ? Long.MAX_VALUE : clock.reachesNanos(deadline);
    }

    /** Returns whether the configuration changed. */
    boolean append(List<LogEntry> entries, Effects out, long nowNanos) {
        tail.append(entries, out);
        clock.appended(entries, nowNanos);
        return notifyIfChanged(configurations.append(entries), out);
    }

    /** Truncates a tail that conflicts with the leader's log. The replacement is appended in the same step [R3]. */
    void truncate(long fromIndex, Effects out) {
        if (fromIndex <= commitment.index()) {
            throw new LostEntriesException("asked to truncate the log from " + fromIndex
                    + ", at or below the commit index " + commitment.index());
        }
        boolean changed = configurations.truncate(fromIndex);
        tail.truncate(fromIndex, out);
        notifyIfChanged(changed, out);
    }

    private boolean notifyIfChanged(boolean changed, Effects out) {
        if (changed) {
            out.emit(new ReplicationEffect.Configured(configurations.latest()));
        }
        return changed;
    }
}

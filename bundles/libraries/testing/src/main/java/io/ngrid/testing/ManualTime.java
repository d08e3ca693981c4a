package io.ngrid.testing;

import io.ngrid.replication.CoreReplicationFactory;
import io.ngrid.spi.Configuration;
import io.ngrid.spi.EntryKind;
import io.ngrid.spi.EpochStart;
import io.ngrid.spi.LogReader;
import io.ngrid.spi.Member;
import io.ngrid.spi.replication.Formation;
import io.ngrid.spi.replication.FormationOptions;
import io.ngrid.spi.replication.Replication;
import io.ngrid.spi.replication.ReplicationEffect;
import io.ngrid.spi.replication.ReplicationEvent;
import io.ngrid.spi.replication.ReplicationFactory;
import io.ngrid.spi.replication.ReplicationOptions;
import io.ngrid.spi.replication.ReplicationView;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.random.RandomGenerator;

/**
 * Log time that advances only on request. All delays, TTLs and leases are measured in log time, which the replication
 * core derives from its clock. Only that core gets this clock; the node's timeouts continue in real time.
 */
final class ManualTime implements ReplicationFactory, InstantSource {
    private static final Duration MAX_TIME = Duration.ofDays(36_500);
    private static final long TICK_NANOS = TimeUnit.MILLISECONDS.toNanos(10);

    private final ReplicationFactory cores = new CoreReplicationFactory();
    private final Instant origin = Instant.now().truncatedTo(ChronoUnit.SECONDS);
    private final AtomicLong nanos = new AtomicLong();

    private long proposals; // guarded by this

    long nanos() {
        return nanos.get();
    }

    /** How far time can still advance. */
    Duration remaining() {
        return MAX_TIME.minusNanos(nanos());
    }

    /** The state sees the new time with the next entry. */
    void add(long step) {
        nanos.addAndGet(step);
    }

    /** The number of entries that have been proposed for calls. */
    synchronized long proposals() {
        return proposals;
    }

    /** Adds the step unless further entries have been proposed, which could have granted leases. */
    synchronized boolean addIfAt(long expectedProposals, long step) {
        if (proposals == expectedProposals) {
            add(step);
        }
        return proposals == expectedProposals;
    }

    private synchronized long propose(int entries) {
        proposals += entries;
        return nanos();
    }

    @Override
    public Instant instant() {
        return origin.plusNanos(nanos());
    }

    @Override
    public Replication create(ReplicationOptions options, LogReader log, long nowNanos) {
        return new Core(cores.create(options, log, nanos()));
    }

    @Override
    public Formation createFormation(FormationOptions options, RandomGenerator random, long nowNanos) {
        return cores.createFormation(options, random, nowNanos);
    }

    /** Event loop only. */
    private final class Core implements Replication {
        private final Replication core;
        private boolean leads;
        private long deadline = Long.MAX_VALUE;
        private long lastTickNanos = System.nanoTime();

        Core(Replication core) {
            this.core = core;
        }

        @Override
        public List<ReplicationEffect> handle(ReplicationEvent event, long realNanos) {
            switch (event) {
                case ReplicationEvent.Lead lead -> {
                    leads = true;
                    // A restart takes no time. It counts as planned, so that no delay or TTL is postponed [Q8].
                    EpochStart start = lead.start();
                    EpochStart planned = start == null ? null : new EpochStart(start.timeline(), 0, true);
                    return core.handle(new ReplicationEvent.Lead(lead.epoch(), nanos(), planned), nanos());
                }
                case ReplicationEvent.Proposed(var proposals) -> {
                    return core.handle(event, propose(proposals.size()));
                }
                case ReplicationEvent.Follow _ -> leads = false;
                case ReplicationEvent.DeadlineSet(long logTime) -> deadline = logTime;
                case ReplicationEvent.Tick _
                when isOverdue() -> {
                    lastTickNanos = realNanos;
                    ReplicationEvent.Proposal tick = new ReplicationEvent.Proposal(EntryKind.TICK, new byte[0]);
                    return core.handle(new ReplicationEvent.Proposed(List.of(tick)), nanos());
                }
                case ReplicationEvent.Tick _,
                        ReplicationEvent.Connected _,
                        ReplicationEvent.Disconnected _,
                        ReplicationEvent.Requested _,
                        ReplicationEvent.Acked _,
                        ReplicationEvent.LeaderCommit _,
                        ReplicationEvent.DiskReported _,
                        ReplicationEvent.SnapshotRequested _,
                        ReplicationEvent.BusiestNodeChanged _,
                        ReplicationEvent.CommitAwaited _,
                        ReplicationEvent.FetchNeeded _,
                        ReplicationEvent.FetchReceived _,
                        ReplicationEvent.EntriesFetched _,
                        ReplicationEvent.WritesRefused _,
                        ReplicationEvent.PrepareTransfer _,
                        ReplicationEvent.Flushed _,
                        ReplicationEvent.Echoed _,
                        ReplicationEvent.ReadRequested _,
                        ReplicationEvent.SnapshotPinned _,
                        ReplicationEvent.SnapshotProgressed _ -> {}
            }
            return core.handle(event, nanos());
        }

        /** The state reports a past deadline as due in the next nanosecond [Q7], for which the core would wait forever. */
        private boolean isOverdue() {
            return leads && deadline <= nanos() + 1;
        }

        @Override
        public long nextTickNanos() {
            return isOverdue() ? lastTickNanos + TICK_NANOS : Long.MAX_VALUE;
        }

        @Override
        public long logTime(long realNanos) {
            return core.logTime(nanos());
        }

        @Override
        public long room() {
            return core.room();
        }

        @Override
        public long readIndexFor(Member sender, long epoch) {
            return core.readIndexFor(sender, epoch);
        }

        @Override
        public boolean isKnownTo(Member follower, long index) {
            return core.isKnownTo(follower, index);
        }

        @Override
        public long sentIndexOf(Member follower) {
            return core.sentIndexOf(follower);
        }

        @Override
        public Configuration configuration() {
            return core.configuration();
        }

        @Override
        public ReplicationView view() {
            return core.view();
        }
    }
}

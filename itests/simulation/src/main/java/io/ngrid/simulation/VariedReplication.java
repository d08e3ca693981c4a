package io.ngrid.simulation;

import io.ngrid.spi.Configuration;
import io.ngrid.spi.EntryKind;
import io.ngrid.spi.LogEntry;
import io.ngrid.spi.LogReader;
import io.ngrid.spi.Member;
import io.ngrid.spi.Quorums;
import io.ngrid.spi.VoterSet;
import io.ngrid.spi.replication.Formation;
import io.ngrid.spi.replication.FormationOptions;
import io.ngrid.spi.replication.Replication;
import io.ngrid.spi.replication.ReplicationEffect;
import io.ngrid.spi.replication.ReplicationEvent;
import io.ngrid.spi.replication.ReplicationFactory;
import io.ngrid.spi.replication.ReplicationOptions;
import io.ngrid.spi.replication.ReplicationView;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Wraps a replication core to exercise it more than a node does, with extra deadlines, configuration entries and small
 * limits.
 */
final class VariedReplication implements Replication {
    private static final long MILLI = 1_000_000L;
    private static final int SMALL_BATCH = 4 << 10;
    private static final int STEPS_PER_CONFIGURATION = 30;

    private final Replication core;
    private final Set<Variation> variations;
    private final SplittableRandom random;
    private final InvariantMonitor monitor;
    private boolean isLeader;
    private boolean transferring;
    private boolean refusesWrites;
    private long lastTime;
    private long lastNanos;
    private final long maxDeadlineNanos;
    private long deadline = Long.MAX_VALUE;

    private VariedReplication(
            Replication core,
            ReplicationOptions options,
            Set<Variation> variations,
            SplittableRandom random,
            InvariantMonitor monitor,
            long nowNanos) {
        this.core = core;
        this.variations = variations;
        this.random = random;
        this.monitor = monitor;
        this.lastTime = options.lastTime();
        this.lastNanos = nowNanos;
        this.maxDeadlineNanos =
                // short deadlines give an isolated leader a long uncommitted tail
                random.nextBoolean() ? 3_000 * MILLI : 20 * MILLI;
    }

    static ReplicationFactory factory(
            ReplicationFactory delegate, Set<Variation> variations, SplittableRandom random, InvariantMonitor monitor) {
        return new ReplicationFactory() {
            @Override
            public Replication create(ReplicationOptions options, LogReader log, long nowNanos) {
                ReplicationOptions varied =
                        variations.contains(Variation.SMALL_BOUNDS) ? withSmallLimits(options) : options;
                return new VariedReplication(
                        delegate.create(varied, log, nowNanos), options, variations, random.split(), monitor, nowNanos);
            }

            @Override
            public Formation createFormation(FormationOptions options, RandomGenerator ids, long nowNanos) {
                return delegate.createFormation(options, ids, nowNanos);
            }
        };
    }

    static boolean isNeeded(Set<Variation> variations) {
        return variations.contains(Variation.SMALL_BOUNDS)
                || variations.contains(Variation.DEADLINES)
                || variations.contains(Variation.CONFIGURATIONS);
    }

    private static ReplicationOptions withSmallLimits(ReplicationOptions options) {
        return new ReplicationOptions(
                options.self(),
                options.configuration(),
                options.configurations(),
                options.appliedIndex(),
                options.lastTime(),
                options.flushedIndex(),
                SMALL_BATCH,
                2 * SMALL_BATCH,
                2 * SMALL_BATCH,
                options.maxLagBytes(),
                options.lagTimeoutNanos(),
                options.retryNanos());
    }

    @Override
    public List<ReplicationEffect> handle(ReplicationEvent event, long nowNanos) {
        List<ReplicationEffect> effects = new ArrayList<>();
        step(event, effects, nowNanos);
        if (event instanceof ReplicationEvent.Lead || event instanceof ReplicationEvent.Follow) {
            isLeader = event instanceof ReplicationEvent.Lead;
            transferring = false;
            refusesWrites = false;
        } else if (event instanceof ReplicationEvent.PrepareTransfer transfer) {
            transferring = transfer.voter() != null; // nothing is appended during a transfer [E6]
        }
        if (event instanceof ReplicationEvent.DeadlineSet set) {
            deadline = set.logTime();
        }
        if (event instanceof ReplicationEvent.WritesRefused writes) {
            refusesWrites = writes.refused();
        }
        ReplicationEvent extraEvent = changesLog(effects) ? null : extraEvent(event);
        if (extraEvent != null) {
            step(extraEvent, effects, nowNanos);
        }
        if (isLeader && !transferring && !refusesWrites && lastTime < deadline && deadline < Long.MAX_VALUE) {
            long due = lastNanos + deadline - lastTime;
            long next = core.nextTickNanos();
            monitor.require(next <= due, "[R6]", () -> "a tick is due at " + due + ", the next step is at " + next);
        }
        return effects;
    }

    /**
     * The core expects the log to reflect its last effects, so no event is injected until a change has been applied.
     */
    private static boolean changesLog(List<ReplicationEffect> effects) {
        return effects.stream()
                .anyMatch(effect ->
                        effect instanceof ReplicationEffect.Append || effect instanceof ReplicationEffect.Truncate);
    }

    private @Nullable ReplicationEvent extraEvent(ReplicationEvent event) {
        if (isLeader
                && !transferring
                && event instanceof ReplicationEvent.Flushed
                && variations.contains(Variation.CONFIGURATIONS)
                && random.nextInt(STEPS_PER_CONFIGURATION) == 0) {
            return reconfiguration();
        }
        if (variations.contains(Variation.DEADLINES)
                && !variations.contains(Variation.CONSUMERS) // with consumers, the state sets its own deadlines
                && (deadline == Long.MAX_VALUE || lastTime >= deadline)) {
            deadline = lastTime + random.nextLong(MILLI, maxDeadlineNanos);
            return new ReplicationEvent.DeadlineSet(deadline);
        }
        return null;
    }

    private void step(ReplicationEvent event, List<ReplicationEffect> effects, long nowNanos) {
        for (ReplicationEffect effect : core.handle(event, nowNanos)) {
            effects.add(effect);
            if (effect instanceof ReplicationEffect.Append append) {
                append.entries().forEach(entry -> appended(entry, event instanceof ReplicationEvent.Requested));
                lastNanos = nowNanos;
            }
        }
    }

    /** A tick must reach the deadline, and may be appended only if no earlier entry has reached it. */
    private void appended(LogEntry entry, boolean received) {
        long before = lastTime;
        lastTime = entry.time();
        if (entry.kind() == EntryKind.TICK && !received && isLeader) {
            monitor.require(
                    before < deadline && entry.time() >= deadline,
                    "[R6]",
                    () -> "a tick of " + entry.time() + " after " + before + " for the deadline " + deadline);
        }
    }

    /** Proposes the current configuration again, with W written either as "majority" or as an equivalent number. */
    private ReplicationEvent reconfiguration() {
        Configuration present = core.view().configuration();
        Quorums quorums = present.quorums();
        int[] equivalent = IntStream.rangeClosed(0, quorums.voters())
                .filter(w -> Quorums.of(quorums.voters(), w).equals(quorums))
                .toArray();
        Configuration next = new Configuration(
                present.cluster(),
                new VoterSet(present.voters(), equivalent[random.nextInt(equivalent.length)]),
                present.former(),
                present.removed(),
                present.level());
        return new ReplicationEvent.Proposed(
                List.of(new ReplicationEvent.Proposal(EntryKind.CONFIGURATION, next.encode())));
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
    public long nextTickNanos() {
        return core.nextTickNanos();
    }

    @Override
    public long room() {
        return core.room();
    }

    @Override
    public long logTime(long nowNanos) {
        return core.logTime(nowNanos);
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

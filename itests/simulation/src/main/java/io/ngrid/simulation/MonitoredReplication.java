package io.ngrid.simulation;

import io.ngrid.spi.Configuration;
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
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.random.RandomGenerator;

/** Reports the decisions of a replication core to the monitor. */
final class MonitoredReplication implements Replication {
    private final Replication core;
    private final Member self;
    private final InvariantMonitor monitor;
    private final Map<Long, Long> committedBeforeRead = new HashMap<>();

    private MonitoredReplication(Replication core, Member self, InvariantMonitor monitor) {
        this.core = core;
        this.self = self;
        this.monitor = monitor;
    }

    static ReplicationFactory factory(ReplicationFactory delegate, InvariantMonitor monitor) {
        return new ReplicationFactory() {
            @Override
            public Replication create(ReplicationOptions options, LogReader log, long nowNanos) {
                return new MonitoredReplication(delegate.create(options, log, nowNanos), options.self(), monitor);
            }

            @Override
            public Formation createFormation(FormationOptions options, RandomGenerator random, long nowNanos) {
                return delegate.createFormation(options, random, nowNanos);
            }
        };
    }

    @Override
    public List<ReplicationEffect> handle(ReplicationEvent event, long nowNanos) {
        if (event instanceof ReplicationEvent.ReadRequested read) {
            committedBeforeRead.put(read.read(), monitor.logs.committedIndex());
        } else if (event instanceof ReplicationEvent.Lead) {
            committedBeforeRead.clear();
        }
        ShadowLog copy = monitor.running(self);
        if (copy != null) {
            trackRole(copy, event);
        }
        List<ReplicationEffect> effects = core.handle(event, nowNanos);
        if (copy != null) {
            effects.forEach(effect -> checkEffect(copy, effect));
            checkActiveConfiguration(copy);
        }
        return effects;
    }

    /**
     * Tracks the role as the core sees it. A leader may respond to sufficiently replicated writes until it is notified
     * that it has stepped down.
     */
    private static void trackRole(ShadowLog copy, ReplicationEvent event) {
        if (event instanceof ReplicationEvent.Lead lead) {
            copy.epoch = lead.epoch();
            copy.leaderEpoch = lead.epoch();
        } else if (event instanceof ReplicationEvent.Follow follow) {
            copy.epoch = follow.epoch();
            copy.leaderEpoch = 0;
        }
    }

    private void checkEffect(ShadowLog copy, ReplicationEffect effect) {
        if (effect instanceof ReplicationEffect.Append append) {
            monitor.logs.appended(copy, append.ticket(), append.entries());
        } else if (effect instanceof ReplicationEffect.Truncate truncate) {
            monitor.logs.truncated(copy, truncate.ticket(), truncate.fromIndex());
        } else if (effect instanceof ReplicationEffect.Committed committed) {
            monitor.logs.committed(copy, committed.index(), checkedConfiguration());
        } else if (effect instanceof ReplicationEffect.Answerable answerable) {
            monitor.logs.answerable(copy, answerable.index(), checkedConfiguration());
        } else if (effect instanceof ReplicationEffect.ReadConfirmed read) {
            Long before = committedBeforeRead.remove(read.read());
            monitor.require(
                    before != null && read.index() >= Math.min(before, monitor.logs.lostFrom() - 1),
                    "[L1]",
                    () -> self + " answers a read at index " + read.index() + ", but " + before
                            + " was committed when it arrived");
        } else if (effect instanceof ReplicationEffect.Configured) {
            checkedConfiguration();
        }
    }

    /**
     * The last configuration in the log must be in effect. The monitor knows only the last committed one, so this
     * checks fully committed logs [E7].
     */
    private void checkActiveConfiguration(ShadowLog copy) {
        if (copy.commitIndex >= copy.staged.end() && !monitor.logs.isStranded(self.node())) {
            Configuration active = core.view().configuration();
            monitor.require(
                    active.equals(monitor.states.at(copy.commitIndex).configuration()),
                    "[E7]",
                    () -> self + " uses " + active + ", which is not the last one in its log");
        }
    }

    /** Election quorums must intersect each other and every commit quorum. */
    private Configuration checkedConfiguration() {
        Configuration configuration = core.view().configuration();
        for (VoterSet voters : configuration.voterSets()) {
            Quorums quorums = voters.quorums();
            monitor.require(
                    quorums.election() + quorums.commit() > quorums.voters()
                            && 2 * quorums.election() > quorums.voters()
                            && quorums.commit() <= quorums.replication(),
                    "[E7]",
                    () -> "the quorums " + quorums + " do not intersect");
        }
        return configuration;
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
        return monitor.hidesReplicas ? 0 : core.sentIndexOf(follower);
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

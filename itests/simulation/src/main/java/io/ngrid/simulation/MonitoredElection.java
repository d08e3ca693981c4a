package io.ngrid.simulation;

import io.ngrid.spi.Configuration;
import io.ngrid.spi.Member;
import io.ngrid.spi.election.Election;
import io.ngrid.spi.election.ElectionEffect;
import io.ngrid.spi.election.ElectionEvent;
import io.ngrid.spi.election.ElectionFactory;
import io.ngrid.spi.election.ElectionOptions;
import io.ngrid.spi.election.ElectionView;
import java.util.List;

/** Reports the decisions of an election core to the monitor. */
final class MonitoredElection implements Election {
    private final Election core;
    private final Member self;
    private final InvariantMonitor monitor;
    private final Trace trace;
    private Configuration configuration;

    private MonitoredElection(Election core, ElectionOptions options, InvariantMonitor monitor, Trace trace) {
        this.core = core;
        this.self = options.self();
        this.configuration = options.configuration();
        this.monitor = monitor;
        this.trace = trace;
    }

    static ElectionFactory factory(ElectionFactory delegate, InvariantMonitor monitor, Trace trace) {
        return (options, random, now) ->
                new MonitoredElection(delegate.create(options, random, now), options, monitor, trace);
    }

    @Override
    public List<ElectionEffect> handle(ElectionEvent event, long nowNanos) {
        if (event instanceof ElectionEvent.Degraded) {
            monitor.degraded(self);
        } else if (event instanceof ElectionEvent.Configured configured) {
            configuration = configured.configuration();
        }
        List<ElectionEffect> effects = core.handle(event, nowNanos);
        ShadowLog copy = monitor.running(self);
        for (ElectionEffect effect : effects) {
            if (effect instanceof ElectionEffect.Lead lead) {
                trace.note(self.node() + " leads epoch " + lead.epoch());
                monitor.votes.elected(self, lead.epoch(), configuration);
                if (copy != null) {
                    monitor.logs.becameLeader(copy, lead.epoch());
                }
            } else if (effect instanceof ElectionEffect.Follow follow) {
                trace.note(self.node() + " follows " + follow.leader() + " in epoch " + follow.epoch());
            } else if (effect instanceof ElectionEffect.StopAdmitting stop) {
                trace.note(self.node() + " transfers leadership to " + stop.to());
                monitor.transferStarted(self.node(), stop.to());
            }
        }
        return effects;
    }

    @Override
    public long nextTickNanos() {
        return core.nextTickNanos();
    }

    @Override
    public long nextRound() {
        return core.nextRound();
    }

    @Override
    public ElectionView view() {
        return core.view();
    }
}

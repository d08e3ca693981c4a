package io.ngrid.node.loop.group;

import io.ngrid.api.NodeId;
import io.ngrid.node.loop.apply.Applier;
import io.ngrid.node.settings.NodeSettings;
import io.ngrid.spi.Configuration;
import io.ngrid.spi.EntryKind;
import io.ngrid.spi.LogEntry;
import io.ngrid.spi.Member;
import io.ngrid.spi.election.ElectionEvent;
import io.ngrid.spi.replication.Replication;
import io.ngrid.spi.replication.ReplicationEffect;
import io.ngrid.spi.replication.ReplicationEvent;
import io.ngrid.spi.replication.ReplicationView;
import io.ngrid.spi.storage.ChangeLog;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Feeds events to the replication core and executes its effects in order. The log is flushed on its own lane, and the
 * core holds back acknowledgements until then [R1]. Event loop only.
 */
final class ReplicationDriver {
    final Replication core;
    private final GroupContext context;
    private final GroupState state;

    private final Consumer<ElectionEvent> election;
    private final FollowerResponder responder;
    private final ChangeLog log;

    private List<Member> removed;

    private long reportedDeadline = Long.MAX_VALUE;

    ReplicationDriver(Replication core, GroupContext context, GroupState state, Consumer<ElectionEvent> election) {

        this.core = core;
        this.context = context;
        this.state = state;

        this.election = election;
        this.responder = new FollowerResponder(context.host());
        this.log = context.store().log();
        this.removed = configuration().finallyRemoved();
    }

    /** The latest configuration in the log, committed or not. */
    Configuration configuration() {
        return core.configuration();
    }

    boolean isRemoved(Member member) {
        return removed.contains(member);
    }

    /** The progress of the followers; empty unless this node leads. */
    List<ReplicationView.Progress> progress() {
        return state.role == null ? List.of() : core.view().progress();
    }

    /** The voters that lag so much that writes wait for them [R7]. */
    List<NodeId> laggingVoters() {
        List<NodeId> lagging = new ArrayList<>();
        if (state.role != null && log.stagedBytes() >= NodeSettings.maxUnflushedBytes(context.config())) {
            lagging.add(context.self().node());
        }
        progress().stream()
                .filter(ReplicationView.Progress::awaited)
                .map(ReplicationView.Progress::node)
                .forEach(lagging::add);
        return lagging;
    }

    long nextTickNanos() {
        return state.degraded ? Long.MAX_VALUE : core.nextTickNanos();
    }

    void tick() {
        if (nextTickNanos() != Long.MAX_VALUE && nextTickNanos() - state.now <= 0) {
            handle(new ReplicationEvent.Tick());
        }
    }

    void flushed(long ticket) {
        if (state.degraded) { // a degraded node acknowledges nothing, whichever file failed [D1]
            return;
        }
        state.now = context.lanes().nanoTime();
        context.fsyncs().flushed(ticket, state.now);
        context.host().flushed(log.flushStats(), state.now);
        if (state.role != null) {
            context.rollbacks().acknowledged(log.flushedIndex());
        }
        handle(new ReplicationEvent.Flushed(ticket));
    }

    /** Reports the earliest deadline in the applied state, so that a leader can append an entry when it is due. */
    void reportDeadline(long deadline) {
        if (deadline != reportedDeadline) {
            reportedDeadline = deadline;
            handle(new ReplicationEvent.DeadlineSet(deadline));
        }
    }

    void completeLocalCalls(List<Applier.AppliedCommand> commands) {
        if (respondsAsFollower()) {
            responder.applied(commands);
        }
    }

    /** A state that may be wrong must not produce results [R6]. */
    private boolean respondsAsFollower() {
        return state.role == null
                && !state.degraded
                && context.agreement().division().isEmpty();
    }

    void handle(ReplicationEvent event) {
        context.votes().whenDurable(() -> handleNow(event));
    }

    private void handleNow(ReplicationEvent event) {
        if (state.degraded) { // the failure may have left the core ahead of its log
            return;
        }
        for (ReplicationEffect effect : core.handle(event, state.now)) {
            if (effect instanceof ReplicationEffect.Truncate truncate) {
                Optional<String> veto = context.rollbacks().truncationVeto(truncate.fromIndex());
                if (veto.isPresent()) {
                    context.host().truncationVetoed(veto.get());
                    return;
                }
                log.truncate(truncate.ticket(), truncate.fromIndex());
                context.lanes().writer().wake();
            } else {
                execute(effect);
            }
        }
    }

    private void execute(ReplicationEffect effect) {
        switch (effect) {
            case ReplicationEffect.Append append -> append(append.ticket(), append.entries());
            case ReplicationEffect.Send send -> {
                context.rollbacks().acknowledged(send.message());
                context.host().send(send.to(), send.message());
            }
            case ReplicationEffect.Committed committed -> {
                state.commitIndex = committed.index();
                context.applier().committed(state.commitIndex);
            }
            case ReplicationEffect.Answerable answerable -> {
                if (state.role != null) {
                    state.role.requests.answerable(answerable.index());
                } else if (respondsAsFollower()) {
                    responder.answerable(answerable.index());
                }
            }
            case ReplicationEffect.ReadConfirmed read
            when state.role != null -> state.role.requests.readConfirmed(read.read(), read.index());
            case ReplicationEffect.Releasable releasable -> state.releaseIndex = releasable.index();
            case ReplicationEffect.SnapshotNeeded needed
            when state.role != null -> state.role.snapshots.needed(needed.to(), log.firstIndex(), state.now);
            case ReplicationEffect.SnapshotDone done when state.role != null -> state.role.snapshots.done(done.to());
            case ReplicationEffect.CaughtUp caughtUp -> election.accept(new ElectionEvent.CaughtUp(caughtUp.voter()));
            case ReplicationEffect.FetchEnded ended ->
                election.accept(new ElectionEvent.FetchEnded(ended.number(), ended.appended()));
            case ReplicationEffect.Configured configured -> {
                removed = configured.configuration().finallyRemoved();
                context.host().configured(configured.configuration());
                context.memory().configured(configured.configuration().allVoters());
                context.agreement().configured(configured.configuration(), state.now);
                election.accept(new ElectionEvent.Configured(configured.configuration()));
            }
            case ReplicationEffect.ReadConfirmed _,
                    ReplicationEffect.SnapshotNeeded _,
                    ReplicationEffect.SnapshotDone _ -> {} // it has stepped down
            case ReplicationEffect.Truncate _ ->
                throw new IllegalStateException("a truncation must be checked for a veto");
        }
    }

    private void append(long ticket, List<LogEntry> entries) {
        long bytes = 0;
        for (LogEntry entry : entries) {
            bytes += entry.payload().length;
            if (entry.kind() == EntryKind.CONFIGURATION) {
                context.host().configuring(Configuration.decode(entry.payload()));
            }
        }
        log.append(ticket, entries);
        context.fsyncs().staged(ticket, log.last().index(), bytes, state.now);
        context.lanes().writer().wake();
    }
}

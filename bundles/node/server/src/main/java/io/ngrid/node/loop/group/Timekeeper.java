package io.ngrid.node.loop.group;

import io.ngrid.api.NodeId;
import io.ngrid.node.state.GridState;
import io.ngrid.spi.EpochStart;
import io.ngrid.spi.LogEntry;
import io.ngrid.spi.Member;
import io.ngrid.spi.ReplayLevels;
import io.ngrid.spi.message.ClockReport;
import io.ngrid.spi.message.ElectionResponse;
import io.ngrid.spi.replication.Replication;
import io.ngrid.spi.replication.ReplicationEvent;
import io.ngrid.spi.storage.ChangeLog;
import io.ngrid.spi.storage.SavedClock;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Keeps log time running across elections and restarts: exchanges clock reports and saves the clock, [T1] to [T4]. Event loop only. */
public final class Timekeeper {
    private static final Logger LOG = LoggerFactory.getLogger(Timekeeper.class);
    private static final long INTERVAL_NANOS = 1_000_000_000L;
    private static final ClockReport NO_REPORT = new ClockReport(0, 0, 0, 0, 0, false);

    public record Options(InstantSource wallClock, Duration downtimeMax) {}

    private record Received(ClockReport report, long atNanos) {}

    private final GroupContext context;
    private final GroupState state;
    private final Replication replication;

    private final ChangeLog log;
    private final Options options;
    private final NodeClock clock;
    private final ClockWriter writer;

    private final boolean wasIdle;
    private final Set<Member> peers = new LinkedHashSet<>();
    private final Map<Member, Received> reports = new HashMap<>();

    /** For each voter, the last epoch in which it voted for this node. */
    private final Map<Member, Long> votes = new HashMap<>();

    /** Valid while this node leads. */
    private long timeline;

    private long dueNanos;

    Timekeeper(GroupContext context, GroupState state, Replication replication, Options options) {

        this.context = context;
        this.state = state;
        this.replication = replication;

        this.log = context.store().log();
        this.options = options;
        SavedClock saved = context.store().savedClock();
        clock = new NodeClock(saved, log.last(), state.now);
        writer = new ClockWriter(context.store(), context.lanes().checkpoint(), saved);
        wasIdle = saved.idle();
        dueNanos = state.now;
    }

    /** The current log time, without downtime that no leader has bridged yet. */
    long logTime(long now) {
        if (state.role != null && state.role.requests.isReady()) {
            return replication.logTime(now); // the leader's log defines the time that the clock follows
        }
        return Math.max(replication.logTime(now), clock.measured(log.last(), now));
    }

    /** The limit that applies if this node is elected now. */
    Duration downtimeMax() {
        return hasLevel(ReplayLevels.DOWNTIME) ? options.downtimeMax : Duration.ZERO;
    }

    void connected(Member peer, long now) {
        peers.add(peer);
        dueNanos = now;
    }

    void disconnected(Member peer) {
        peers.remove(peer);
    }

    void received(Member from, ClockReport report, long now) {
        if (from.node().equals(state.leader) && report.syncedEpoch() == state.epoch) {
            clock.sync(report.syncedEpoch(), report.timeline(), report.measured(), now);
            reports.clear();
            dueNanos = now;
        } else if (state.role == null) {
            reports.put(from, new Received(report, now));
        }
    }

    void received(Member from, ElectionResponse response) {
        if (response.granted() && !response.preVote()) {
            votes.merge(from, response.requestEpoch(), Math::max);
        }
    }

    void sendReport(NodeId to, long now) {
        if (hasLevel(ReplayLevels.DOWNTIME)) {
            context.host().send(to, report(now));
        }
    }

    /** Needs no timer: heartbeats wake the event loop. */
    void tick(long now) {
        if (dueNanos - now > 0) {
            return;
        }
        if (state.role != null) {
            if (!state.role.requests.isReady()) {
                return; // its decision about the downtime is not committed yet
            }
            clock.sync(state.epoch, timeline, replication.logTime(now), now);
            peers.forEach(peer -> sendReport(peer.node(), now));
        }
        if (isEpochDurable()) {
            dueNanos = now + INTERVAL_NANOS;
            if (hasLevel(ReplayLevels.DELIVERIES)) {
                writer.update(toSave(!mayHaveDeadline(), now));
            }
        } else if (state.role != null) {
            dueNanos = now + context.config().heartbeat().toNanos();
        }
    }

    /** Called after the lanes have stopped. */
    void close(long now) {
        if (isEpochDurable() && hasLevel(ReplayLevels.DELIVERIES)) {
            writer.close(toSave(false, now));
        }
    }

    /** Whether the log must keep the first entry of the last epoch, because the saved clock lacks its timeline [T4]. */
    boolean needsEpochStart() {
        return hasLevel(ReplayLevels.DOWNTIME) && writer.isBehind(log.last().epoch());
    }

    /** Decides the log time of the first entry after this node was elected. */
    ReplicationEvent.Lead lead(long epoch, boolean planned, long now) {
        dueNanos = now;
        if (!hasLevel(ReplayLevels.DOWNTIME)) {
            timeline = epoch;
            return new ReplicationEvent.Lead(epoch, logTime(now), null);
        }
        List<ClockReport> quorum = new ArrayList<>(List.of(report(now)));
        List<ClockReport> all = new ArrayList<>(quorum);
        for (Member voter : replication.configuration().allVoters()) {
            Received received = reports.get(voter);
            ClockReport report = received == null ? NO_REPORT : received.report.after(now - received.atNanos);
            all.add(report);
            if (votes.getOrDefault(voter, 0L) == epoch) {
                quorum.add(report);
            }
        }
        reports.clear();
        votes.clear();
        long previous = lastTimeline(all);
        Downtime downtime = Downtime.decide(quorum, all, previous, options.downtimeMax.toNanos());
        logDecision(downtime);
        timeline = downtime.pauses() ? epoch : previous;
        EpochStart start = new EpochStart(
                timeline,
                downtime.bridged(),
                planned && downtime.bridged() == 0 && hasLevel(ReplayLevels.PLANNED_TRANSFERS));
        return new ReplicationEvent.Lead(epoch, downtime.measured() + downtime.bridged(), start);
    }

    /** The timeline of the last entry. If it is unknown, it is taken to begin with that entry's epoch, which is safe. */
    private long lastTimeline(List<ClockReport> known) {
        long epoch = log.last().epoch();
        for (ClockReport report : known) {
            if (report.syncedEpoch() == epoch) {
                return report.timeline();
            }
        }
        EpochStart start = lastEpochStart();
        return start == null ? epoch : start.timeline();
    }

    private @Nullable EpochStart lastEpochStart() {
        long low = log.firstIndex();
        long high = log.last().index();
        while (low < high) {
            long middle = (low + high) >>> 1;
            if (log.epochAt(middle) < log.last().epoch()) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        List<LogEntry> first = low > high ? List.of() : log.entriesUnlessDamaged(low, 1);
        return first.isEmpty() ? null : EpochStart.of(first.getFirst());
    }

    private void logDecision(Downtime downtime) {
        NodeId node = context.self().node();
        long seconds = Duration.ofNanos(downtime.gap()).toSeconds();
        switch (downtime.verdict()) {
            case MEASURED -> {}
            case BRIDGED -> LOG.info("event=downtime_counted node={} seconds={}", node, seconds);
            case CLOCKS_DISAGREE ->
                LOG.warn(
                        "event=clocks_disagree node={} seconds={}: only this much downtime is counted, so delays and TTLs"
                                + " may end late; check the wall clocks of all nodes",
                        node,
                        seconds);
            case TOO_LONG ->
                LOG.warn(
                        "event=downtime_not_counted node={} seconds={}: the gap exceeds downtime.max = {}s, so delays and"
                                + " TTLs continue with the time they had left{}; check the wall clocks, or raise downtime.max",
                        node,
                        seconds,
                        options.downtimeMax.toSeconds(),
                        wasIdle ? " (the gap may include idle uptime during which none was pending)" : "");
            case NO_ESTIMATE -> {
                if (downtime.gap() > Downtime.TOLERANCE_NANOS) {
                    LOG.warn(
                            "event=downtime_not_counted node={} seconds={}: a voter has no valid saved clock, so delays and"
                                    + " TTLs continue with the time they had left",
                            node,
                            seconds);
                }
            }
        }
    }

    /** After a restart, entries are applied only once there is a leader; until then their deadlines are unknown. */
    private boolean mayHaveDeadline() {
        GridState applied = context.applier().state();
        return applied.nextDeadline() != Long.MAX_VALUE
                || (state.leader == null && applied.appliedIndex() < log.last().index());
    }

    /** A saved time is valid only with an entry of its epoch, so it must not reach the disk first. */
    private boolean isEpochDurable() {
        return log.epochAt(Math.min(log.flushedIndex(), log.last().index()))
                == log.last().epoch();
    }

    private boolean hasLevel(int level) {
        return replication.configuration().level() >= level;
    }

    private ClockReport report(long now) {
        return clock.report(log.last().epoch(), logTime(now), now, wallMillis(now));
    }

    private SavedClock toSave(boolean idle, long now) {
        return clock.toSave(log.last().epoch(), logTime(now), idle, now, wallMillis(now));
    }

    /** The wall clock at a monotonic instant, which may lie before a slow step of the current turn. */
    private long wallMillis(long now) {
        return options.wallClock.millis() - (context.lanes().nanoTime() - now) / 1_000_000;
    }
}

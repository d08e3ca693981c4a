package io.ngrid.simulation;

import io.ngrid.api.NodeId;
import io.ngrid.spi.Configuration;
import io.ngrid.spi.EpochStart;
import io.ngrid.spi.LogEntry;
import io.ngrid.spi.LogPosition;
import io.ngrid.spi.Member;
import io.ngrid.spi.storage.SavedClock;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.LongSupplier;

/**
 * Compares log time with true time from each entry to the next [T3]. Log time must not run ahead while the election quorum has a correct
 * wall clock, and must not fall behind while all wall clocks are correct.
 */
final class LogTimeMonitor {
    private static final long TOLERANCE = 3 * SimulatedCluster.SECOND;

    private record Stamp(long logTime, long trueTime) {}

    private record Election(List<Member> voters, Configuration configuration) {}

    private final InvariantMonitor monitor;
    private final Map<LogPosition, Stamp> stamps = new HashMap<>();
    private final Map<Long, Election> elections = new HashMap<>();
    private final Map<Long, Long> timelines = new HashMap<>();
    private final Map<Member, SavedClock> saved = new HashMap<>();
    private final Set<NodeId> wrongClocks = new HashSet<>();
    private LongSupplier trueTime = () -> 0;
    private long tolerance = TOLERANCE;
    private long toleratedLoss;
    private boolean mayPause;

    LogTimeMonitor(InvariantMonitor monitor) {
        this.monitor = monitor;
    }

    void measureBy(LongSupplier nanos) {
        trueTime = nanos;
    }

    /** Widens the tolerance by the error that clock drift or delayed messages may cause. */
    void tolerate(long nanos) {
        tolerance += nanos;
    }

    /** Lets an election lose this much more time. The limit for a gain stays the same. */
    void tolerateLoss(long nanos) {
        toleratedLoss += nanos;
    }

    /** Downtime may go uncounted in this run: {@code downtime.max} is low, or reports are lost. */
    void allowPauses() {
        mayPause = true;
    }

    void wallClockJumped(NodeId node) {
        wrongClocks.add(node);
    }

    void saved(Member member, SavedClock clock) {
        saved.put(member, clock);
    }

    void elected(long epoch, List<Member> voters, Configuration configuration) {
        elections.put(epoch, new Election(voters, configuration));
    }

    void appended(LogEntry entry, long previousEpoch) {
        Stamp stamp = new Stamp(entry.time(), trueTime.getAsLong());
        if (stamps.putIfAbsent(entry.position(), stamp) != null) {
            return; // a follower's copy
        }
        EpochStart start = EpochStart.of(entry);
        if (start != null) {
            timelines.put(entry.epoch(), start.timeline());
        }
        Stamp previous = stamps.get(new LogPosition(previousEpoch, entry.index() - 1));
        Election election = elections.get(entry.epoch());
        // The entries of a recorded cluster were written before this run, at an unknown true time.
        boolean followsRecording = previousEpoch > 1 && !elections.containsKey(previousEpoch);
        if (previous == null || election == null || followsRecording) {
            return;
        }
        long ahead = (stamp.logTime - previous.logTime) - (stamp.trueTime - previous.trueTime);
        // Any subset of the votes that is a quorum may have arrived first.
        boolean mayBeEarly = start != null
                && election.configuration.canElect(
                        voter -> election.voters.contains(voter) && wrongClocks.contains(voter.node()));
        monitor.require(
                ahead <= tolerance || mayBeEarly,
                "[T3]",
                () -> entry + " gains " + ahead / 1_000_000 + " ms on true time");
        if (start != null && !mayPause && wrongClocks.isEmpty() && haveSavedClocks(election, previousEpoch)) {
            monitor.require(
                    -ahead <= tolerance + toleratedLoss,
                    "[T3]",
                    () -> entry + " loses " + -ahead / 1_000_000 + " ms of true time");
        }
    }

    private boolean haveSavedClocks(Election election, long lastEpoch) {
        long timeline = timelines.getOrDefault(lastEpoch, lastEpoch);
        return election.voters.stream()
                .mapToLong(voter -> saved.getOrDefault(voter, SavedClock.NONE).syncedEpoch())
                .allMatch(epoch -> epoch >= timeline && epoch <= lastEpoch);
    }
}

package io.ngrid.simulation;

import io.ngrid.api.NodeId;
import io.ngrid.spi.Configuration;
import io.ngrid.spi.EntryKind;
import io.ngrid.spi.LogEntry;
import io.ngrid.spi.LogPosition;
import io.ngrid.spi.LogReader;
import io.ngrid.spi.Member;
import io.ngrid.spi.Quorums;
import io.ngrid.spi.VoterSet;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Checks the logs of all storages against each other: log matching, agreement of committed prefixes, leader
 * completeness, and a quorum of durable copies for every commit and every response.
 */
final class LogMonitor {
    /** Receives entries in commit order. */
    interface CommitListener {
        void committed(LogEntry entry);

        /** Power cuts have lost the entries from this index on. Different entries will replace them. */
        void lost(long fromIndex);
    }

    private static final int SCAN_BYTES = 1 << 20;

    private final InvariantMonitor monitor;
    private final CommitListener listener;
    private final Map<LogPosition, Long> digests = new HashMap<>();
    private final Map<LogPosition, LogEntry> entries = new HashMap<>();
    private final Map<Member, ShadowLog> copies = new HashMap<>();
    private final Map<Member, LogPosition> acknowledged = new HashMap<>();
    private final Map<Long, Member> leaders = new TreeMap<>();
    private final DigestChain committed = new DigestChain();
    final LossTracker losses = new LossTracker();

    /** The committed log as it was before each loss to a power cut. */
    private final List<DigestChain> abandoned = new ArrayList<>();

    /**
     * Leaders that lacked entries lost to power cuts: the leader's epoch, and the index up to which its log was
     * complete.
     */
    private final List<LogPosition> incomplete = new ArrayList<>();

    private long lostFrom = Long.MAX_VALUE;
    private @Nullable Configuration latest;
    private long latestEpoch;
    private final Set<Configuration> configurations = new HashSet<>();
    private int installs;

    /** The epoch in which each entry was committed, in index order. */
    private final List<Long> committedIn = new ArrayList<>();

    LogMonitor(InvariantMonitor monitor, CommitListener listener) {
        this.monitor = monitor;
        this.listener = listener;
    }

    /** Checks a log that a node has just recovered, and starts tracking it. */
    ShadowLog opened(Member member, LogReader log) {
        DigestChain recovered = new DigestChain();
        long before = log.firstIndex() - 1;
        ShadowLog old = copies.get(member);
        DigestChain compacted =
                old != null && old.installing != before && conflicts(old.durable, before) ? old.durable : committed;
        monitor.require(
                before <= compacted.end(),
                "[C1]",
                () -> member + " has compacted its log to " + before + ", only " + committed.end() + " is committed");
        recovered.append(compacted, Math.min(before, compacted.end()));
        for (long index = before + 1; index <= log.last().index(); ) {
            List<LogEntry> batch = log.entries(index, SCAN_BYTES);
            for (LogEntry entry : batch) {
                recovered.append(entry);
                checkLogMatching(member, recovered, entry);
            }
            index += batch.size();
        }
        if (old != null) {
            long certain = old.guaranteedIndex();
            boolean restarted = before == old.installing && recovered.matches(committed, before);
            monitor.require(
                    restarted || recovered.matches(old.durable, certain) || losses.explain(old, certain, recovered),
                    "[R1]",
                    () -> member + " had its log on disk up to " + certain + " of epoch " + old.durable.epoch(certain)
                            + ", but it now ends at " + log.last());
        }
        losses.opened(member.node());
        ShadowLog copy = new ShadowLog(member, recovered);
        copy.checkpointIndex = old == null ? 0 : Math.max(old.checkpointIndex, old.installing);
        copies.put(member, copy);
        return copy;
    }

    /**
     * Records the rollback of a node's disk. Its earlier acknowledgements still count, because they were true at the
     * time.
     */
    void rolledBack(NodeId node) {
        copiesOf(node).forEach(losses::keep);
        copies.keySet().removeIf(member -> member.node().equals(node));
    }

    /** Log matching: logs that contain the same position are identical up to it. */
    private void checkLogMatching(Member member, DigestChain log, LogEntry entry) {
        LogPosition position = entry.position();
        long digest = log.digest(position.index());
        Long before = digests.putIfAbsent(position, digest);
        monitor.require(
                // until the divergence shows in its state [R6]
                before == null || before == digest || isStranded(member.node()),
                "[R3]",
                () -> "the log of " + member + " and another log both contain " + position
                        + " but differ at or before it");
        entries.putIfAbsent(position, entry);
        monitor.levels.inLog(member, entry);
    }

    void appended(ShadowLog copy, long ticket, List<LogEntry> added) {
        long end = copy.staged.end();
        LogEntry first = added.get(0);
        if (copy.append(ticket, added)) {
            monitor.require(
                    first.index() == end + 1 && first.epoch() >= copy.staged.epoch(end),
                    "[R3]",
                    () -> copy.member + " appends " + first.position() + " after " + end);
            for (LogEntry entry : added) {
                monitor.time.appended(entry, copy.staged.epoch(entry.index() - 1));
                checkLogMatching(copy.member, copy.staged, entry);
                if (copy.leaderEpoch > 0 && entry.kind() == EntryKind.CONFIGURATION) {
                    checkConfigurationChange(copy, entry);
                }
            }
        }
    }

    private @Nullable LogEntry lastConfiguration(ShadowLog copy, long upTo) {
        for (long index = upTo; index > 0; index--) {
            LogEntry earlier = entries.get(new LogPosition(copy.staged.epoch(index), index));
            if (earlier != null && earlier.kind() == EntryKind.CONFIGURATION) {
                return earlier;
            }
        }
        return null;
    }

    /**
     * Whether the available members can elect a leader, under the configuration in the most up-to-date of their logs.
     */
    boolean canElect(Predicate<Member> isAvailable) {
        LogEntry latest = copies.values().stream()
                .filter(copy -> isAvailable.test(copy.member))
                .max(Comparator.<ShadowLog>comparingLong(copy -> copy.staged.epoch(copy.staged.end()))
                        .thenComparingLong(copy -> copy.staged.end()))
                .map(copy -> lastConfiguration(copy, copy.staged.end()))
                .orElse(null);
        return latest == null || Configuration.decode(latest.payload()).canElect(isAvailable);
    }

    /** A leader may complete a change only when every earlier write is on W disks of the new voters [M3]. */
    private void checkConfigurationChange(ShadowLog copy, LogEntry entry) {
        LogEntry before = lastConfiguration(copy, entry.index() - 1);
        Configuration next = Configuration.decode(entry.payload());
        Configuration change = before == null ? next : Configuration.decode(before.payload());
        boolean reverted = next.current().equals(change.former()); // also true if the change was a no-op
        if (before != null && change.isJoint() && !reverted && next.equals(change.settled())) {
            int disks = disks(next.current(), copy.staged, before.index());
            monitor.require(
                    disks >= next.quorums().replication(),
                    "[M3]",
                    () -> copy.member + " completes the change to " + next.current() + ", whose entry is on " + disks
                            + " of their disks");
        }
    }

    void truncated(ShadowLog copy, long ticket, long fromIndex) {
        if (copy.truncate(ticket, fromIndex)) {
            monitor.require(
                    fromIndex > copy.commitIndex,
                    "[R3]",
                    () -> copy.member + " truncates its log from " + fromIndex + ", committed up to "
                            + copy.commitIndex);
            LogPosition last = acknowledged.getOrDefault(copy.member, LogPosition.ZERO);
            monitor.require(
                    last.epoch() != copy.epoch || fromIndex > last.index(),
                    "[R1]",
                    () -> copy.member + " truncates its log from " + fromIndex + " in epoch " + copy.epoch
                            + ", in which it has acknowledged " + last.index());
        }
    }

    /** Records that a snapshot replaces the state. From now on the log may start after its index. */
    void installing(ShadowLog copy, long index, long epoch) {
        monitor.require(
                index > copy.commitIndex && index <= committed.end() && committed.epoch(index) == epoch,
                "[C1]",
                () -> copy.member + ", with commit index " + copy.commitIndex + ", installs a snapshot at " + epoch
                        + ":" + index + ", but the commit index is " + committed.end());
        copy.installing = index;
        installs++;
    }

    /** Number of snapshot installations observed. */
    int installs() {
        return installs;
    }

    void becameLeader(ShadowLog copy, long epoch) {
        copy.epoch = epoch;
        copy.leaderEpoch = epoch;
        Member other = leaders.putIfAbsent(epoch, copy.member);
        monitor.require(
                other == null || other.equals(copy.member),
                "[E1]",
                () -> "epoch " + epoch + " has two leaders, " + other + " and " + copy.member);
        checkCompleteness(copy, committedBefore(epoch));
    }

    /** Leader completeness: a leader's log contains all entries committed in earlier epochs. */
    private void checkCompleteness(ShadowLog leader, long requiredIndex) {
        long common = leader.staged.commonPrefix(committed);
        boolean isComplete = leader.staged.matches(committed, requiredIndex);
        if (!isComplete && isLost(common + 1)) {
            incomplete.add(new LogPosition(leader.leaderEpoch, common));
            return;
        }
        monitor.require(
                isComplete,
                "[R2]",
                () -> leader.member + " leads epoch " + leader.leaderEpoch + " without the committed entry "
                        + committed.epoch(requiredIndex) + ":" + requiredIndex + ", its log ends at "
                        + leader.staged.epoch(leader.staged.end()) + ":" + leader.staged.end());
    }

    /** Whether a log conflicts with the committed log at or before an index. */
    private boolean conflicts(DigestChain log, long index) {
        return log.end() >= index && !log.matches(committed, Math.min(index, committed.end()));
    }

    /**
     * Whether a node is stranded: it has applied entries that the others lost to power cuts, and a later leader has
     * different entries at those indexes.
     */
    boolean isStranded(NodeId node) {
        return losses.happened()
                && copiesOf(node)
                        .anyMatch(copy ->
                                isLost(copy.staged, copy.commitIndex) || isLost(copy.durable, copy.checkpointIndex));
    }

    boolean isAnyStranded() {
        return copies.keySet().stream().anyMatch(member -> isStranded(member.node()));
    }

    /** Whether the lost entries are in the node's checkpoint, so that a restart does not help. */
    boolean isPermanentlyStranded(NodeId node) {
        return copiesOf(node).anyMatch(copy -> isLost(copy.durable, copy.checkpointIndex));
    }

    private Stream<ShadowLog> copiesOf(NodeId node) {
        return copies.values().stream().filter(copy -> copy.member.node().equals(node));
    }

    private boolean isLost(DigestChain log, long index) {
        return conflicts(log, index)
                || incomplete.stream()
                        .anyMatch(leader ->
                                index <= log.end() && log.epoch(index) < leader.epoch() && index > leader.index())
                || copies.values().stream()
                        .filter(other -> index <= log.end() && other.leaderEpoch > log.epoch(index))
                        .anyMatch(later -> !later.staged.matches(log, Math.min(index, later.staged.end())));
    }

    /**
     * Whether power cuts have removed a committed entry from so many disks that a leader can be elected without it.
     * Considers every past configuration, because the latest may be lost too.
     */
    private boolean isLost(long index) {
        return losses.happened()
                && configurations.stream()
                        .anyMatch(
                                configuration -> !configuration.canCommit(voter -> !losses.had(voter, committed, index)
                                        && copies.containsKey(voter)
                                        && copies.get(voter).durable.matches(committed, index)));
    }

    /**
     * Last index committed before an epoch. Votes can arrive late, after a later epoch has already committed entries;
     * this leader need not have those.
     */
    private long committedBefore(long epoch) {
        int index = committedIn.size();
        while (index > 0 && committedIn.get(index - 1) >= epoch) {
            index--;
        }
        return index;
    }

    private void recordConfiguration(ShadowLog leader, Configuration configuration) {
        // A leader that was paused may not know that it has been deposed.
        if (latest == null || !latest.cluster().equals(configuration.cluster()) || leader.leaderEpoch >= latestEpoch) {
            latest = configuration;
            latestEpoch = leader.leaderEpoch;
        }
        configurations.add(configuration);
    }

    void committed(ShadowLog copy, long index, Configuration configuration) {
        if (copy.leaderEpoch > 0) { // a follower's configuration may be stale
            recordConfiguration(copy, configuration);
        }
        monitor.require(
                index >= copy.commitIndex && index <= copy.staged.end(),
                "[R2]",
                () -> copy.member + " goes from commit index " + copy.commitIndex + " to " + index
                        + ", its log ends at " + copy.staged.end());
        copy.commitIndex = index;
        if (losses.happened() && conflicts(copy.staged, index)) {
            if (copy.leaderEpoch <= committed.epoch(committed.end())) {
                return; // a late commit notification for entries that have since been lost
            }
            abandon(copy.staged.commonPrefix(committed) + 1);
        }
        monitor.require(
                copy.staged.matches(committed, Math.min(index, committed.end())),
                "[R2]",
                () -> copy.member + " has committed up to " + index
                        + " entries that conflict with those committed up to " + committed.end());
        boolean isFirst = committed.end() < index; // a follower can be first if its disk completes the quorum [R5]
        if (copy.leaderEpoch > 0 || isFirst) {
            monitor.require(
                    copy.staged.epoch(index) == copy.epoch,
                    "[R2]",
                    () -> copy.member + " commits entry " + copy.staged.epoch(index) + ":" + index
                            + " by counting, in epoch " + copy.epoch);
            requireDisks(copy, index, effectiveConfiguration(copy, configuration), Quorums::commit, "commits");
        }
        long before = committed.end();
        while (committed.end() < index && !monitor.isViolated()) {
            committed.append(copy.staged, committed.end() + 1);
            committedIn.add(copy.epoch);
            LogEntry entry = entries.get(new LogPosition(committed.epoch(committed.end()), committed.end()));
            if (entry != null) {
                listener.committed(entry);
            }
        }
        if (committed.end() > before) { // acks can also arrive late, after a later epoch has elected its leader
            copies.values().stream()
                    .filter(other -> other.leaderEpoch > copy.epoch)
                    .forEach(later -> checkCompleteness(later, committed.end()));
        }
    }

    /** Discards committed entries that were lost to power cuts and that a new leader now overwrites. */
    private void abandon(long fromIndex) {
        monitor.require(
                isLost(fromIndex),
                "[R2]",
                () -> "entry " + committed.epoch(fromIndex) + ":" + fromIndex
                        + " was committed, and is still on a quorum of disks, but is overwritten");
        lostFrom = Math.min(lostFrom, fromIndex);
        abandoned.add(new DigestChain(committed));
        committed.truncate(fromIndex);
        committedIn.subList((int) fromIndex - 1, committedIn.size()).clear();
        listener.lost(fromIndex);
    }

    void answerable(ShadowLog copy, long index, Configuration configuration) {
        if (copy.leaderEpoch > 0) {
            recordConfiguration(copy, configuration);
        }
        monitor.require(
                copy.staged.epoch(index) == copy.epoch,
                "[R2]",
                () -> copy.member + " would answer up to entry " + copy.staged.epoch(index) + ":" + index
                        + ", which is not of epoch " + copy.epoch);
        requireDisks(copy, index, effectiveConfiguration(copy, configuration), Quorums::replication, "would answer");
    }

    /**
     * A follower counts by the configuration in its own log. Any change that it does not know yet starts after the
     * entries that it counts [M3].
     */
    private Configuration effectiveConfiguration(ShadowLog copy, Configuration own) {
        return copy.leaderEpoch > 0 ? Objects.requireNonNull(latest) : own;
    }

    private void requireDisks(
            ShadowLog copy, long index, Configuration configuration, ToIntFunction<Quorums> quorum, String what) {
        for (VoterSet voters : configuration.voterSets()) {
            int disks = disks(voters, copy.staged, index);
            int needed = quorum.applyAsInt(voters.quorums());
            monitor.require(
                    disks >= needed,
                    "[R2]",
                    () -> copy.member + " " + what + " entry " + copy.staged.epoch(index) + ":" + index + " that is on "
                            + disks + " disks, not on " + needed + " of " + voters);
        }
    }

    /** Checks the durability of an entry whose operation was reported to the caller as successful. */
    void answered(long index) {
        Configuration configuration = Objects.requireNonNull(latest);
        boolean isDurable = index <= committed.end()
                // a response sent before a change began was only subject to the old quorum
                && configuration.voterSets().stream()
                        .anyMatch(voters -> disks(voters, committed, index)
                                >= voters.quorums().replication());
        monitor.require(
                isDurable,
                "[R2]",
                () -> "the operation of entry " + index + " succeeded, but is on too few disks of " + configuration);
    }

    /**
     * Number of voters that have the log on disk up to an index. A voter with a different storage than the configured
     * one does not count [M4].
     */
    private int disks(VoterSet voters, DigestChain log, long index) {
        int disks = 0;
        for (Member voter : voters.members()) {
            ShadowLog other = copies.get(voter);
            boolean has = other != null && other.durable.matches(log, index);
            disks += has || losses.had(voter, log, index) ? 1 : 0;
        }
        return disks;
    }

    /** Checks that a follower acknowledges only entries that are durable and match the leader's log. */
    void acknowledges(ShadowLog copy, long epoch, long index) {
        monitor.require(
                index <= copy.durable.end(),
                "[R1]",
                () -> copy.member + " acknowledges " + index + ", but its durable log ends at " + copy.durable.end());
        acknowledged.merge(copy.member, new LogPosition(epoch, index), (a, b) -> a.compareTo(b) > 0 ? a : b);
        Member leader = leaders.get(epoch);
        ShadowLog leading = leader == null ? null : copies.get(leader);
        if (leading != null && leading.leaderEpoch == epoch) {
            monitor.require(
                    copy.durable.matches(leading.staged, index) || isStranded(copy.member.node()),
                    "[R1]",
                    () -> copy.member + " acknowledges " + index + " in epoch " + epoch
                            + ", where its log differs from that of the leader " + leader);
        }
    }

    /** Checks a checkpoint that has just been published. */
    void checkpointed(ShadowLog copy, long index) {
        monitor.require(
                copy.durable.matches(committed, index)
                        || abandoned.stream().anyMatch(lost -> copy.durable.matches(lost, index)),
                "[R1]",
                () -> copy.member + " publishes a checkpoint at " + index + ", its log is on disk up to "
                        + copy.durable.end() + ", but the commit index is " + committed.end());
        copy.checkpointIndex = index;
    }

    /** Index of the first committed entry that was lost to a power cut. */
    long lostFrom() {
        return lostFrom;
    }

    long committedIndex() {
        return committed.end();
    }

    List<LogEntry> committedEntries() {
        return LongStream.rangeClosed(1, committed.end())
                .mapToObj(index -> Objects.requireNonNull(entries.get(new LogPosition(committed.epoch(index), index))))
                .toList();
    }

    /** Declares an entry that was committed before the run, in a recorded cluster. */
    void committedEarlier(LogEntry entry) {
        committed.append(entry);
        committedIn.add(entry.epoch());
        entries.put(entry.position(), entry);
        listener.committed(entry);
    }

    /** Number of epochs that had a leader. */
    int epochsWithLeader() {
        return leaders.size();
    }

    List<ShadowLog> copies() {
        return new ArrayList<>(copies.values());
    }
}

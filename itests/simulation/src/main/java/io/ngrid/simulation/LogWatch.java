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
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The logs of all storages against each other: log matching, agreement of committed prefixes, completeness of leaders,
 * quorums of disks behind every commit and every answer.
 */
final class LogWatch {
    /** Hears of entries as they commit, in order. */
    interface Committed {
        /** The next entry has committed. */
        void committed(LogEntry entry);

        /** The entries from an index on are lost, by power cuts: others take their places. */
        void lost(long fromIndex);
    }

    private static final int SCAN_BYTES = 1 << 20;

    private final Watch watch;
    private final Committed listener;
    private final Map<LogPosition, Long> digests = new HashMap<>();
    private final Map<LogPosition, LogEntry> entries = new HashMap<>();
    private final Map<Member, LogCopy> copies = new HashMap<>();
    private final Map<Member, LogPosition> acknowledged = new HashMap<>();
    private final Map<Long, Member> leaders = new TreeMap<>();
    private final Chain committed = new Chain();
    final Losses losses = new Losses();

    /** What was committed before power cuts took some of it. */
    private final List<Chain> abandoned = new ArrayList<>();

    /** Leaders that lacked what power cuts had taken: their epochs, and up to where their logs were whole. */
    private final List<LogPosition> incomplete = new ArrayList<>();

    private long lostFrom = Long.MAX_VALUE;
    private @Nullable Configuration latest;
    private final Set<Configuration> configurations = new HashSet<>();
    private int installs;

    /** By index, from the first entry: the epoch whose leader committed it. */
    private final List<Long> committedIn = new ArrayList<>();

    LogWatch(Watch watch, Committed listener) {
        this.watch = watch;
        this.listener = listener;
    }

    /** A node has opened its log. */
    LogCopy opened(Member member, LogReader log) {
        Chain found = new Chain();
        long before = log.firstIndex() - 1;
        LogCopy old = copies.get(member);
        Chain compacted =
                old != null && old.installing != before && differs(old.durable, before) ? old.durable : committed;
        watch.require(
                before <= compacted.end(),
                "[C1]",
                () -> member + " has compacted its log to " + before + ", only " + committed.end() + " is committed");
        found.append(compacted, Math.min(before, compacted.end()));
        for (long index = before + 1; index <= log.last().index(); ) {
            List<LogEntry> some = log.entries(index, SCAN_BYTES);
            for (LogEntry entry : some) {
                found.append(entry);
                known(member, found, entry);
            }
            index += some.size();
        }
        if (old != null) {
            long certain = old.certain();
            boolean restarted = before == old.installing && found.agrees(committed, before);
            watch.require(
                    restarted || found.agrees(old.durable, certain) || losses.explain(old, certain, found),
                    "[R1]",
                    () -> member + " had its log on disk up to " + certain + " of epoch " + old.durable.epoch(certain)
                            + ", now it ends at " + log.last());
        }
        losses.opened(member.node());
        LogCopy copy = new LogCopy(member, found);
        copy.checkpointIndex = old == null ? 0 : Math.max(old.checkpointIndex, old.installing);
        copies.put(member, copy);
        return copy;
    }

    /** The disk of a node is set back: what it has acknowledged was true. */
    void setBack(NodeId node) {
        copiesOf(node).forEach(losses::keep);
        copies.keySet().removeIf(member -> member.node().equals(node));
    }

    /** Equal positions, equal logs. */
    private void known(Member member, Chain log, LogEntry entry) {
        LogPosition position = entry.position();
        long digest = log.digest(position.index());
        Long before = digests.putIfAbsent(position, digest);
        watch.require(
                before == null || before == digest || isStranded(member.node()), // until its state shows it [R6]
                "[R3]",
                () -> "the log of " + member + " differs from another one that has " + position
                        + " too, at or before it");
        entries.putIfAbsent(position, entry);
        watch.levels.inLog(member, entry);
    }

    void appended(LogCopy copy, long ticket, List<LogEntry> added) {
        long end = copy.staged.end();
        LogEntry first = added.get(0);
        if (copy.append(ticket, added)) {
            watch.require(
                    first.index() == end + 1 && first.epoch() >= copy.staged.epoch(end),
                    "[R3]",
                    () -> copy.member + " appends " + first.position() + " behind " + end);
            for (LogEntry entry : added) {
                watch.time.appended(entry, copy.staged.epoch(entry.index() - 1));
                known(copy.member, copy.staged, entry);
                if (copy.leads > 0 && entry.kind() == EntryKind.CONFIGURATION) {
                    configures(copy, entry);
                }
            }
        }
    }

    private @Nullable LogEntry lastConfiguration(LogCopy copy, long upTo) {
        for (long index = upTo; index > 0; index--) {
            LogEntry earlier = entries.get(new LogPosition(copy.staged.epoch(index), index));
            if (earlier != null && earlier.kind() == EntryKind.CONFIGURATION) {
                return earlier;
            }
        }
        return null;
    }

    /** Whether those that are there can elect one of them, by the configuration that the best of their logs has. */
    boolean canElect(Predicate<Member> isThere) {
        LogEntry latest = copies.values().stream()
                .filter(copy -> isThere.test(copy.member))
                .max(Comparator.<LogCopy>comparingLong(copy -> copy.staged.epoch(copy.staged.end()))
                        .thenComparingLong(copy -> copy.staged.end()))
                .map(copy -> lastConfiguration(copy, copy.staged.end()))
                .orElse(null);
        return latest == null || Configuration.decode(latest.payload()).canElect(isThere);
    }

    /** A leader ends a change only when every earlier write is on W disks of the new voters [M3]. */
    private void configures(LogCopy copy, LogEntry entry) {
        LogEntry before = lastConfiguration(copy, entry.index() - 1);
        Configuration next = Configuration.decode(entry.payload());
        Configuration change = before == null ? next : Configuration.decode(before.payload());
        boolean takenBack = next.current().equals(change.former()); // also where nothing was to change
        if (before != null && change.isJoint() && !takenBack && next.equals(change.settled())) {
            int disks = disks(next.current(), copy.staged, before.index());
            watch.require(
                    disks >= next.quorums().replication(),
                    "[M3]",
                    () -> copy.member + " ends the change to " + next.current() + ", whose entry is on " + disks
                            + " of their disks");
        }
    }

    void truncated(LogCopy copy, long ticket, long fromIndex) {
        if (copy.truncate(ticket, fromIndex)) {
            watch.require(
                    fromIndex > copy.commitIndex,
                    "[R3]",
                    () -> copy.member + " cuts its log from " + fromIndex + ", committed up to " + copy.commitIndex);
            LogPosition last = acknowledged.getOrDefault(copy.member, LogPosition.ZERO);
            watch.require(
                    last.epoch() != copy.epoch || fromIndex > last.index(),
                    "[R1]",
                    () -> copy.member + " cuts its log from " + fromIndex + " in epoch " + copy.epoch
                            + ", in which it has acknowledged " + last.index());
        }
    }

    /** A snapshot is put in the place of the state; from now on the log may begin behind it. */
    void installing(LogCopy copy, long index, long epoch) {
        watch.require(
                index > copy.commitIndex && index <= committed.end() && committed.epoch(index) == epoch,
                "[C1]",
                () -> copy.member + ", with commit index " + copy.commitIndex + ", installs a snapshot at " + epoch
                        + ":" + index + ", committed is " + committed.end());
        copy.installing = index;
        installs++;
    }

    /** Snapshots installed, as far as is known. */
    int installs() {
        return installs;
    }

    void leads(LogCopy copy, long epoch) {
        copy.epoch = epoch;
        copy.leads = epoch;
        Member other = leaders.putIfAbsent(epoch, copy.member);
        watch.require(
                other == null || other.equals(copy.member),
                "[E1]",
                () -> "epoch " + epoch + " has two leaders, " + other + " and " + copy.member);
        complete(copy, committedBefore(epoch));
    }

    /** A leader has in its log what earlier epochs have committed. */
    private void complete(LogCopy leader, long owed) {
        long common = leader.staged.common(committed);
        boolean isWhole = leader.staged.agrees(committed, owed);
        if (!isWhole && isLost(common + 1)) {
            incomplete.add(new LogPosition(leader.leads, common));
            return;
        }
        watch.require(
                isWhole,
                "[R2]",
                () -> leader.member + " leads epoch " + leader.leads + " without the committed entry "
                        + committed.epoch(owed) + ":" + owed + ", its log ends at "
                        + leader.staged.epoch(leader.staged.end()) + ":" + leader.staged.end());
    }

    /** Whether a log has, up to an index, what differs from what is committed. */
    private boolean differs(Chain log, long index) {
        return log.end() >= index && !log.agrees(committed, Math.min(index, committed.end()));
    }

    /** Whether a node has applied what power cuts have taken from the others, and a later leader has other entries there. */
    boolean isStranded(NodeId node) {
        return losses.happened()
                && copiesOf(node)
                        .anyMatch(copy ->
                                isLost(copy.staged, copy.commitIndex) || isLost(copy.durable, copy.checkpointIndex));
    }

    boolean isAnyStranded() {
        return copies.keySet().stream().anyMatch(member -> isStranded(member.node()));
    }

    /** Whether that is in its checkpoint, so that no restart helps. */
    boolean isStrandedForGood(NodeId node) {
        return copiesOf(node).anyMatch(copy -> isLost(copy.durable, copy.checkpointIndex));
    }

    private Stream<LogCopy> copiesOf(NodeId node) {
        return copies.values().stream().filter(copy -> copy.member.node().equals(node));
    }

    private boolean isLost(Chain log, long index) {
        return differs(log, index)
                || incomplete.stream()
                        .anyMatch(leader ->
                                index <= log.end() && log.epoch(index) < leader.epoch() && index > leader.index())
                || copies.values().stream()
                        .filter(other -> index <= log.end() && other.leads > log.epoch(index))
                        .anyMatch(later -> !later.staged.agrees(log, Math.min(index, later.staged.end())));
    }

    /**
     * Whether power cuts have taken a committed entry from so many disks that a quorum without it may elect: by any configuration
     * there was, as the latest may be lost too.
     */
    private boolean isLost(long index) {
        return losses.happened()
                && configurations.stream()
                        .anyMatch(
                                configuration -> !configuration.canCommit(voter -> !losses.had(voter, committed, index)
                                        && copies.containsKey(voter)
                                        && copies.get(voter).durable.agrees(committed, index)));
    }

    /**
     * Index up to which entries were committed in earlier epochs. Votes may come late: when a later epoch has committed
     * already, its entries are none of this leader's business.
     */
    private long committedBefore(long epoch) {
        int index = committedIn.size();
        while (index > 0 && committedIn.get(index - 1) >= epoch) {
            index--;
        }
        return index;
    }

    private void inForce(Configuration configuration) {
        latest = configuration;
        configurations.add(configuration);
    }

    void committed(LogCopy copy, long index, Configuration configuration) {
        if (copy.leads > 0) { // a follower may know an older one
            inForce(configuration);
        }
        watch.require(
                index >= copy.commitIndex && index <= copy.staged.end(),
                "[R2]",
                () -> copy.member + " goes from commit index " + copy.commitIndex + " to " + index
                        + ", its log ends at " + copy.staged.end());
        copy.commitIndex = index;
        if (losses.happened() && differs(copy.staged, index)) {
            if (copy.leads <= committed.epoch(committed.end())) {
                return; // it has learnt late of what is lost by now
            }
            abandon(copy.staged.common(committed) + 1);
        }
        watch.require(
                copy.staged.agrees(committed, Math.min(index, committed.end())),
                "[R2]",
                () -> copy.member + " has committed up to " + index
                        + " what differs from what was committed before, up to " + committed.end());
        boolean isFirst = committed.end() < index; // so may be a follower whose disk was the second one [R5]
        if (copy.leads > 0 || isFirst) {
            watch.require(
                    copy.staged.epoch(index) == copy.epoch,
                    "[R2]",
                    () -> copy.member + " commits entry " + copy.staged.epoch(index) + ":" + index
                            + " by counting, in epoch " + copy.epoch);
            requireDisks(copy, index, judging(copy, configuration), Quorums::commit, "commits");
        }
        long before = committed.end();
        while (committed.end() < index && !watch.isViolated()) {
            committed.append(copy.staged, committed.end() + 1);
            committedIn.add(copy.epoch);
            LogEntry entry = entries.get(new LogPosition(committed.epoch(committed.end()), committed.end()));
            if (entry != null) {
                listener.committed(entry);
            }
        }
        if (committed.end() > before) { // acks may come late too, when a later epoch has its leader already
            copies.values().stream()
                    .filter(other -> other.leads > copy.epoch)
                    .forEach(later -> complete(later, committed.end()));
        }
    }

    /** A leader that power cuts have kept from knowing of committed entries commits others in their places. */
    private void abandon(long fromIndex) {
        watch.require(
                isLost(fromIndex),
                "[R2]",
                () -> "entry " + committed.epoch(fromIndex) + ":" + fromIndex
                        + " was committed, is still on a quorum of disks, and another one takes its place");
        lostFrom = Math.min(lostFrom, fromIndex);
        abandoned.add(new Chain(committed));
        committed.cut(fromIndex);
        committedIn.subList((int) fromIndex - 1, committedIn.size()).clear();
        listener.lost(fromIndex);
    }

    void answerable(LogCopy copy, long index, Configuration configuration) {
        if (copy.leads > 0) {
            inForce(configuration);
        }
        watch.require(
                copy.staged.epoch(index) == copy.epoch,
                "[R2]",
                () -> copy.member + " would answer up to entry " + copy.staged.epoch(index) + ":" + index
                        + " of another epoch than " + copy.epoch);
        requireDisks(copy, index, judging(copy, configuration), Quorums::replication, "would answer");
    }

    /** A follower counts by its own log; a change that it does not know yet begins behind what it counts [M3]. */
    private Configuration judging(LogCopy copy, Configuration own) {
        return copy.leads > 0 ? Objects.requireNonNull(latest) : own;
    }

    private void requireDisks(
            LogCopy copy, long index, Configuration configuration, ToIntFunction<Quorums> quorum, String what) {
        for (VoterSet voters : configuration.voterSets()) {
            int disks = disks(voters, copy.staged, index);
            int needed = quorum.applyAsInt(voters.quorums());
            watch.require(
                    disks >= needed,
                    "[R2]",
                    () -> copy.member + " " + what + " entry " + copy.staged.epoch(index) + ":" + index + " that is on "
                            + disks + " disks, not on " + needed + " of " + voters);
        }
    }

    /** A caller was told that the operation of a committed entry is done. */
    void answered(long index) {
        Configuration configuration = Objects.requireNonNull(latest);
        boolean isKept = index <= committed.end()
                && configuration.voterSets().stream() // before a change begins, its answers have promised less
                        .anyMatch(voters -> disks(voters, committed, index)
                                >= voters.quorums().replication());
        watch.require(
                isKept,
                "[R2]",
                () -> "the operation of entry " + index + " was answered as done, it is on too few disks of "
                        + configuration);
    }

    /** On how many disks of voters the log is up to an index; who has another disk than it was elected with is none [M4]. */
    private int disks(VoterSet voters, Chain log, long index) {
        int disks = 0;
        for (Member voter : voters.members()) {
            LogCopy other = copies.get(voter);
            boolean has = other != null && other.durable.agrees(log, index);
            disks += has || losses.had(voter, log, index) ? 1 : 0;
        }
        return disks;
    }

    /** A follower says what it has durably, verified by its leader's requests. */
    void acknowledges(LogCopy copy, long epoch, long index) {
        watch.require(
                index <= copy.durable.end(),
                "[R1]",
                () -> copy.member + " acknowledges " + index + ", on its disk the log ends at " + copy.durable.end());
        acknowledged.merge(copy.member, new LogPosition(epoch, index), (a, b) -> a.compareTo(b) > 0 ? a : b);
        Member leader = leaders.get(epoch);
        LogCopy leading = leader == null ? null : copies.get(leader);
        if (leading != null && leading.leads == epoch) {
            watch.require(
                    copy.durable.agrees(leading.staged, index) || isStranded(copy.member.node()),
                    "[R1]",
                    () -> copy.member + " acknowledges " + index + " in epoch " + epoch
                            + ", where its log differs from that of the leader " + leader);
        }
    }

    /** A checkpoint counts from now on. */
    void checkpointed(LogCopy copy, long index) {
        watch.require(
                copy.durable.agrees(committed, index)
                        || abandoned.stream().anyMatch(lost -> copy.durable.agrees(lost, index)),
                "[R1]",
                () -> copy.member + " publishes a checkpoint at " + index + ", its log is on disk up to "
                        + copy.durable.end() + ", committed is " + committed.end());
        copy.checkpointIndex = index;
    }

    /** Index of the first committed entry that power cuts have taken. */
    long lostFrom() {
        return lostFrom;
    }

    long committedIndex() {
        return committed.end();
    }

    /** Epochs that had a leader. */
    int epochsLed() {
        return leaders.size();
    }

    List<LogCopy> copies() {
        return new ArrayList<>(copies.values());
    }
}

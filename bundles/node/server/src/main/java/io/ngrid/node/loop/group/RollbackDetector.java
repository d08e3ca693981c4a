package io.ngrid.node.loop.group;

import io.ngrid.api.Durability;
import io.ngrid.api.NodeId;
import io.ngrid.api.Printable;
import io.ngrid.node.loop.lanes.Lane;
import io.ngrid.spi.Configuration;
import io.ngrid.spi.Member;
import io.ngrid.spi.ReplayLevels;
import io.ngrid.spi.StorageHistory;
import io.ngrid.spi.election.Vote;
import io.ngrid.spi.message.Message;
import io.ngrid.spi.message.ReplicationAck;
import io.ngrid.spi.message.StorageHistories;
import io.ngrid.spi.message.StorageHistories.Known;
import io.ngrid.spi.storage.ChangeLog;
import io.ngrid.spi.storage.Group;
import io.ngrid.spi.storage.IncomingSnapshot;
import io.ngrid.spi.storage.UnfinishedException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Detects data directories that were rolled back to an older copy [M8]. A storage that was restored from a file backup
 * or a VM snapshot has lost votes and entries without knowing it, but its peers remember the history that it announced.
 * All messages from such a storage are ignored, and its node starts from scratch as soon as it learns of the rollback.
 * Event loop only.
 */
final class RollbackDetector {
    private static final Logger LOG = LoggerFactory.getLogger(RollbackDetector.class);
    private static final long ANNOUNCE_INTERVAL_NANOS = 1_000_000_000L;
    private static final long SAVE_INTERVAL_NANOS = 10_000_000_000L;

    private final Member self;
    private final Group store;
    private final boolean isDurable;
    private final LongSupplier random;
    private final GroupHost host;
    private final Lane checkpoint;

    /** The history that each storage last announced. */
    private final Map<Member, StorageHistory> known = new HashMap<>();

    /** Histories, reported by peers, that conflict with the known one: two copies of that storage have been running. */
    private final Map<Member, StorageHistory> forked = new HashMap<>();

    private final Set<Member> rejected = new HashSet<>();
    private final Set<Member> connected = new HashSet<>();

    /** The peers whose history was accepted on their current connection. */
    private final Set<Member> accepted = new HashSet<>();

    private StorageHistory own;
    private StorageHistory written;
    private long acknowledged;
    private boolean rolledBack;
    private StorageHistory announced = StorageHistory.NONE;
    private List<Known> saved;
    private long announceDueNanos;
    private long saveDueNanos;

    /** Written by the checkpoint lane. */
    private volatile boolean saveFailed;

    RollbackDetector(
            Member self,
            Group store,
            Durability durability,
            LongSupplier random,
            GroupHost host,
            Lane checkpoint,
            long now) {
        this.checkpoint = checkpoint;
        this.self = self;
        this.store = store;
        this.isDurable = durability == Durability.FSYNC;
        this.random = random;
        this.host = host;
        this.own = store.votes().history();
        this.written = own;
        this.saved = store.histories();
        this.announceDueNanos = now;
        this.saveDueNanos = now;
        saved.forEach(reported -> known.put(reported.member(), reported.history()));
    }

    // ---- local storage

    /**
     * The history to persist with a vote. It stays empty below the required feature level, because older versions could
     * not read it.
     */
    StorageHistory historyFor(Vote vote, Configuration configuration) {
        if (configuration.level() >= ReplayLevels.MEMBERS || !own.votes().isEmpty()) {
            written = own.with(vote.epoch(), random.getAsLong(), store.log().flushedIndex());
        }
        return written;
    }

    /**
     * Whether the stored vote predates the feature level that added histories. It must then be rewritten, or peers
     * could not detect a rollback until the next election.
     */
    boolean lacksHistory(@Nullable Configuration committed) {
        return committed != null
                && committed.level() >= ReplayLevels.MEMBERS
                && own.votes().isEmpty();
    }

    /**
     * Called when the vote is durable. Peers receive the new history before any message that depends on the vote. The next leader may
     * truncate acknowledged entries, but not the committed ones among them.
     */
    void votePersisted(long commitIndex) {
        own = written;
        acknowledged = Math.min(acknowledged, commitIndex);
        announce();
    }

    void acknowledged(Message message) {
        if (message instanceof ReplicationAck ack && ack.accepted() && ack.epoch() == own.epoch()) {
            acknowledged(ack.index());
        }
    }

    /**
     * Records that this node counts toward the quorum up to an index: by its ack as a follower, by its fsync as the
     * leader.
     */
    void acknowledged(long index) {
        acknowledged = isDurable ? Math.max(acknowledged, index) : 0;
    }

    private StorageHistory currentHistory() {
        return own.at(store.log().flushedIndex(), acknowledged);
    }

    // ---- connections

    /** Must be called before anything else is sent to the peer. */
    void connected(Member peer) {
        connected.add(peer);
        accepted.remove(peer);
        if (!own.votes().isEmpty() && !rolledBack) {
            List<Known> all = histories();
            forked.forEach((member, history) -> all.add(new Known(member, history)));
            host.send(peer.node(), new StorageHistories(all));
        }
    }

    void disconnected(Member peer) {
        connected.remove(peer);
        accepted.remove(peer);
    }

    /** Whether messages from the member must be ignored. */
    boolean rejects(Member from) {
        return rejected.contains(from);
    }

    void received(Member from, StorageHistories message) {
        boolean wasRolledBack = rolledBack;
        boolean wasRejected = rejects(from);
        for (Known reported : message.known()) {
            if (reported.member().equals(self)) {
                checkOwn(reported.history(), from.node());
            } else if (reported.member().equals(from)) {
                checkPeer(from, reported.history());
            } else {
                mergeReported(reported.member(), reported.history());
            }
        }
        if (!wasRolledBack && (rolledBack || (!wasRejected && rejects(from)))) {
            save(checkpoint::execute); // otherwise a crash before the periodic save would let the copy vote again
        }
    }

    private void checkOwn(StorageHistory reported, NodeId from) {
        if (rolledBack || currentHistory().includes(reported)) {
            return;
        }
        rolledBack = true;
        known.put(self, reported); // persisted, so that it survives a restart
        host.rollbackDetected("the data directory is an older copy, or has lost the end of its log: " + from
                + " knows that this node " + currentHistory().describeLoss(reported));
    }

    /** Checks the history that a peer announces for its own storage. */
    private void checkPeer(Member from, StorageHistory reported) {
        StorageHistory recorded = known.get(from);
        if (includes(reported, recorded) && includes(reported, forked.get(from))) {
            rejected.remove(from);
            accepted.add(from);
            remember(from, reported);
        } else if (recorded != null && mayBeOvertaken(from, reported, recorded)) {
            sendForCheck(from, recorded); // only the peer knows whether it has those entries by now
        } else {
            rejected.add(from); // it was sent the known history when it connected
        }
    }

    /**
     * On a slow link, an announcement can arrive after a later one that another node has forwarded. An older copy cannot vote meanwhile,
     * because it announces each new vote first.
     */
    private boolean mayBeOvertaken(Member from, StorageHistory reported, StorageHistory recorded) {
        return accepted.contains(from) && !rejects(from) && reported.votes().equals(recorded.votes());
    }

    private void sendForCheck(Member member, StorageHistory history) {
        host.send(member.node(), new StorageHistories(List.of(new Known(member, history))));
    }

    /** Updates a follower's history from its ack, without waiting for its next announcement. */
    void onAck(Member from, ReplicationAck ack) {
        StorageHistory before = known.get(from);
        if (isDurable && ack.accepted() && before != null && ack.epoch() == before.epoch()) {
            known.put(from, before.merge(ack.index(), ack.index()));
        }
    }

    /** Merges a history that a peer reports for a third storage. */
    private void mergeReported(Member member, StorageHistory reported) {
        StorageHistory recorded = known.get(member);
        if (recorded == null
                || reported.includes(recorded)
                || reported.votes().equals(recorded.votes())) { // same lineage, observed at different times
            remember(member, reported);
        } else if (!recorded.includes(reported)) {
            forked.put(member, reported);
            rejected.add(member);
            if (connected.contains(member)) {
                sendForCheck(member, reported);
            }
        }
    }

    private void remember(Member member, StorageHistory reported) {
        StorageHistory before = known.get(member);
        known.put(
                member,
                before == null || !before.votes().equals(reported.votes())
                        ? reported
                        : before.merge(reported.end(), reported.acknowledged()));
    }

    private static boolean includes(StorageHistory history, @Nullable StorageHistory earlier) {
        return earlier == null || history.includes(earlier);
    }

    /**
     * The reason, if any, why the log must not be truncated from an index, whatever the leader requests. A storage
     * acknowledged those entries before it was rolled back, so this may be the last log that has them.
     */
    Optional<String> truncationVeto(long fromIndex) {
        for (Member member : rejected) {
            for (StorageHistory lost : List.of(
                    known.getOrDefault(member, StorageHistory.NONE),
                    forked.getOrDefault(member, StorageHistory.NONE))) {
                if (lost.acknowledged() >= fromIndex && hasEntryOf(lost.epoch(), fromIndex)) {
                    return Optional.of(
                            "the cluster continues without entries " + fromIndex + " to "
                                    + Math.min(
                                            lost.acknowledged(),
                                            store.log().last().index()) + " of this node's log, which "
                                    + member
                                    + " had acknowledged before its data directory was replaced by an older copy."
                                    + " This may be the last log that has them, so it is left unchanged: keep a copy of the data directory");
                }
            }
        }
        return Optional.empty();
    }

    /**
     * The same check for the entries that a snapshot would replace. The snapshot covers everything before its last
     * entry, including all earlier entries of that entry's epoch, because an epoch has only one leader.
     */
    Optional<String> truncationVeto(IncomingSnapshot snapshot, long commitIndex) {
        return truncationVeto(lastEntryOf(snapshot.epoch(), commitIndex + 1, snapshot.index()) + 1);
    }

    private boolean hasEntryOf(long epoch, long fromIndex) {
        return lastEntryOf(epoch, fromIndex, Long.MAX_VALUE) >= fromIndex;
    }

    /** The index of an epoch's last entry within a range of the log, or {@code fromIndex - 1} if there is none. */
    private long lastEntryOf(long epoch, long fromIndex, long toIndex) {
        ChangeLog log = store.log();
        long index = Math.min(log.last().index(), toIndex);
        while (index >= fromIndex && log.epochAt(index) > epoch) {
            index--;
        }
        return index >= fromIndex && log.epochAt(index) == epoch ? index : fromIndex - 1;
    }

    // ---- lifecycle

    /** Called once, before any message is handled: a previous run may already have learned of a rollback. */
    void start() {
        StorageHistory reported = known.remove(self);
        if (reported != null) {
            checkOwn(reported, self.node());
            if (!rolledBack && reported.votes().equals(own.votes())) {
                acknowledged(reported.acknowledged()); // otherwise the next save would forget it
            }
        }
    }

    void tick(@Nullable Configuration committed, long now) {
        if (rolledBack) {
            return;
        }
        if (announceDueNanos - now <= 0) {
            announceDueNanos = now + ANNOUNCE_INTERVAL_NANOS;
            if (!currentHistory().equals(announced)) {
                announce();
            }
        }
        if (saveDueNanos - now <= 0) {
            saveDueNanos = now + SAVE_INTERVAL_NANOS;
            if (committed != null) {
                retainVoters(committed.allVoters());
            }
            save(checkpoint::execute);
        }
    }

    private void save(Consumer<Runnable> executor) {
        List<Known> latest = histories();
        if (saveFailed || !latest.equals(saved)) {
            saved = latest;
            executor.accept(() -> write(latest));
        }
    }

    /** A shortage leaves the previous file intact, so the node continues [D3]. A failed fsync is not caught. */
    private void write(List<Known> histories) {
        try {
            store.saveHistories(histories);
            saveFailed = false;
        } catch (UnfinishedException e) {
            if (!saveFailed) {
                LOG.warn(
                        "event=histories_not_saved node={} reason={}: check free space and open files; retrying every 10 s",
                        self.node(),
                        Printable.message(e.getMessage()));
            }
            saveFailed = true;
        }
    }

    /** Saves the latest histories. Called after the group's lanes have stopped and before its files are closed. */
    void close() {
        save(Runnable::run);
    }

    private void announce() {
        if (!own.votes().isEmpty() && !rolledBack) {
            announced = currentHistory();
            StorageHistories message = new StorageHistories(List.of(new Known(self, announced)));
            connected.forEach(peer -> host.send(peer.node(), message));
        }
    }

    /** All known histories, this node's first. */
    private List<Known> histories() {
        List<Known> all = new ArrayList<>();
        if (!known.containsKey(self)) {
            all.add(new Known(self, currentHistory()));
        }
        known.forEach((member, history) -> all.add(new Known(member, history)));
        return all;
    }

    /** Forgets storages that a committed change has replaced or removed; they no longer protect any entries. */
    private void retainVoters(List<Member> voters) {
        known.keySet().retainAll(voters);
        forked.keySet().retainAll(voters);
        rejected.retainAll(voters);
    }
}

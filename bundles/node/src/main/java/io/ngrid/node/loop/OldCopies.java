package io.ngrid.node.loop;

import io.ngrid.api.Durability;
import io.ngrid.api.NodeId;
import io.ngrid.api.Printable;
import io.ngrid.node.loop.lanes.Lane;
import io.ngrid.spi.Configuration;
import io.ngrid.spi.FeatureLevel;
import io.ngrid.spi.Member;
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
import java.util.Set;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Recognizes older copies of data directories [M8]. A storage that was put back from a backup, or set back with its machine, has
 * forgotten promises and entries without knowing it; but the others remember what it showed them. Nothing is taken from such a
 * storage, and its node begins anew as soon as it is told. Event loop only.
 */
final class OldCopies {
    private static final Logger LOG = LoggerFactory.getLogger(OldCopies.class);
    private static final long SHOW_NANOS = 1_000_000_000L;
    private static final long KEEP_NANOS = 10_000_000_000L;

    /** What it asks of the node. */
    interface Host {
        void send(NodeId to, Message message);

        /** This node's own storage is an older copy: it answers nothing more, and is to begin anew. */
        void outdated(String reason);
    }

    private final Member self;
    private final Group store;
    private final boolean isDurable;
    private final LongSupplier random;
    private final Host host;

    /** What storages showed last. */
    private final Map<Member, StorageHistory> known = new HashMap<>();

    /** What others heard of a storage that has gone another way since: two copies of it were at work. */
    private final Map<Member, StorageHistory> apart = new HashMap<>();

    private final Set<Member> refused = new HashSet<>();
    private final Set<Member> connected = new HashSet<>();
    private StorageHistory own;
    private StorageHistory written;
    private long acknowledged;
    private boolean isOutdated;
    private StorageHistory shown = StorageHistory.NONE;
    private List<Known> kept;
    private long showDueNanos;
    private long keepDueNanos;

    /** Written by the checkpoint lane. */
    private volatile boolean saveFailed;

    OldCopies(Member self, Group store, Durability durability, LongSupplier random, Host host, long now) {
        this.self = self;
        this.store = store;
        this.isDurable = durability == Durability.FSYNC;
        this.random = random;
        this.host = host;
        this.own = store.votes().history();
        this.written = own;
        this.kept = store.histories();
        this.showDueNanos = now;
        this.keepDueNanos = now;
        kept.forEach(heard -> known.put(heard.member(), heard.history()));
    }

    // ---- this node's own storage

    /** The history to write together with a promise. Below the feature level there is none, as older versions could not read it. */
    StorageHistory with(Vote vote, Configuration configuration) {
        if (configuration.level() >= FeatureLevel.MEMBERS || !own.promises().isEmpty()) {
            written = own.with(vote.epoch(), random.getAsLong(), store.log().flushedIndex());
        }
        return written;
    }

    /**
     * Whether the promise on disk is one of the time before the feature level: it has to be written once more, or the others would
     * not recognize an older copy before the next election.
     */
    boolean isUnmarked(@Nullable Configuration committed) {
        return committed != null
                && committed.level() >= FeatureLevel.MEMBERS
                && own.promises().isEmpty();
    }

    /** The promise is durable: the others hear of it before anything that depends on it. */
    void promised() {
        own = written;
        acknowledged = 0;
        show();
    }

    void acknowledged(Message message) {
        if (message instanceof ReplicationAck ack && ack.accepted() && ack.epoch() == own.epoch()) {
            acknowledged(ack.index());
        }
    }

    /** This node counts for a write up to there: as a follower by its word, as the leader by its disk. */
    void acknowledged(long index) {
        acknowledged = isDurable ? Math.max(acknowledged, index) : 0;
    }

    private StorageHistory present() {
        return own.at(store.log().flushedIndex(), acknowledged);
    }

    // ---- connections

    /** Before anything else is sent there. */
    void connected(Member peer) {
        connected.add(peer);
        if (!own.promises().isEmpty() && !isOutdated) {
            List<Known> all = histories();
            apart.forEach((member, history) -> all.add(new Known(member, history)));
            host.send(peer.node(), new StorageHistories(all));
        }
    }

    void disconnected(Member peer) {
        connected.remove(peer);
    }

    /** Whether nothing may be taken from a node. */
    boolean refuses(Member from) {
        return refused.contains(from);
    }

    void received(Member from, StorageHistories message, Lane checkpoint) {
        boolean wasOutdated = isOutdated;
        boolean wasRefused = refuses(from);
        for (Known heard : message.known()) {
            if (heard.member().equals(self)) {
                judgeOwn(heard.history(), from.node());
            } else if (heard.member().equals(from)) {
                judge(from, heard.history());
            } else {
                hearsay(heard.member(), heard.history());
            }
        }
        if (!wasOutdated && (isOutdated || (!wasRefused && refuses(from)))) {
            save(checkpoint); // otherwise a crash before the periodic save would let the copy vote again
        }
    }

    private void judgeOwn(StorageHistory heard, NodeId from) {
        if (isOutdated || present().includes(heard)) {
            return;
        }
        isOutdated = true;
        known.put(self, heard); // so that its next start knows it, too
        host.outdated("the data directory is an older copy: " + from + " knows that this node had promised epoch "
                + heard.epoch() + (heard.acknowledged() == 0 ? "" : " and acknowledged entry " + heard.acknowledged())
                + ", and here the log ends at entry " + present().end() + " in epoch " + own.epoch()
                + ". It answers nothing more, and gets everything from the others when they have a leader");
    }

    /** A storage shows itself. */
    private void judge(Member from, StorageHistory heard) {
        if (includes(heard, known.get(from)) && includes(heard, apart.get(from))) {
            refused.remove(from);
            remember(from, heard);
        } else {
            refused.add(from); // it was told when it connected
        }
    }

    /** A leader knows at once what a follower has acknowledged. */
    void heard(Member from, ReplicationAck ack) {
        StorageHistory before = known.get(from);
        if (isDurable && ack.accepted() && before != null && ack.epoch() == before.epoch()) {
            known.put(from, before.later(ack.index(), ack.index()));
        }
    }

    /** Another node tells what it last heard of a storage. */
    private void hearsay(Member member, StorageHistory heard) {
        StorageHistory mine = known.get(member);
        if (mine == null
                || heard.includes(mine)
                || heard.promises().equals(mine.promises())) { // then one was heard later
            remember(member, heard);
        } else if (!mine.includes(heard)) {
            apart.put(member, heard);
            refused.add(member);
            if (connected.contains(member)) {
                host.send(member.node(), new StorageHistories(List.of(new Known(member, heard))));
            }
        }
    }

    private void remember(Member member, StorageHistory heard) {
        StorageHistory before = known.get(member);
        known.put(
                member,
                before == null || !before.promises().equals(heard.promises())
                        ? heard
                        : before.later(heard.end(), heard.acknowledged()));
    }

    private static boolean includes(StorageHistory history, @Nullable StorageHistory earlier) {
        return earlier == null || history.includes(earlier);
    }

    /**
     * Why entries from an index on are not to be cut, whatever a leader says: an older copy had acknowledged them before it lost
     * its memory, so this may be the last log that has them.
     *
     * @return one sentence, or empty if they may be
     */
    String protects(long fromIndex) {
        for (Member member : refused) {
            for (StorageHistory lost : List.of(
                    known.getOrDefault(member, StorageHistory.NONE), apart.getOrDefault(member, StorageHistory.NONE))) {
                if (lost.acknowledged() >= fromIndex && hasEntryOf(lost.epoch(), fromIndex)) {
                    return "the others go on without entries " + fromIndex + " to "
                            + Math.min(lost.acknowledged(), store.log().last().index()) + " of this node's log, which "
                            + member + " had acknowledged before its data directory was replaced by an older copy."
                            + " This may be the last log that has them, so it stays as it is: keep a copy of the data directory";
                }
            }
        }
        return "";
    }

    /**
     * The same for the entries that a snapshot would replace. It has all that precede its last one, and so all of that one's epoch:
     * each epoch had one leader.
     */
    String protects(IncomingSnapshot snapshot, long commitIndex) {
        return protects(lastEntryOf(snapshot.epoch(), commitIndex + 1, snapshot.index()) + 1);
    }

    private boolean hasEntryOf(long epoch, long fromIndex) {
        return lastEntryOf(epoch, fromIndex, Long.MAX_VALUE) >= fromIndex;
    }

    /** Index of the last entry of an epoch in a part of the log; the one before that part if it has none. */
    private long lastEntryOf(long epoch, long fromIndex, long toIndex) {
        ChangeLog log = store.log();
        long index = Math.min(log.last().index(), toIndex);
        while (index >= fromIndex && log.epochAt(index) > epoch) {
            index--;
        }
        return index >= fromIndex && log.epochAt(index) == epoch ? index : fromIndex - 1;
    }

    // ---- time

    /** Once, before anything is answered: an earlier start may have been told. */
    void begin() {
        StorageHistory told = known.remove(self);
        if (told != null) {
            judgeOwn(told, self.node());
        }
    }

    void tick(@Nullable Configuration committed, Lane checkpoint, long now) {
        if (isOutdated) {
            return;
        }
        if (showDueNanos - now <= 0) {
            showDueNanos = now + SHOW_NANOS;
            if (!present().equals(shown)) {
                show();
            }
        }
        if (keepDueNanos - now <= 0) {
            keepDueNanos = now + KEEP_NANOS;
            if (committed != null) {
                forgetAllBut(committed.allVoters());
            }
            save(checkpoint);
        }
    }

    private void save(Lane checkpoint) {
        List<Known> latest = histories();
        if (saveFailed || !latest.equals(kept)) {
            kept = latest;
            checkpoint.execute(() -> write(latest));
        }
    }

    /** A shortage leaves the previous file intact, so the node continues [D3]. A failed fsync is not caught. */
    private void write(List<Known> histories) {
        try {
            store.keepHistories(histories);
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

    /** The group's lanes have ended, its files are open: what was heard last is kept. */
    void end() {
        List<Known> latest = histories();
        if (saveFailed || !latest.equals(kept)) {
            write(latest);
        }
    }

    private void show() {
        if (!own.promises().isEmpty() && !isOutdated) {
            shown = present();
            StorageHistories message = new StorageHistories(List.of(new Known(self, shown)));
            connected.forEach(peer -> host.send(peer.node(), message));
        }
    }

    /** This node's own first. */
    private List<Known> histories() {
        List<Known> all = new ArrayList<>();
        if (!known.containsKey(self)) {
            all.add(new Known(self, present()));
        }
        known.forEach((member, history) -> all.add(new Known(member, history)));
        return all;
    }

    /** A storage that has been replaced or removed by a committed change counts no more, and nothing waits for it. */
    private void forgetAllBut(List<Member> voters) {
        known.keySet().retainAll(voters);
        apart.keySet().retainAll(voters);
        refused.retainAll(voters);
    }
}

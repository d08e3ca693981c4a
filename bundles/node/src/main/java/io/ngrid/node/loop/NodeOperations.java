package io.ngrid.node.loop;

import io.ngrid.api.NodeClosedException;
import io.ngrid.api.NodeId;
import io.ngrid.api.NodeState;
import io.ngrid.node.loop.lanes.Lane;
import io.ngrid.node.loop.snapshot.Verification;
import io.ngrid.spi.LogPosition;
import io.ngrid.spi.storage.Group;
import io.ngrid.spi.storage.Storage;
import io.ngrid.spi.storage.StorageReport;
import io.ngrid.spi.view.NodeStatus;
import io.ngrid.spi.view.Transferred;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * What operators and tools ask of a node; the event loop begins it. Any thread. An {@link IllegalStateException} as the answer says
 * why nothing was done.
 */
public final class NodeOperations {
    /** What a node knows of itself, on the event loop. */
    interface Self {
        /** Its ID. */
        NodeId id();

        /** Its storage, or null if that is not open. */
        @Nullable
        Storage storage();

        /** Whether it has failed, and serves nothing. */
        boolean isDegraded();

        NodeState state();

        /** Why it is in that state, as a sentence. */
        String reason();

        /** Its status as of now, which is published with that. */
        NodeStatus status();
    }

    /** Somebody waits for a status with everything up to an index, or until a time. */
    private record Asked(long index, long untilNanos, CompletableFuture<NodeStatus> answer) {}

    /** Something that only the leader begins, with its answer when it is complete. */
    private interface Change {
        void begin(ReplicatedGroup leading, CompletableFuture<String> answer);
    }

    /** Notes that this node is to go on alone [M7]. */
    public interface Wish {
        /**
         * Makes it durable; on a lane for files.
         *
         * @param last the end of this node's log
         * @param epoch the highest epoch that is known
         */
        void note(LogPosition last, long epoch);
    }

    private final Self self;
    private final NodeContext node;
    private final Lane loop;
    private final Succession succession;
    private final UpgradeWatch upgrades;
    private final MemberChanges changes;
    private final LostQuorum lost;
    private final Verification verification;
    private final Verification copying;
    private final List<Asked> asked = new ArrayList<>();

    NodeOperations(
            Self self,
            NodeContext node,
            Lane loop,
            Succession succession,
            UpgradeWatch upgrades,
            MemberChanges changes,
            LostQuorum lost,
            Verification verification,
            Verification copying) {
        this.self = self;
        this.node = node;
        this.loop = loop;
        this.succession = succession;
        this.upgrades = upgrades;
        this.changes = changes;
        this.lost = lost;
        this.verification = verification;
        this.copying = copying;
    }

    /** The node closes: nobody waits any longer. Event loop. */
    void end() {
        verification.end();
        copying.end();
        NodeClosedException closed = new NodeClosedException("node " + self.id() + " is closed");
        succession.end(closed);
        changes.end(closed);
        asked.forEach(one -> one.answer.completeExceptionally(closed));
        asked.clear();
    }

    /**
     * Answers those who wait for what this node has applied by now. Event loop.
     *
     * @return when the time of one of the others is over
     */
    long tick(long appliedIndex, long now) {
        if (asked.isEmpty()) {
            return Long.MAX_VALUE;
        }
        List<Asked> over = asked.stream()
                .filter(one -> one.index <= appliedIndex || one.untilNanos - now <= 0)
                .toList();
        asked.removeAll(over);
        over.forEach(one -> one.answer.complete(self.status()));
        return asked.stream().mapToLong(Asked::untilNanos).min().orElse(Long.MAX_VALUE);
    }

    /** Has the event loop answer; what it throws is the answer, too. */
    private <T> CompletableFuture<T> ask(Consumer<CompletableFuture<T>> question) {
        CompletableFuture<T> answer = new CompletableFuture<>();
        boolean open = loop.execute(() -> {
            try {
                question.accept(answer);
            } catch (IllegalStateException e) {
                answer.completeExceptionally(e);
            }
        });
        if (!open) {
            answer.completeExceptionally(new NodeClosedException("node " + self.id() + " is closed"));
        }
        return answer;
    }

    private CompletableFuture<String> change(Change change) {
        return ask(answer -> {
            ReplicatedGroup present = self.isDegraded() ? null : node.group();
            NodeId leader = present == null ? null : present.leader();
            if (present == null || leader == null) {
                throw new IllegalStateException("the cluster has no leader now: " + self.reason());
            }
            if (!leader.equals(self.id())) {
                throw new IllegalStateException(leader + " leads: do it there");
            }
            change.begin(present, answer);
        });
    }

    private ReplicatedGroup member() {
        ReplicatedGroup present = node.group();
        if (present == null || self.isDegraded()) {
            throw new IllegalStateException("node " + self.id() + " has no state to read: it is " + self.state());
        }
        return present;
    }

    /**
     * The status as it is when this node has applied everything up to an index.
     *
     * @param index the index; 0 for the status as of now
     * @param patienceNanos after this time the status comes as it is then
     */
    public CompletableFuture<NodeStatus> status(long index, long patienceNanos) {
        return ask(answer -> {
            if (self.storage() == null) {
                throw new NodeClosedException("node " + self.id() + " is closed");
            }
            asked.add(new Asked(index, node.now() + patienceNanos, answer));
        });
    }

    /**
     * Reads all files of the node, as far as they are known to be written, beside all else.
     *
     * @return what was found
     */
    public CompletableFuture<StorageReport> verify() {
        return ask(answer -> {
            ReplicatedGroup group = node.group();
            Storage storage = self.storage();
            if (group != null) {
                verification.begin(group.store()::verify, answer);
            } else if (storage != null && self.isDegraded()) { // nobody writes
                verification.begin(storage::verify, answer);
            } else {
                throw new IllegalStateException("node " + self.id() + " has nothing to verify: it is " + self.state());
            }
        });
    }

    /**
     * Has a checkpoint written that holds everything up to an index, unless there is one.
     *
     * @return completed when there is one; who waits no more cancels it
     */
    public CompletableFuture<Void> checkpoint(long index) {
        return ask(answer -> member().checkpoint(index, answer));
    }

    /** The current log time, which also advances while nothing is written [T1]. */
    public CompletableFuture<Long> logTime() {
        return ask(answer -> answer.complete(member().logTime()));
    }

    /**
     * Reads files of the state beside all else, one reader at a time.
     *
     * @param reader given the state's storage, and what it has to tell between small steps: that throws when the node closes
     */
    public <T> CompletableFuture<T> copy(BiFunction<Group, Consumer<String>, T> reader) {
        return ask(answer -> {
            Group store = member().store();
            copying.begin(step -> reader.apply(store, step), answer);
        });
    }

    /**
     * Has this node, which must lead, hand the leadership over [E6].
     *
     * @param to the voter that is to lead, or null for the highest that is ready
     * @return who leads then
     */
    public CompletableFuture<Transferred> transferLeadership(@Nullable NodeId to) {
        return ask(answer -> succession.transfer(to, node.group(), node.now(), answer));
    }

    /**
     * Raises the cluster's feature level without waiting for {@code upgrade.settle} [U1]. Only at the leader.
     *
     * @param withoutAbsent whether not to wait for voters that are away either
     * @return what it does, as a sentence
     */
    public CompletableFuture<String> upgrade(boolean withoutAbsent) {
        return change((leading, answer) -> answer.complete(upgrades.raise(leading, node.connections(), withoutAbsent)));
    }

    /**
     * Makes a learner a voter [M2], also in the place of a lost storage [M4]. Only at the leader.
     *
     * @param learner the learner
     * @return what was done, as a sentence
     */
    public CompletableFuture<String> promote(NodeId learner) {
        return change((leading, answer) -> changes.promote(learner, leading, node.connections(), node.now(), answer));
    }

    /**
     * Takes a node out of the cluster [M5]. Only at the leader.
     *
     * @param member the node
     * @return what was done, as a sentence
     */
    public CompletableFuture<String> remove(NodeId member) {
        return change((leading, answer) -> changes.remove(member, leading, node.connections(), node.now(), answer));
    }

    /**
     * Sets W [M3]. Only at the leader.
     *
     * @param value 1 to the number of voters, or 0 for a majority
     * @return what was done, as a sentence
     */
    public CompletableFuture<String> replicationQuorum(int value) {
        return change(
                (leading, answer) -> changes.replicationQuorum(value, leading, node.connections(), node.now(), answer));
    }

    /**
     * Says what may be lost if this node goes on alone, or has it do so at its next start [M7]. Only while no leader can be elected.
     *
     * @param wish notes that it is to be done, or null to look only
     * @return what there is, or what happens next
     */
    public CompletableFuture<String> forceRecover(@Nullable Wish wish) {
        return ask(answer -> {
            ReplicatedGroup group = node.group();
            if (group == null) {
                throw new IllegalStateException("node " + self.id() + " has no log that it can read: it is "
                        + self.state() + ". " + self.reason());
            }
            LostQuorum.Found found = lost.look(
                    LostQuorum.Own.of(node.self(), group, !self.isDegraded()), node.connections(), node.now());
            if (wish == null) {
                answer.complete(found.report());
            } else if (found.better() != null) {
                throw new IllegalStateException(
                        found.better() + " has more than this node, or is the sound one: do it there");
            } else {
                copying.begin(
                        step -> {
                            wish.note(found.last(), found.epoch());
                            return self.id() + " becomes a new cluster at its next start: restart it within an hour";
                        },
                        answer);
            }
        });
    }
}

package io.ngrid.node.loop.snapshot;

import io.ngrid.api.NodeId;
import io.ngrid.node.loop.lanes.GroupLanes;
import io.ngrid.node.loop.lanes.RateLimiter;
import io.ngrid.node.loop.lanes.RetryPause;
import io.ngrid.spi.LogPosition;
import io.ngrid.spi.Member;
import io.ngrid.spi.message.SnapshotAck;
import io.ngrid.spi.message.SnapshotChunk;
import io.ngrid.spi.storage.Checkpoints;
import io.ngrid.spi.storage.Snapshot;
import io.ngrid.spi.storage.StorageException;
import io.ngrid.spi.storage.UnfinishedException;
import java.util.Comparator;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends a leader's checkpoint to followers that its log can no longer reach [C1], in one epoch. The files are pinned while
 * that lasts, and the log behind them stays. Event loop; files are pinned on the checkpoint lane and read on the reader's.
 */
public final class SnapshotSending {
    private static final Logger LOG = LoggerFactory.getLogger(SnapshotSending.class);

    /** Bytes in a piece, at most. */
    public static final int PIECE_BYTES = 256 << 10;

    /** Bytes sent and not yet written by the follower, at most. */
    static final int WINDOW_BYTES = 16 * PIECE_BYTES;

    /** So long the files are kept for a follower that takes nothing. */
    static final long EXPIRES_NANOS = 60_000_000_000L;

    /** What it needs of its group. */
    public interface Host {
        /** Sends a piece. */
        void send(NodeId to, SnapshotChunk chunk);

        /** The log behind an index has to stay for a follower; 0: no more. */
        void pinned(Member to, long index);

        /** A follower has written more. */
        void moved(Member to, long bytes);
    }

    private static final class Transfer {
        final Member to;
        final RetryPause backoff = new RetryPause();

        @Nullable
        Snapshot snapshot;

        long sent;
        long acked;
        boolean connected = true;
        boolean reading;
        long servedNanos;
        long sentNanos;
        long movedNanos;
        boolean paused;
        /** Begins anew where the follower does. */
        Headway headway;

        Transfer(Member to, long now) {
            this.to = to;
            this.movedNanos = now;
            this.headway = new Headway(0, now);
        }
    }

    private final long epoch;
    private final Checkpoints checkpoints;
    private final GroupLanes lanes;
    private final long retryNanos;
    private final RateLimiter pace;
    private final Host host;
    private final Map<NodeId, Transfer> transfers = new TreeMap<>();
    private final Verification verification;
    private long verifiedIndex;
    private boolean ended;

    public SnapshotSending(
            long epoch, Checkpoints checkpoints, GroupLanes lanes, long retryNanos, RateLimiter pace, Host host) {
        this.epoch = epoch;
        this.checkpoints = checkpoints;
        this.lanes = lanes;
        this.retryNanos = retryNanos;
        this.pace = pace;
        this.host = host;
        this.verification = new Verification(lanes.lanes(), lanes.loop());
    }

    /**
     * A follower needs a snapshot, or, after a break, still does.
     *
     * @param firstIndex of the log: a snapshot that ends before it is of no use any more
     */
    public void needed(Member to, long firstIndex, long now) {
        Transfer known = transfers.get(to.node());
        if (known != null && known.to.equals(to) && !isBefore(known.snapshot, firstIndex)) {
            known.connected = true;
            known.movedNanos = now;
            Snapshot snapshot = known.snapshot;
            if (snapshot != null && known.acked == snapshot.length()) {
                known.acked = 0; // it could not install it
            }
            known.sent = known.acked;
            known.headway = new Headway(known.acked, now);
            pump(known, now);
            return;
        }
        if (known != null) {
            drop(known);
        }
        Transfer begun = new Transfer(to, now);
        transfers.put(to.node(), begun);
        pin(begun);
    }

    private static boolean isBefore(@Nullable Snapshot snapshot, long firstIndex) {
        return snapshot != null && snapshot.index() < firstIndex - 1;
    }

    private void pin(Transfer transfer) {
        lanes.checkpoint().execute(() -> {
            try {
                Snapshot snapshot = checkpoints.pin();
                lanes.loop().execute(() -> pinned(transfer, snapshot));
            } catch (UnfinishedException e) {
                lanes.loop().execute(() -> unreadable(transfer, null, e));
            }
        });
    }

    /** A shortage at this node postpones the transfer [D3]. The follower keeps what it has received. */
    private void unreadable(Transfer transfer, @Nullable Snapshot snapshot, UnfinishedException cause) {
        if (transfers.get(transfer.to.node()) == transfer && transfer.snapshot == snapshot) {
            pause(transfer, String.valueOf(cause.getMessage()), lanes.nanoTime());
        }
    }

    private void pinned(Transfer transfer, @Nullable Snapshot snapshot) {
        if (snapshot == null) {
            throw new IllegalStateException("the log begins behind its beginning, but there is no checkpoint");
        }
        if (ended || transfers.get(transfer.to.node()) != transfer) {
            close(snapshot);
            return;
        }
        transfer.snapshot = snapshot;
        transfer.movedNanos = lanes.nanoTime();
        transfer.sent = 0;
        transfer.acked = 0;
        transfer.headway = new Headway(0, transfer.movedNanos);
        LOG.info("state=sending_snapshot to={} index={} bytes={}", transfer.to, snapshot.index(), snapshot.length());
        host.pinned(transfer.to, snapshot.index());
        pump(transfer, lanes.nanoTime());
    }

    public void acked(Member from, SnapshotAck ack, long now) {
        Transfer transfer = transfers.get(from.node());
        Snapshot snapshot = transfer == null ? null : transfer.snapshot;
        if (transfer == null
                || snapshot == null
                || !transfer.to.equals(from)
                || ack.epoch() != epoch
                || !ack.snapshot().equals(position(snapshot))) {
            return;
        }
        if (ack.outcome() == SnapshotAck.Outcome.DAMAGED) {
            verify(transfer, snapshot);
            pause(transfer, now);
            return;
        }
        if (ack.outcome() == SnapshotAck.Outcome.FAILED) {
            pause(transfer, now);
            return;
        }
        if (ack.position() > snapshot.length()) {
            return;
        }
        if (ack.position() != transfer.acked) {
            transfer.movedNanos = now;
            transfer.sentNanos = now;
        }
        if (ack.position() > transfer.acked) {
            host.moved(from, ack.position() - transfer.acked);
        }
        boolean within = ack.position() >= transfer.acked && ack.position() <= transfer.sent;
        transfer.acked = ack.position();
        if (!within) { // it begins anew, or is further than was thought
            transfer.sent = ack.position();
            transfer.headway = new Headway(ack.position(), now);
        }
        pump(transfer, now);
    }

    /** [D2] Perhaps it was damaged here, where nobody has read it since: then this node must not lead. */
    private void verify(Transfer transfer, Snapshot snapshot) {
        if (snapshot.index() == verifiedIndex) {
            return; // it is the follower's disk
        }
        transfer.snapshot = null; // its files stay as long as they are read
        host.pinned(transfer.to, 0);
        CompletableFuture<Snapshot> answer = new CompletableFuture<>();
        answer.whenComplete((sound, failure) -> {
            if (!lanes.loop().execute(() -> verified(snapshot, failure))) {
                snapshot.close();
            }
        });
        verification.begin(
                reading -> {
                    snapshot.verify(reading);
                    return snapshot;
                },
                answer);
    }

    private void verified(Snapshot snapshot, @Nullable Throwable failure) {
        close(snapshot);
        if (failure instanceof StorageException damaged && !(failure instanceof UnfinishedException)) {
            throw damaged;
        }
        verifiedIndex = failure == null ? snapshot.index() : verifiedIndex;
    }

    /** The follower could not take it: later, and then the checkpoint of that day. */
    private void pause(Transfer transfer, long now) {
        pause(transfer, "it could not take it; its log says why", now);
    }

    private void pause(Transfer transfer, String reason, long now) {
        if (transfer.paused) {
            return;
        }
        release(transfer);
        transfer.paused = true;
        transfer.backoff.failed(now);
        LOG.warn(
                "state=snapshot_failed to={}: {}; tried again in {} s",
                transfer.to,
                reason,
                transfer.backoff.seconds());
    }

    public void disconnected(Member peer, long now) {
        Transfer transfer = transfers.get(peer.node());
        if (transfer != null && transfer.to.equals(peer)) {
            transfer.connected = false;
            transfer.movedNanos = now;
        }
    }

    /** The log has reached the follower. */
    public void done(Member to) {
        Transfer transfer = transfers.get(to.node());
        if (transfer != null && transfer.to.equals(to)) {
            LOG.info("state=snapshot_taken by={}", to);
            drop(transfer);
        }
    }

    public void tick(long now) {
        if (transfers.isEmpty()) {
            return;
        }
        for (Transfer transfer : transfers.values().toArray(new Transfer[0])) {
            if (transfer.paused) {
                if (transfer.backoff.isOver(now)) {
                    transfer.paused = false;
                    transfer.movedNanos = now;
                    pin(transfer);
                }
            } else if (now - transfer.movedNanos >= EXPIRES_NANOS && transfer.snapshot != null) {
                expire(transfer, now);
            } else if (transfer.sent > transfer.acked && now - transfer.sentNanos >= retryNanos) {
                transfer.sent = transfer.acked;
            }
        }
        transfers.values().stream() // whoever has waited longest comes first
                .sorted(Comparator.comparingLong(transfer -> transfer.servedNanos))
                .toList()
                .forEach(transfer -> pump(transfer, now));
    }

    /** When the pace allows the next piece; {@link Long#MAX_VALUE} if none waits for that. */
    public long nextNanos() {
        for (Transfer transfer : transfers.values()) {
            if (isSending(transfer)) {
                return pace.freeNanos();
            }
        }
        return Long.MAX_VALUE;
    }

    private boolean isSending(Transfer transfer) {
        Snapshot snapshot = transfer.snapshot;
        return snapshot != null
                && transfer.connected
                && !transfer.reading
                && transfer.sent < snapshot.length()
                && transfer.sent - transfer.acked < WINDOW_BYTES;
    }

    private void expire(Transfer transfer, long now) {
        LOG.warn(
                "state=snapshot_given_up to={}: it took nothing for {} s", transfer.to, EXPIRES_NANOS / 1_000_000_000L);
        if (transfer.connected) { // it may still want one
            pause(transfer, now);
        } else {
            drop(transfer);
        }
    }

    /** This node leads no more. */
    public void end() {
        ended = true;
        verification.end();
        for (Transfer transfer : transfers.values()) {
            close(transfer);
        }
        transfers.clear();
    }

    /** What is being sent; empty if nothing. */
    public String note() {
        StringBuilder note = new StringBuilder();
        for (Transfer transfer : transfers.values()) {
            Snapshot snapshot = transfer.snapshot;
            if (snapshot != null) {
                note.append(note.isEmpty() ? "" : "; ")
                        .append("sending a snapshot at ")
                        .append(position(snapshot))
                        .append(" to ")
                        .append(transfer.to.node())
                        .append(", ")
                        .append(transfer.acked >> 20)
                        .append(" of ")
                        .append(snapshot.length() >> 20)
                        .append(" MiB")
                        .append(transfer.headway.left(transfer.acked, snapshot.length(), lanes.nanoTime()));
            }
        }
        return note.toString();
    }

    private void drop(Transfer transfer) {
        transfers.remove(transfer.to.node());
        release(transfer);
    }

    private void release(Transfer transfer) {
        if (transfer.snapshot != null) {
            close(transfer);
            host.pinned(transfer.to, 0);
        }
    }

    private void close(Transfer transfer) {
        Snapshot snapshot = transfer.snapshot;
        transfer.snapshot = null;
        if (snapshot != null) {
            close(snapshot);
        }
    }

    /** Behind what is being read of it. */
    private void close(Snapshot snapshot) {
        if (!lanes.reader().execute(snapshot::close)) { // that lane has ended
            snapshot.close();
        }
    }

    private void pump(Transfer transfer, long now) {
        Snapshot snapshot = transfer.snapshot;
        if (snapshot == null || !isSending(transfer) || !pace.allows(now)) {
            return;
        }
        if (transfer.sent == transfer.acked) {
            transfer.sentNanos = now;
        }
        transfer.reading = true;
        transfer.servedNanos = now;
        long position = transfer.sent;
        lanes.reader().execute(() -> {
            try {
                byte[] bytes = snapshot.read(position, PIECE_BYTES);
                lanes.loop().execute(() -> read(transfer, snapshot, position, bytes));
            } catch (UnfinishedException e) {
                lanes.loop().execute(() -> {
                    transfer.reading = false;
                    unreadable(transfer, snapshot, e);
                });
            }
        });
    }

    private void read(Transfer transfer, Snapshot snapshot, long position, byte[] bytes) {
        transfer.reading = false;
        if (ended || transfer.snapshot != snapshot || !transfer.connected) {
            return;
        }
        long now = lanes.nanoTime();
        if (transfer.sent == position) {
            pace.took(bytes.length, now);
            host.send(
                    transfer.to.node(),
                    new SnapshotChunk(epoch, position(snapshot), snapshot.checkpointLength(), position, bytes));
            transfer.sent += bytes.length;
        }
        pump(transfer, now);
    }

    private static LogPosition position(Snapshot snapshot) {
        return new LogPosition(snapshot.epoch(), snapshot.index());
    }
}

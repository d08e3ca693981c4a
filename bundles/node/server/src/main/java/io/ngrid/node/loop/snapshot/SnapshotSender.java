package io.ngrid.node.loop.snapshot;

import io.ngrid.api.NodeId;
import io.ngrid.node.loop.lanes.GroupLanes;
import io.ngrid.node.loop.lanes.RateLimiter;
import io.ngrid.node.loop.lanes.RetryTimer;
import io.ngrid.node.rpc.SizeLimits;
import io.ngrid.spi.LogPosition;
import io.ngrid.spi.Member;
import io.ngrid.spi.message.SnapshotAck;
import io.ngrid.spi.message.SnapshotChunk;
import io.ngrid.spi.replication.ReplicationEvent;
import io.ngrid.spi.replication.ReplicationOptions;
import io.ngrid.spi.storage.Checkpoints;
import io.ngrid.spi.storage.Snapshot;
import io.ngrid.spi.storage.StorageException;
import io.ngrid.spi.storage.UnfinishedException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends the leader's checkpoint to followers that need entries it has already compacted [C1]. An instance lives for one
 * epoch. During a transfer the checkpoint's files are pinned, and the log after it is retained. Runs on the event loop;
 * files are pinned on the checkpoint lane and read on the reader lane.
 */
public final class SnapshotSender {
    private static final Logger LOG = LoggerFactory.getLogger(SnapshotSender.class);

    public static final int CHUNK_BYTES = 256 << 10;

    /** Maximum number of bytes sent but not yet written by the follower. */
    static final int WINDOW_BYTES = 16 * CHUNK_BYTES;

    /** How long the files stay pinned for a follower that makes no progress. */
    static final long IDLE_TIMEOUT_NANOS = 60_000_000_000L;

    private static final class Transfer {
        final Member to;
        final RetryTimer backoff = new RetryTimer();

        @Nullable
        Snapshot snapshot;

        long sent;
        long acked;
        boolean connected = true;
        boolean reading;
        long servedNanos;
        long sentNanos;
        long progressNanos;
        boolean paused;
        /** Reset whenever the follower's position jumps. */
        ProgressEstimate estimate;

        Transfer(Member to, long now) {
            this.to = to;
            this.progressNanos = now;
            this.estimate = new ProgressEstimate(0, now);
        }

        /** Continues from a position that the follower is assumed to have written. */
        void seek(long position, long now) {
            sent = position;
            acked = position;
            estimate = new ProgressEstimate(position, now);
        }
    }

    private final long epoch;
    private final int chunkBytes;
    private final Checkpoints checkpoints;
    private final GroupLanes lanes;
    private final long retryNanos;
    private final RateLimiter rateLimiter;
    private final BiConsumer<NodeId, SnapshotChunk> network;
    private final Consumer<ReplicationEvent> replication;
    private final Map<NodeId, Transfer> transfers = new TreeMap<>();
    private final BackgroundFileTask verifyTask;
    private long verifiedIndex;
    private boolean closed;

    /**
     * Creates the sender for an epoch.
     *
     * @param replication notified of progress, and of the index after which the log must be retained for a follower
     */
    public SnapshotSender(
            long epoch,
            SizeLimits limits,
            Checkpoints checkpoints,
            GroupLanes lanes,
            long retryNanos,
            RateLimiter rateLimiter,
            BiConsumer<NodeId, SnapshotChunk> network,
            Consumer<ReplicationEvent> replication) {
        this.epoch = epoch;
        this.chunkBytes = limits.scaled(CHUNK_BYTES);
        this.checkpoints = checkpoints;
        this.lanes = lanes;
        this.retryNanos = retryNanos;
        this.rateLimiter = rateLimiter;
        this.network = network;
        this.replication = replication;
        this.verifyTask = new BackgroundFileTask(lanes.lanes(), lanes.loop());
    }

    /**
     * Starts a transfer to a follower, or resumes it after an interruption.
     *
     * @param firstIndex the first index of the log; a snapshot that ends before it is useless
     */
    public void needed(Member to, long firstIndex, long now) {
        Transfer existing = transfers.get(to.node());
        if (existing != null && existing.to.equals(to) && !isBefore(existing.snapshot, firstIndex)) {
            existing.connected = true;
            existing.progressNanos = now;
            boolean installFailed = existing.snapshot != null && existing.acked == existing.snapshot.length();
            existing.seek(installFailed ? 0 : existing.acked, now);
            sendNext(existing, now);
            return;
        }
        if (existing != null) {
            drop(existing);
        }
        Transfer started = new Transfer(to, now);
        transfers.put(to.node(), started);
        pin(started);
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
            throw new IllegalStateException("the log is compacted, but there is no checkpoint");
        }
        if (closed || transfers.get(transfer.to.node()) != transfer) {
            close(snapshot);
            return;
        }
        transfer.snapshot = snapshot;
        transfer.progressNanos = lanes.nanoTime();
        transfer.seek(0, transfer.progressNanos);
        LOG.info("state=sending_snapshot to={} index={} bytes={}", transfer.to, snapshot.index(), snapshot.length());
        retainLog(transfer, snapshot.index());
        sendNext(transfer, lanes.nanoTime());
    }

    public void acked(Member from, SnapshotAck ack, long now) {
        Transfer transfer = transferTo(from);
        Snapshot snapshot = transfer == null ? null : transfer.snapshot;
        if (transfer == null
                || snapshot == null
                || ack.epoch() != epoch
                || !ack.snapshot().equals(position(snapshot))) {
            return;
        }
        if (ack.outcome() == SnapshotAck.Outcome.DAMAGED) {
            verify(transfer, snapshot);
        }
        if (ack.outcome() != SnapshotAck.Outcome.WANTED) {
            pause(transfer, now);
            return;
        }
        if (ack.position() > snapshot.length()) {
            return;
        }
        if (ack.position() != transfer.acked) {
            transfer.progressNanos = now;
        }
        transfer.sentNanos = now; // chunks are still arriving, and a resend would queue behind them
        if (ack.position() > transfer.acked) {
            replication.accept(new ReplicationEvent.SnapshotProgressed(from, ack.position() - transfer.acked));
        }
        boolean within = ack.position() >= transfer.acked && ack.position() <= transfer.sent;
        transfer.acked = ack.position();
        if (!within) { // the follower restarted, or is further ahead than assumed
            transfer.seek(ack.position(), now);
        }
        sendNext(transfer, now);
    }

    /** The local copy may be damaged. That starts the repair of a queue file [D6], whereas a corrupt checkpoint degrades this node [D2]. */
    private void verify(Transfer transfer, Snapshot snapshot) {
        if (snapshot.index() == verifiedIndex) {
            return; // already verified, so the follower's disk is at fault
        }
        transfer.snapshot = null; // the files stay pinned until verification ends
        retainLog(transfer, 0);
        CompletableFuture<Snapshot> result = new CompletableFuture<>();
        result.whenComplete((verifiedSnapshot, failure) -> {
            if (!lanes.loop().execute(() -> verified(snapshot, failure))) {
                snapshot.close();
            }
        });
        verifyTask.start(
                reading -> {
                    try {
                        snapshot.verify(reading);
                    } catch (UnfinishedException e) { // a later attempt can succeed, so the lane has not failed
                        result.completeExceptionally(e);
                    }
                    return snapshot;
                },
                result);
    }

    private void verified(Snapshot snapshot, @Nullable Throwable failure) {
        close(snapshot);
        if (failure instanceof StorageException corruption && !(failure instanceof UnfinishedException)) {
            throw corruption;
        }
        verifiedIndex = failure == null ? snapshot.index() : verifiedIndex;
    }

    /** The follower could not store the snapshot. Retries later, with the checkpoint that is current then. */
    private void pause(Transfer transfer, long now) {
        pause(transfer, "the follower could not store it; see its log", now);
    }

    private void pause(Transfer transfer, String reason, long now) {
        if (transfer.paused) {
            return;
        }
        release(transfer);
        transfer.paused = true;
        transfer.backoff.failed(now);
        LOG.warn("state=snapshot_failed to={}: {}; retrying in {} s", transfer.to, reason, transfer.backoff.seconds());
    }

    public void disconnected(Member peer, long now) {
        Transfer transfer = transferTo(peer);
        if (transfer != null) {
            transfer.connected = false;
            transfer.progressNanos = now;
        }
    }

    /** The follower has no use for this snapshot, now or later. */
    public void cancel(Member to) {
        Transfer transfer = transferTo(to);
        if (transfer != null) {
            drop(transfer);
        }
    }

    /** The follower can be replicated from the log again. */
    public void done(Member to) {
        Transfer transfer = transferTo(to);
        if (transfer != null) {
            LOG.info("state=snapshot_taken by={}", to);
            drop(transfer);
        }
    }

    public void tick(long now) {
        if (transfers.isEmpty()) {
            return;
        }
        for (Transfer transfer : List.copyOf(transfers.values())) {
            if (transfer.paused) {
                if (transfer.backoff.isDue(now)) {
                    transfer.paused = false;
                    transfer.progressNanos = now;
                    pin(transfer);
                }
            } else if (now - transfer.progressNanos >= IDLE_TIMEOUT_NANOS && transfer.snapshot != null) {
                expire(transfer, now);
            } else if (transfer.sent > transfer.acked && now - transfer.sentNanos >= resendNanos(transfer)) {
                transfer.sent = transfer.acked;
            }
        }
        transfers.values().stream() // least recently served first
                .sorted(Comparator.comparingLong(transfer -> transfer.servedNanos))
                .toList()
                .forEach(transfer -> sendNext(transfer, now));
    }

    /** One chunk can take longer than an election timeout on a slow link [E8]. */
    private long resendNanos(Transfer transfer) {
        return Math.max(
                retryNanos, ReplicationOptions.slowTransferNanos(Math.min(chunkBytes, transfer.sent - transfer.acked)));
    }

    /** When the rate limit allows the next chunk; {@link Long#MAX_VALUE} if no transfer is waiting for it. */
    public long nextNanos() {
        // This runs on every turn, and even an empty stream allocates.
        boolean sending = !transfers.isEmpty() && transfers.values().stream().anyMatch(this::isSending);
        return sending ? rateLimiter.nextAllowedNanos() : Long.MAX_VALUE;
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
                "state=snapshot_given_up to={}: no progress for {} s",
                transfer.to,
                IDLE_TIMEOUT_NANOS / 1_000_000_000L);
        if (transfer.connected) { // it may still need a snapshot
            pause(transfer, now);
        } else {
            drop(transfer);
        }
    }

    /** Cancels all transfers, because this node has stepped down. */
    public void stop() {
        closed = true;
        verifyTask.close();
        transfers.values().forEach(this::close);
        transfers.clear();
    }

    /** Describes the current transfers; empty if there are none. */
    public String describe() {
        List<String> notes = new ArrayList<>();
        for (Transfer transfer : transfers.values()) {
            Snapshot snapshot = transfer.snapshot;
            if (snapshot != null) {
                notes.add("sending a snapshot at " + position(snapshot) + " to " + transfer.to.node() + ", "
                        + transfer.estimate.describeBytes(transfer.acked, snapshot.length(), lanes.nanoTime()));
            }
        }
        return String.join("; ", notes);
    }

    /** Retains the log after the index for the follower; 0 releases it. */
    private void retainLog(Transfer transfer, long index) {
        replication.accept(new ReplicationEvent.SnapshotPinned(transfer.to, index));
    }

    private @Nullable Transfer transferTo(Member follower) {
        Transfer transfer = transfers.get(follower.node());
        return transfer != null && transfer.to.equals(follower) ? transfer : null;
    }

    private void drop(Transfer transfer) {
        transfers.remove(transfer.to.node());
        release(transfer);
    }

    private void release(Transfer transfer) {
        if (transfer.snapshot != null) {
            close(transfer);
            retainLog(transfer, 0);
        }
    }

    private void close(Transfer transfer) {
        if (transfer.snapshot != null) {
            close(transfer.snapshot);
            transfer.snapshot = null;
        }
    }

    /** Closes the snapshot after any pending reads. */
    private void close(Snapshot snapshot) {
        if (!lanes.reader().execute(snapshot::close)) { // the lane has stopped
            snapshot.close();
        }
    }

    private void sendNext(Transfer transfer, long now) {
        Snapshot snapshot = transfer.snapshot;
        if (snapshot == null || !isSending(transfer) || !rateLimiter.allows(now)) {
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
                byte[] bytes = snapshot.read(position, chunkBytes);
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
        if (closed || transfer.snapshot != snapshot || !transfer.connected) {
            return;
        }
        long now = lanes.nanoTime();
        if (transfer.sent == position) {
            rateLimiter.record(bytes.length, now);
            network.accept(
                    transfer.to.node(),
                    new SnapshotChunk(epoch, position(snapshot), snapshot.checkpointLength(), position, bytes));
            transfer.sent += bytes.length;
        }
        sendNext(transfer, now);
    }

    private static LogPosition position(Snapshot snapshot) {
        return new LogPosition(snapshot.epoch(), snapshot.index());
    }
}

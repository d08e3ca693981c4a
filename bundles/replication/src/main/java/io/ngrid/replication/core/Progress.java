package io.ngrid.replication.core;

import io.ngrid.spi.AdaptiveWindow;
import io.ngrid.spi.LogEntry;
import io.ngrid.spi.LogPosition;
import io.ngrid.spi.Member;
import io.ngrid.spi.message.ReplicationAck;
import io.ngrid.spi.message.ReplicationRequest;
import io.ngrid.spi.replication.ReplicationEffect;
import io.ngrid.spi.replication.ReplicationOptions;
import io.ngrid.spi.replication.ReplicationView;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The leader's view of one follower: its match index and the requests in flight [R4].
 *
 * <pre>
 * PROBE     one empty request is in flight; an ack leads to STREAM, a rejection to a lower PROBE or to SNAPSHOT
 * STREAM    requests are pipelined up to the in-flight limit; a rejection leads to PROBE
 * SNAPSHOT  the entries it needs have been compacted [C1], or it declines them [M12]; installing a snapshot leads to PROBE
 * any       a new connection leads to PROBE
 * </pre>
 *
 * <p>Retries are empty requests at the next index. They are cheap, and a rejection reveals that a request was lost.
 */
final class Progress {
    private static final Logger LOG = LoggerFactory.getLogger(Progress.class);

    /** Under load, the next entry carries the commit index within this time, so an announcement would be an extra message. */
    static final long ANNOUNCE_DELAY_NANOS = 2_000_000L;

    /** Limits {@link #catchUpBytes}, so that a batch does not take long enough for the disk to count as hung [D3]. */
    private static final int MAX_CATCH_UP_WINDOWS = 3;

    private final LogTail log;
    private final long epoch;
    private final LocalLog local;
    private final Member member;
    private final LagThrottle lag;
    private final Deque<InFlightRequest> inFlight = new ArrayDeque<>();
    private final AdaptiveWindow window;
    private Mode mode = Mode.PROBE;
    private boolean connected;
    private boolean probeInFlight;
    private boolean windowFull;

    private long inFlightBytes;

    /** The part of those bytes that waits for an impaired disk. It does not occupy the link, and the follower applies it for its local reads. */
    private long arrivedBytes;

    /** The bytes of the requests that the last acknowledgement covered in addition to its first. They have waited for the follower's disk. */
    private long jointlyFlushedBytes;

    private long match;
    private long next;
    private long waitingSinceNanos;
    private long batchDeadlineNanos = Long.MAX_VALUE;

    /** The leader's flushed index as last announced to this follower. */
    private long announcedFlushedIndex;

    private long knownCommitIndex;

    /** The commit index in the latest request. */
    private long sentCommitIndex;

    private long announceDeadlineNanos = Long.MAX_VALUE;

    private long echoedRound;

    /** The index of the snapshot being sent, or 0. */
    private long pinned;

    Progress(Member member, LocalLog local, long epoch, long next) {
        this.member = member;
        this.local = local;
        this.log = local.tail;
        this.epoch = epoch;
        this.next = next;
        long maxBytes = local.options.maxInFlightBytes();
        this.window = AdaptiveWindow.ofConnection(
                Math.min(ReplicationOptions.MIN_IN_FLIGHT_BYTES, maxBytes),
                maxBytes,
                AdaptiveWindow.MAX_TARGET_TIMEOUTS * local.options.retryNanos());
        this.lag = new LagThrottle(member, local.options.maxLagBytes(), local.options.lagTimeoutNanos());
    }

    Member member() {
        return member;
    }

    long match() {
        return match;
    }

    long echoedRound() {
        return echoedRound;
    }

    void onHeartbeatEcho(long round) {
        echoedRound = Math.max(echoedRound, round);
    }

    void onDiskStatus(boolean degraded, long lastIndex) {
        lag.setDiskDegraded(degraded);
        arrivedBytes = inFlight.stream()
                .filter(request -> request.lastIndex <= lastIndex)
                .mapToLong(InFlightRequest::bytes)
                .sum();
        windowFull = false;
    }

    void connected() {
        connected = true;
        // it may have installed a snapshot in the meantime
        probe(Math.max(match > 0 ? match + 1 : next, log.firstIndex()));
    }

    void disconnected() {
        connected = false;
        probe(next);
    }

    void pinned(long index) {
        pinned = index;
    }

    /** Returns whether a snapshot transfer is in progress. A transfer survives a brief disconnect. */
    boolean isPinned() {
        return pinned > 0;
    }

    void onSnapshotProgress(long bytes, long nowNanos) {
        if (pinned > 0) {
            lag.onSnapshotProgress(bytes, nowNanos);
        }
    }

    /**
     * Returns the index up to which it does not need the log. A disconnected follower retains only the entries after a
     * snapshot in transfer.
     */
    long releasable() {
        if (pinned > 0) {
            return Math.max(pinned, match);
        }
        if (!connected || lag.isAbandoned()) {
            return Long.MAX_VALUE;
        }
        return mode == Mode.SNAPSHOT ? log.firstIndex() - 1 : match;
    }

    void onAccepted(long index, Effects out, long nowNanos) {
        if (index > log.last().index()) {
            throw new IllegalStateException(member + " acknowledges " + index + " in epoch " + epoch
                    + ", the leader's log ends at " + log.last());
        }
        if (index > match) {
            if (match > 0) {
                lag.onAcked(log.bytesAfter(match) - log.bytesAfter(index), nowNanos);
            } else {
                lag.clear(); // its position is now known
            }
            match = index;
            waitingSinceNanos = nowNanos;
        }
        for (boolean first = true; !inFlight.isEmpty() && inFlight.getFirst().lastIndex <= match; first = false) {
            InFlightRequest acked = inFlight.removeFirst();
            jointlyFlushedBytes = first ? 0 : jointlyFlushedBytes + acked.bytes;
            inFlightBytes -= acked.bytes;
            arrivedBytes = Math.max(0, arrivedBytes - acked.bytes);
            window.onCompleted(acked.bytes, acked.mark, nowNanos - acked.sentNanos);
            windowFull = false;
        }
        next = Math.max(next, match + 1);
        if (mode == Mode.PROBE && match == next - 1) {
            mode = Mode.STREAM;
            probeInFlight = false;
        }
        if (mode == Mode.SNAPSHOT && match >= log.firstIndex() - 1) {
            probe(match + 1); // the rejection that triggered the snapshot was stale
        }
        if (pinned > 0 && match >= pinned) {
            pinned = 0;
            out.emit(new ReplicationEffect.SnapshotDone(member));
        }
    }

    void onRejected(long previousIndex, long hint, Effects out) {
        boolean stale =
                mode == Mode.PROBE ? previousIndex != next - 1 : previousIndex <= match || previousIndex >= next;
        if (stale || mode == Mode.SNAPSHOT) {
            return;
        }
        if (previousIndex < log.firstIndex()) {
            requestSnapshot(out);
            return;
        }
        long lower = Math.min(hint, previousIndex);
        if (previousIndex <= match) { // with durability "os", a power failure can lose acknowledged entries [R1]
            LOG.warn("follower={} has lost acknowledged entries {} to {}", member, lower, match);
            match = lower - 1;
        }
        lower = Math.max(match + 1, lower);
        probe(Math.max(lower, log.firstIndex()));
    }

    /** [M12] The request answers a probe, so it is stale in any other mode. */
    void onSnapshotRequested(Effects out) {
        if (connected && mode == Mode.PROBE) {
            requestSnapshot(out);
        }
    }

    /** Sends as many requests as the mode and the in-flight limit allow. */
    void sendPending(long commitIndex, EagerFollowerSelector selector, Effects out, long nowNanos) {
        if (!connected) {
            return;
        }
        skipCompacted();
        if (mode == Mode.PROBE && !probeInFlight) {
            probeInFlight = true;
            sendEmpty(commitIndex, out, nowNanos);
        }
        while (mode == Mode.STREAM && !windowFull && next <= log.last().index() && !shouldDelay(selector, nowNanos)) {
            stream(commitIndex, out, nowNanos);
        }
        announceCommit(commitIndex, out, nowNanos);
    }

    /** Sends the commit index if no entry is going to carry it, because the follower's consumers and listeners wait for it [R4]. */
    private void announceCommit(long commitIndex, Effects out, long nowNanos) {
        if (mode != Mode.STREAM
                || next <= log.last().index()
                || commitIndex <= Math.max(sentCommitIndex, knownCommitIndex)) {
            announceDeadlineNanos = Long.MAX_VALUE;
        } else if (announceDeadlineNanos == Long.MAX_VALUE) {
            announceDeadlineNanos = nowNanos + ANNOUNCE_DELAY_NANOS;
        } else if (nowNanos >= announceDeadlineNanos) {
            send(commitIndex, List.of(), out);
        }
    }

    /**
     * Returns whether to delay sending in order to batch entries. A follower that lacks many bytes is never delayed,
     * because it may be throttling writes [R7].
     */
    private boolean shouldDelay(EagerFollowerSelector selector, long nowNanos) {
        boolean delay = selector.mayDelay(this)
                && nowNanos < batchDeadlineNanos
                && log.bytesAfter(match) < EagerFollowerSelector.BATCH_BYTES;
        batchDeadlineNanos = delay
                ? Math.min(batchDeadlineNanos, nowNanos + EagerFollowerSelector.BATCH_DELAY_NANOS)
                : Long.MAX_VALUE;
        return delay;
    }

    /**
     * Updates the lag after every event. A connected follower whose position is unknown is assumed to lack the whole
     * log. An abandoned follower stays abandoned when the log is compacted past it.
     */
    void observe(long commitIndex, long nowNanos) {
        lag.setAwaitedBytes(inFlight.isEmpty() ? 0 : inFlight.getFirst().bytes);
        if (!hasKnownPosition() && (!connected || mode == Mode.SNAPSHOT)) {
            lag.pause(nowNanos);
        } else if (!lag.isAbandoned() || Math.max(match, pinned) >= log.firstIndex() - 1) {
            lag.observe(
                    lagBytes(),
                    backlogBytes(commitIndex),
                    commitIndex < log.last().index(),
                    nowNanos);
        }
    }

    /** Returns how many bytes may be proposed before this follower lags too far [R7]. */
    long proposalBudget() {
        return hasKnownPosition() ? lag.proposalBudget(lagBytes()) : Long.MAX_VALUE;
    }

    /** Returns whether the follower is connected and its position is known, or will be after its snapshot. */
    private boolean hasKnownPosition() {
        return connected && (pinned > 0 || (mode != Mode.SNAPSHOT && match > 0));
    }

    private long lagBytes() {
        return log.bytesAfter(Math.max(match, pinned));
    }

    private long backlogBytes(long commitIndex) {
        return mode == Mode.STREAM && next <= commitIndex ? log.bytesAfter(next - 1) - log.bytesAfter(commitIndex) : 0;
    }

    /** Returns whether writes no longer wait for it, although it is connected [R7]. */
    boolean isAbandoned() {
        return lag.isAbandoned();
    }

    /** Restarts probing if the log was compacted past the next index [R7]. */
    private void skipCompacted() {
        if (mode != Mode.SNAPSHOT && next < log.firstIndex()) {
            probe(log.firstIndex());
        }
    }

    /** Retries if a response is overdue. */
    void tick(long commitIndex, Effects out, long nowNanos) {
        skipCompacted();
        if (nowNanos >= retryNanos()) {
            sendEmpty(commitIndex, out, nowNanos);
        }
    }

    long deadlineNanos() {
        return Math.min(
                Math.min(batchDeadlineNanos, announceDeadlineNanos), Math.min(retryNanos(), lag.deadlineNanos()));
    }

    private long retryNanos() {
        boolean waiting = connected && (probeInFlight || !inFlight.isEmpty());
        return waiting ? waitingSinceNanos + local.options.retryNanos() : Long.MAX_VALUE;
    }

    ReplicationView.Progress view() {
        return new ReplicationView.Progress(
                member, match, next, inFlightBytes, connected, hasKnownPosition() && lag.isThrottled());
    }

    private void stream(long commitIndex, Effects out, long nowNanos) {
        long atDisk = Math.max(arrivedBytes, backlogBytes(commitIndex) > window.limit() ? catchUpBytes() : 0);
        long room = Math.min(window.limit() + atDisk, local.options.maxInFlightBytes()) - inFlightBytes;
        if (room <= 0) {
            windowFull = true;
            return;
        }
        // With several requests in a window, the link stays busy while the follower flushes one of them.
        long batchBytes = Math.max(window.limit() / 4, ReplicationOptions.MIN_IN_FLIGHT_BYTES);
        List<LogEntry> entries = log.entries(next, Math.min(local.options.maxBatchBytes(), Math.min(batchBytes, room)));
        if (entries.isEmpty()) {
            skipCompacted();
            probeInFlight = true;
            sendEmpty(commitIndex, out, nowNanos);
            return;
        }
        long bytes = 0;
        for (LogEntry entry : entries) {
            bytes += entry.size();
        }
        if (inFlightBytes + bytes > local.options.maxInFlightBytes() && !inFlight.isEmpty()) {
            windowFull = true; // an oversized entry is sent only when nothing else is in flight
            return;
        }
        if (inFlight.isEmpty()) {
            waitingSinceNanos = nowNanos;
        }
        send(commitIndex, entries, out);
        next += entries.size();
        inFlight.add(new InFlightRequest(next - 1, bytes, window.mark(), nowNanos));
        inFlightBytes += bytes;
    }

    /**
     * What a follower with a backlog of more than its window may also have in flight: the batch that its disk is writing, and the next one.
     * Otherwise a small window would cost it more fsyncs than the quorum needs, and it would fall behind on an equally fast disk [R7].
     */
    private long catchUpBytes() {
        return Math.min(2 * jointlyFlushedBytes, MAX_CATCH_UP_WINDOWS * window.limit());
    }

    private void sendEmpty(long commitIndex, Effects out, long nowNanos) {
        waitingSinceNanos = nowNanos;
        send(commitIndex, List.of(), out);
    }

    private void send(long commitIndex, List<LogEntry> entries, Effects out) {
        out.send(member, new ReplicationRequest(epoch, previous(), commitIndex, entries));
        sentCommitIndex = Math.min(commitIndex, next - 1 + entries.size());
        announceDeadlineNanos = Long.MAX_VALUE;
    }

    /**
     * Announces the leader's flushed index if the follower was sent those entries but has not acknowledged them. The
     * follower can then commit as soon as its own flush completes [R5].
     */
    long announceFlushedIndex(Effects out) {
        long flushed = log.flushedIndex();
        if (connected && mode == Mode.STREAM && flushed > Math.max(match, announcedFlushedIndex) && flushed < next) {
            announcedFlushedIndex = flushed;
            out.send(member, new ReplicationAck(epoch, local.self.storage(), true, flushed, 0));
        }
        return announcedFlushedIndex;
    }

    /** Records that the follower has derived the commit index up to the given index itself. */
    void updateKnownIndex(long index) {
        knownCommitIndex = Math.max(knownCommitIndex, index);
    }

    long sentIndex() {
        return mode == Mode.STREAM ? next - 1 : 0;
    }

    void onCommitAwaited(long index, long commitIndex, Effects out) {
        if (index <= sentIndex() && index > Math.max(sentCommitIndex, knownCommitIndex)) {
            send(commitIndex, List.of(), out);
        }
    }

    long knownIndex() {
        return knownCommitIndex;
    }

    private LogPosition previous() {
        return new LogPosition(log.epochAt(next - 1), next - 1);
    }

    private void probe(long from) {
        mode = Mode.PROBE;
        next = from;
        clear();
    }

    private void requestSnapshot(Effects out) {
        mode = Mode.SNAPSHOT;
        clear();
        out.emit(new ReplicationEffect.SnapshotNeeded(member));
        LOG.info(
                "follower={} state=behind firstIndex={}: it needs a snapshot, because it cannot catch up from the log",
                member,
                log.firstIndex());
    }

    private void clear() {
        probeInFlight = false;
        windowFull = false;
        batchDeadlineNanos = Long.MAX_VALUE;
        announceDeadlineNanos = Long.MAX_VALUE;
        inFlight.clear();
        inFlightBytes = 0;
        arrivedBytes = 0;
        jointlyFlushedBytes = 0;
    }

    private enum Mode {
        PROBE,
        STREAM,
        SNAPSHOT
    }

    private record InFlightRequest(long lastIndex, long bytes, long mark, long sentNanos) {}
}

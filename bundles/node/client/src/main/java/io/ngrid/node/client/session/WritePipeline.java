package io.ngrid.node.client.session;

import io.ngrid.node.command.Action;
import io.ngrid.node.command.QueueAction;
import io.ngrid.node.rpc.Rejection;
import io.ngrid.node.rpc.Request;
import io.ngrid.node.rpc.SizeLimits;
import java.util.List;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The queued and in-flight writes of a proxy, across its sessions. Assigns sequences, resends, and fills gaps [S1]. A
 * write keeps its sequence until it is settled [S3].
 *
 * <p>Polls and receives have a separate window, because their elements travel in the other direction, and a batch can take seconds. While it is
 * full, other calls overtake those that have no defined position [R8].
 */
final class WritePipeline {
    private final SizeLimits limits;
    private final Consumer<Request> out;
    private final TreeMap<Long, PendingWrite> queue = new TreeMap<>();
    private final TreeMap<Long, PendingWrite> overtakable = new TreeMap<>();
    final ResendTimer resendTimer = new ResendTimer();
    final CallWindow flow;
    private final CallWindow consumerFlow;
    private final ReceiveSizes receiveSizes;
    private long queuedBytes;
    private UUID session;
    private SequenceWindow window;
    private int resendCount; // writes in flight that must be resent

    /** The last write that has timed out on this connection. It occupies the network and the log until it or a later one is answered. */
    private @Nullable PendingWrite abandoned;

    private long abandonedBytes;

    WritePipeline(UUID session, SizeLimits limits, FlowLimits flowLimits, Consumer<Request> out) {
        this.flow = new CallWindow(flowLimits, limits.windowBytes());
        this.consumerFlow = new CallWindow(flowLimits, limits.windowBytes());
        this.receiveSizes = new ReceiveSizes(flowLimits.maxWindowNanos());
        this.limits = limits;
        this.window = new SequenceWindow(limits);
        this.session = session;
        this.out = out;
    }

    UUID session() {
        return session;
    }

    SequenceWindow window() {
        return window;
    }

    CallWindow flowOf(PendingWrite write) {
        return write.consumes() ? consumerFlow : flow;
    }

    void restartConsumerWindow() {
        consumerFlow.restart();
    }

    /** Switches to a new session. Nothing may be in flight; queued writes carry over. */
    void startSession(UUID newSession) {
        if (window.size() > 0) {
            throw new IllegalStateException(
                    "session " + session + " ends with " + window.size() + " operations in flight");
        }
        window = new SequenceWindow(limits); // first, because it can run out of memory
        session = newSession;
        forgetAbandoned();
        resendTimer.reset();
    }

    // ---- queued writes

    void add(PendingWrite write) {
        write.phase = PendingWrite.Phase.QUEUED;
        queueOf(write).put(write.arrival, write);
        queuedBytes += write.bytes();
    }

    private TreeMap<Long, PendingWrite> queueOf(PendingWrite write) {
        return write.isOvertakable() ? overtakable : queue;
    }

    void clearQueue() {
        queue.clear();
        overtakable.clear();
        queuedBytes = 0;
    }

    int queuedCount() {
        return queue.size() + overtakable.size();
    }

    long queuedBytes() {
        return queuedBytes;
    }

    /** The oldest queued write that no other may overtake. */
    @Nullable
    PendingWrite first() {
        if (!overtakable.isEmpty()
                && consumerFlow.room() > 0
                && (queue.isEmpty() || overtakable.firstKey() < queue.firstKey())) {
            return overtakable.firstEntry().getValue();
        }
        return queue.isEmpty() ? null : queue.firstEntry().getValue();
    }

    /**
     * Whether the first queued write may be sent. Nothing overtakes a write that awaits a resend, since that would only
     * cause a gap.
     */
    boolean admits(PendingWrite first) {
        // A small write finds out why the leader does not answer abandoned ones.
        boolean probes = window.size() == 0 && first.bytes() <= limits.largeResultBytes();
        return resendCount == 0
                && window.admits(first)
                && (flowOf(first).room() > abandonedBytes || window.hasReserveFor(first) || probes);
    }

    void sendFirst(PendingWrite write, long connection, long now) {
        dequeue(write);
        window.add(write);
        flowOf(write).charge(write, write.consumes() ? consumerFlow.expectedAnswerBytes() : write.resultBytes, now);
        write.phase = PendingWrite.Phase.IN_FLIGHT;
        write.maxElements = receiveSizes.limit(write);
        send(write, connection);
    }

    void dequeue(PendingWrite write) {
        if (queueOf(write).remove(write.arrival) != write) {
            throw new IllegalStateException("write " + write.id + " is not queued");
        }
        queuedBytes -= write.bytes();
    }

    // ---- in flight

    @Nullable
    PendingWrite inFlight(UUID sessionId, long sequence) {
        return sessionId.equals(session) ? window.get(sequence) : null;
    }

    /** Records a response, and returns its write unless that is settled. */
    @Nullable
    PendingWrite onResponse(UUID sessionId, long sequence, long now) {
        if (abandoned != null && sequence >= abandoned.sequence && sessionId.equals(session)) {
            measure(abandoned, now);
            forgetAbandoned();
        }
        return inFlight(sessionId, sequence);
    }

    private void forgetAbandoned() {
        abandoned = null;
        abandonedBytes = 0;
    }

    private void measure(PendingWrite write, long now) {
        if (write.attempts == 1) {
            flowOf(write).onAnswered(write, now);
        }
    }

    /** Resends all writes in flight, in order, after a change of leader or connection. */
    void resendAll(long connection) {
        forgetAbandoned();
        for (PendingWrite write : window.from(0)) {
            write.unansweredAttempts = 0;
            send(write, connection);
        }
    }

    /** Records that an attempt was not executed [S4]. */
    void onRejected(PendingWrite write, Rejection rejection) {
        if (write.knownNotExecuted()) {
            throw new IllegalStateException(
                    "sequence " + write.sequence + " was sent " + write.attempts + " times but rejected more often");
        }
        write.rejectedAttempts++;
        write.rejection = rejection;
    }

    /** Handles a response that requires another attempt after the backoff. */
    void resendLater(PendingWrite write, long now) {
        countResponse(write);
        markForResend(write);
        resendTimer.scheduleAfterBackoff(now);
    }

    /** Handles a response that requires another attempt without a backoff. */
    void resendSoon(PendingWrite write, long now) {
        countResponse(write);
        markForResend(write);
        resendTimer.scheduleSoon(now);
    }

    /**
     * Resends from the start of a gap, unless another attempt of the write is in flight or scheduled. Every write after a gap reports it, and
     * each of those responses would otherwise add the whole window to the log again.
     */
    void onGap(PendingWrite write, long from, long now) {
        countResponse(write);
        if (write.unansweredAttempts == 0 && !write.needsResend) {
            window.from(from).forEach(this::markForResend);
            resendTimer.scheduleSoon(now);
        }
    }

    /** A late response from an earlier connection makes the count too low, which only causes an additional resend. */
    private static void countResponse(PendingWrite write) {
        write.unansweredAttempts = Math.max(0, write.unansweredAttempts - 1);
    }

    private void markForResend(PendingWrite write) {
        resendCount += write.needsResend ? 0 : 1;
        write.needsResend = true;
    }

    private void clearResendMark(PendingWrite write) {
        resendCount -= write.needsResend ? 1 : 0;
        write.needsResend = false;
    }

    /** Records that this many elements of a result have arrived, and that more will follow. */
    void onPart(PendingWrite write, int elements, long now) {
        // The last of the queued receives waits for all others, so together they must arrive in time.
        double rounds = 1 + consumerFlow.roundsFor(overtakable.size());
        receiveSizes.onPart(write, elements, (long) ((now - write.sentNanos) * rounds));
    }

    /** The heap that the incomplete polled batches need. An asynchronous or returnable poll keeps its elements while they are decoded, so it counts twice. */
    long polledBytes() {
        return window.from(0).stream()
                .filter(write -> write.action instanceof QueueAction.Poll)
                .mapToLong(write -> write.parts.bytes()
                        * ((write.blocksCaller || write.waits()) && write.processed == null ? 1 : 2))
                .sum();
    }

    /** Frees the elements that have arrived, after the node has run out of memory. A poll may have caused that, so its elements return. */
    void dropParts() {
        for (PendingWrite write : window.from(0)) {
            if (write.parts.hasBegun() && write.action instanceof QueueAction.Poll) {
                write.returning = true;
            }
            write.parts.clear();
        }
    }

    /** Settles a write that has a result with these bodies. */
    void onExecuted(PendingWrite write, List<byte[]> bodies, long now) {
        measure(write, now);
        if (write.consumes()) {
            consumerFlow.recordAnswer(Action.totalBytes(bodies));
            receiveSizes.onReceived(write, bodies.size());
        }
        if (write.processed != null && !bodies.isEmpty()) {
            window.keep(write, write.processed, now);
        }
        settle(write);
    }

    /** Keeps charging a write that is about to be settled without a response. */
    void onTimedOut(PendingWrite write) {
        if (write.unansweredAttempts > 0) {
            abandonedBytes += write.bytes();
            abandoned = abandoned == null || write.sequence > abandoned.sequence ? write : abandoned;
        }
    }

    void settle(PendingWrite write) {
        clearResendMark(write);
        window.settle(write);
        flowOf(write).release(write);
    }

    /** Releases the polls that were processed, and resends the marked writes if the timer is due. */
    void tick(long now, long connection) {
        window.releaseProcessed(now);
        if (resendTimer.fireIfDue(now)) {
            for (PendingWrite write : window.from(0)) {
                if (write.needsResend) {
                    send(write, connection);
                }
            }
        }
    }

    private void send(PendingWrite write, long connection) {
        boolean resent = write.attempts > 0;
        write.attempts++;
        write.unansweredAttempts++;
        clearResendMark(write);
        // a wake is valid only on its connection [S5]
        long wake = write.wakeConnection == connection ? write.wake : 0;
        List<Long> closed = window.closed();
        Action action = write.request();
        out.accept(new Request.Write(session, write.sequence, window.reportedFloor(), closed, resent, wake, action));
    }
}

package io.ngrid.node.client.session;

import io.ngrid.api.NodeId;
import io.ngrid.node.command.Action;
import io.ngrid.node.command.Command;
import io.ngrid.node.command.CommandCodec;
import io.ngrid.node.command.CompositeAction;
import io.ngrid.node.command.DeliveryAction;
import io.ngrid.node.command.ElementAction;
import io.ngrid.node.command.LockAction;
import io.ngrid.node.command.Outcome;
import io.ngrid.node.command.Query;
import io.ngrid.node.command.QueueAction;
import io.ngrid.node.command.Result;
import io.ngrid.node.rpc.Request;
import io.ngrid.node.rpc.Response;
import io.ngrid.node.rpc.SizeLimits;
import io.ngrid.spi.FeatureLevel;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;

/** Drives a proxy. The test plays the leader and controls the clock. */
final class ProxyScript implements ClientProxy.Out {
    static final long MILLI = 1_000_000;
    static final long TIMEOUT = 10_000;

    /** Monotonic time wraps around soon after the start of each test. */
    private static final long START = Long.MAX_VALUE - 30 * MILLI;

    private static final PendingCall.Owner NO_OWNER = () -> 0;

    private final List<String> sent = new ArrayList<>();
    private int sessions = 1;
    private long now = START;
    private long epoch;
    final ClientProxy proxy;
    int level = FeatureLevel.LATEST;
    String olderNodes = "";
    long maxPolledBytes = Long.MAX_VALUE;

    /** The windows have their maximum size from the start. */
    ProxyScript() {
        this(new FlowLimits(SizeLimits.DEFAULT.windowBytes(), TIMEOUT * MILLI, 0));
    }

    ProxyScript(FlowLimits flow) {
        proxy = new ClientProxy(session(1), 5, SizeLimits.DEFAULT, flow, this, START);
    }

    static UUID session(int number) {
        return new UUID(0, number);
    }

    // ---- callers

    PendingWrite offer(String element) {
        return offer(element, TIMEOUT);
    }

    PendingWrite offer(String element, long timeoutMillis) {
        return submit(new PendingWrite(offerOf(element), now, 0, timeoutMillis * MILLI, NO_OWNER));
    }

    PendingWrite offerOfBytes(int size) {
        return offerOfBytes(size, 0);
    }

    PendingWrite offerOfBytes(int size, int thread) {
        QueueAction.Offer offer = new QueueAction.Offer("q", List.of(new byte[size]));
        return submit(new PendingWrite(offer, now, 0, TIMEOUT * MILLI, () -> thread));
    }

    PendingWrite offerBy(int thread) {
        return submit(new PendingWrite(offerOf("by " + thread), now, 0, TIMEOUT * MILLI, () -> thread));
    }

    PendingWrite offerWithNextBy(int thread) {
        PendingWrite write = new PendingWrite(offerOf("by " + thread), now, 0, TIMEOUT * MILLI, () -> thread);
        write.joinsNext = true;
        return submit(write);
    }

    PendingWrite renewLock() {
        PendingWrite renewal =
                new PendingWrite(new LockAction.Renew("l", 1, TIMEOUT * MILLI), now, 0, TIMEOUT * MILLI, NO_OWNER);
        renewal.renews = true;
        return submit(renewal);
    }

    PendingWrite poll() {
        return submit(new PendingWrite(new QueueAction.Poll("q", 1), now, 0, TIMEOUT * MILLI, NO_OWNER));
    }

    PendingWrite write(Action action) {
        return submit(new PendingWrite(action, now, 0, TIMEOUT * MILLI, NO_OWNER));
    }

    PendingWrite receive() {
        return receive(new DeliveryAction.Receive("q", 2, 1_000 * MILLI));
    }

    PendingWrite receive(DeliveryAction.Leasing receive) {
        return submit(new PendingWrite(receive, now, 0, TIMEOUT * MILLI, NO_OWNER));
    }

    PendingWrite pollWaiting(long waitMillis) {
        return submit(
                new PendingWrite(new QueueAction.Poll("q", 1), now, waitMillis * MILLI, TIMEOUT * MILLI, NO_OWNER));
    }

    /** A poll of a queue that this node's replica shows as empty. */
    PendingWrite pollWaitingFirst(long waitMillis) {
        PendingWrite write =
                new PendingWrite(new QueueAction.Poll("q", 1), now, waitMillis * MILLI, TIMEOUT * MILLI, NO_OWNER);
        write.waitsFirst = true;
        return submit(write);
    }

    PendingWrite offerWaiting(String element, long waitMillis) {
        return submit(new PendingWrite(offerOf(element), now, waitMillis * MILLI, TIMEOUT * MILLI, NO_OWNER));
    }

    PendingWrite awaitTurn() {
        return submit(PendingWrite.turn("q", false, now, 3_600_000 * MILLI, NO_OWNER));
    }

    PendingWrite stepInTurn(PendingWrite turn) {
        PendingWrite step = new PendingWrite(
                new CompositeAction.Atomically(List.of(), List.of(offerOf("a"))), now, 0, TIMEOUT * MILLI, NO_OWNER);
        step.useWakeOf(turn);
        return submit(step);
    }

    PendingRead size() {
        return size(TIMEOUT);
    }

    PendingRead size(long timeoutMillis) {
        return submit(new PendingRead(new Query.QueueSize("q"), now, timeoutMillis * MILLI, NO_OWNER));
    }

    PendingRead get(int keyBytes) {
        return submit(new PendingRead(new Query.Get("m", new byte[keyBytes]), now, TIMEOUT * MILLI, NO_OWNER));
    }

    private <P extends PendingCall<?>> P submit(P call) {
        proxy.submit(call, now);
        return call;
    }

    void withdraw(PendingCall<?> call) {
        proxy.cancel(call, now);
    }

    private static QueueAction.Offer offerOf(String element) {
        return new QueueAction.Offer("q", List.of(element.getBytes(StandardCharsets.UTF_8)));
    }

    // ---- the leader and the clock

    void leader(String node) {
        proxy.onLeaderChange(new NodeId(node), ++epoch, "", now);
    }

    /** Connects a leader, opens the session, and clears the recorded requests. */
    ProxyScript connected() {
        leader("n3");
        respond(new Response.Opened(session(sessions)));
        sent.clear();
        return this;
    }

    void noLeader(String why) {
        proxy.onLeaderChange(null, epoch, why, now);
    }

    void respond(Response response) {
        proxy.onResponse(response, now);
    }

    void executed(long sequence) {
        executed(sequence, new Result.Flag(true));
    }

    void executed(long sequence, Result result) {
        respond(new Response.Executed(session(sessions), sequence, result, List.of()));
    }

    /** Reports that this node has applied an operation which is on enough disks. */
    void applied(int session, long sequence, Result result) {
        Command command =
                new Command.Execute(session(session), sequence, 1, List.of(), List.of(), new QueueAction.Poll("q", 1));
        proxy.onApplied(CommandCodec.encode(command), new Outcome.Executed(result), now);
    }

    void polled(long sequence, String element) {
        respond(new Response.Executed(
                session(sessions),
                sequence,
                new Result.Polled(1, List.of(99L)),
                List.of(element.getBytes(StandardCharsets.UTF_8))));
    }

    void received(long sequence, long... elements) {
        List<Long> all = Arrays.stream(elements).boxed().toList();
        Result result =
                new Result.Received(1, 33, all, all.stream().map(element -> 1L).toList());
        respond(new Response.Executed(
                session(sessions),
                sequence,
                result,
                all.stream().map(element -> new byte[1]).toList()));
    }

    void empty(long sequence) {
        respond(new Response.ReadEmpty(session(sessions), sequence));
    }

    void full(long sequence) {
        executed(sequence, new Result.Flag(false));
    }

    void reject(long sequence, Response.RejectReason reason) {
        respond(new Response.NotExecuted(session(sessions), sequence, reason, "rejected by the leader"));
    }

    void gap(long sequence, long from) {
        respond(new Response.Gap(session(sessions), sequence, from));
    }

    void wake(long number) {
        respond(new Response.Wake("q", false, number));
    }

    /** Advances the clock, and ticks the proxy at each of its deadlines. */
    void advanceMillis(long millis) {
        advanceNanos(millis * MILLI);
    }

    void advanceNanos(long nanos) {
        long end = now + nanos;
        while (proxy.nextTickNanos() - end <= 0) {
            now = Math.max(0, proxy.nextTickNanos() - now) + now;
            proxy.tick(now);
        }
        now = end;
    }

    void release() {
        proxy.release(now);
    }

    void retire() {
        proxy.retire(now);
    }

    void close() {
        proxy.close(now);
    }

    // ---- recorded requests

    /** Returns the requests sent since the last call. */
    List<String> sent() {
        List<String> copy = List.copyOf(sent);
        sent.clear();
        return copy;
    }

    static Throwable errorOf(CompletableFuture<?> call) {
        if (!call.isCompletedExceptionally()) {
            throw new AssertionError("no error: " + call);
        }
        return call.handle((value, error) -> error).join();
    }

    @Override
    public void send(Request request) {
        sent.add(text(request));
    }

    @Override
    public void complete(Runnable completion) {
        completion.run();
    }

    @Override
    public int level() {
        return level;
    }

    @Override
    public String olderNodes() {
        return olderNodes;
    }

    @Override
    public long maxPolledBytes() {
        return maxPolledBytes;
    }

    @Override
    public UUID newSession() {
        return session(++sessions);
    }

    private static String text(Request request) {
        if (request instanceof Request.Open open) {
            return "open " + open.session().getLeastSignificantBits() + " start " + open.start();
        }
        if (request instanceof Request.Write write) {
            return "write " + write.sequence() + " floor " + write.floor()
                    + (write.closed().isEmpty() ? "" : " closed " + write.closed())
                    + (write.resent() ? " resent" : "")
                    + (write.wake() == 0 ? "" : " wake " + write.wake()) + " " + text(write.action());
        }
        if (request instanceof Request.Read read) {
            return "read " + read.read() + " after " + read.after();
        }
        if (request instanceof Request.Interest interest) {
            return "interest " + (interest.room() ? "room " : "elements ") + interest.waiters();
        }
        Request.Decline decline = (Request.Decline) request;
        return "decline " + decline.wake();
    }

    private static String text(Action action) {
        if (action instanceof DeliveryAction.Nack nack) {
            return (nack.counted() ? "nack " : "release ") + nack.delivery().sequence() + " receipt "
                    + nack.delivery().receipt();
        }
        if (action instanceof DeliveryAction.Receive receive && receive.max() == 0) {
            return "invalid receive";
        }
        if (action instanceof ElementAction.ReturnPolled) {
            return "return";
        }
        if (action instanceof LockAction.Renew) {
            return "renew";
        }
        if (action instanceof QueueAction.Poll poll && poll.queue().isEmpty()) {
            return "invalid poll";
        }
        return action instanceof QueueAction.Offer offer
                ? "offer " + new String(offer.bodies().get(0), StandardCharsets.UTF_8)
                : "poll";
    }

    void recover() {
        proxy.recover(now);
    }
}

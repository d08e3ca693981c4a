package io.ngrid.node.loop.relay;

import io.ngrid.api.Names;
import io.ngrid.node.client.Opening;
import io.ngrid.node.command.Action;
import io.ngrid.node.command.ByteWriter;
import io.ngrid.node.command.Command;
import io.ngrid.node.command.QueueAction;
import io.ngrid.node.rpc.ClientCodec;
import io.ngrid.node.rpc.ClientLimits;
import io.ngrid.node.rpc.Rejection;
import io.ngrid.node.rpc.Request;
import io.ngrid.node.rpc.Response;
import io.ngrid.node.state.CatalogView;
import io.ngrid.node.state.GridState;
import io.ngrid.node.state.WriteCost;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Checks the requests of one connection before they reach the leader, which trusts the requests of nodes [K4] [K5]. Event loop only.
 */
final class RequestScreen {
    /** The largest call has a key and a value for every 16 bytes. */
    private static final long MAX_ITEMS = ByteWriter.MAX_COUNT + (1 << 16);

    /** A client may report its new waits before the end of its earlier ones. */
    static final int MAX_WAIT_LISTS = 2 * ClientLimits.MAX_WAIT_LISTS;

    /** More waiting calls get their wakes one after another. */
    private static final int MAX_WAITERS = 16;

    /** A client repeats a rejected opening at most ten times a second. */
    private static final int MAX_OPENINGS_PER_SECOND = 20;

    private static final long SECOND = 1_000_000_000L;

    /**
     * The outcome for one frame.
     *
     * @param bodies what to forward
     * @param operations their number of operations
     * @param cost what they count in a window
     * @param denials what the relay answers itself
     */
    record Screened(List<byte[]> bodies, int operations, long cost, List<Response> denials) {}

    private record WaitList(String name, boolean room) {}

    private final ClientLimits limits;
    private final AuditedCalls audited;
    private final UsedQueues used;
    private final Set<WaitList> waitLists = new HashSet<>();
    private long secondNanos;
    private int openings;

    RequestScreen(ClientLimits limits, AuditedCalls audited, UsedQueues used, long now) {
        this.used = used;
        this.audited = audited;
        this.limits = limits;
        secondNanos = now;
    }

    void tick(Permissions permissions, CatalogView catalog, long now) {
        used.tick(
                () -> waitLists.stream()
                        .filter(list -> !list.room)
                        .map(list -> Request.Interest.queueOf(list.name))
                        .filter(permissions::mayConsume),
                catalog,
                now);
    }

    /** The next leader has no wait lists of this client. */
    void onLinkChange() {
        waitLists.clear();
    }

    /** @throws IllegalArgumentException if no client that follows the protocol sends this */
    Screened screen(byte[] body, Permissions permissions, GridState state, long now) {
        List<Request> received = ClientCodec.decodeRequests(body, MAX_ITEMS);
        require(
                received.stream().mapToLong(Request::operations).sum() <= Request.MAX_WRITES_IN_FLIGHT,
                "too many operations in a frame");
        List<Request> forwarded = new ArrayList<>(received.size());
        List<Response> denials = new ArrayList<>();
        for (Request request : received) {
            validate(request, now);
            admit(request, permissions, state, forwarded, denials);
        }
        int operations = 0;
        long copies = 0;
        boolean unchanged = forwarded.size() == received.size();
        for (int i = 0; i < forwarded.size(); i++) {
            audited.forwarded(forwarded.get(i), state);
            used.forwarded(forwarded.get(i), state);
            operations += forwarded.get(i).operations();
            copies += state.hasSubscriptions() ? copies(forwarded.get(i), state) : 0;
            unchanged = unchanged && forwarded.get(i).equals(received.get(i));
        }
        List<byte[]> bodies = unchanged
                ? List.of(body)
                : forwarded.stream().map(ClientCodec::encode).toList();
        return new Screened(
                bodies,
                operations,
                Action.totalBytes(bodies) + (operations + copies) * limits.operationBytes(),
                denials);
    }

    private void validate(Request request, long now) {
        switch (request) {
            case Request.Write write -> {
                requireWindow(write.sequence(), 1, write.floor(), write.closed());
                require(write.action().bytes() <= limits.sizes().encodedCallBytes(), "a call that is too large");
            }
            case Request.Batch(Command.Batch batch, byte[] _) -> {
                requireWindow(batch.first(), batch.count(), batch.floor(), batch.closed());
                require(batch.readEmpty().isEmpty(), "a batch with the leader's part");
            }
            case Request.Read read ->
                require(
                        read.query().bytes() <= limits.sizes().payloadBytes() && read.timeoutMillis() > 0,
                        "an invalid read");
            case Request.Interest interest -> {
                WaitList list = new WaitList(interest.queue(), interest.room());
                var _ = interest.waiters() > 0 ? waitLists.add(list) : waitLists.remove(list);
                require(
                        interest.waiters() >= 0 && interest.queue().length() <= Names.MAX_LOCK_NAME,
                        "an invalid wait list");
                require(waitLists.size() <= MAX_WAIT_LISTS, "waits on more than " + MAX_WAIT_LISTS + " queues");
            }
            case Request.Open _, Request.Resume _, Request.Close _ -> {
                if (now - secondNanos >= SECOND) {
                    secondNanos = now;
                    openings = 0;
                }
                require(++openings <= MAX_OPENINGS_PER_SECOND, "too many requests for sessions");
            }
            case Request.Decline _ -> {}
        }
    }

    /** The window bounds what the state keeps for a session [S1]. */
    private static void requireWindow(long first, int count, long floor, List<Long> closed) {
        long end = floor + Request.MAX_WRITES_IN_FLIGHT;
        require(first >= floor && first + count <= end, "a sequence outside its window");
        require(
                closed.size() <= Request.MAX_WRITES_IN_FLIGHT && closed.stream().allMatch(sequence -> sequence < end),
                "a closed sequence outside its window");
    }

    private static void require(boolean condition, String violation) {
        if (!condition) {
            throw new IllegalArgumentException(violation);
        }
    }

    private static void admit(
            Request request,
            Permissions permissions,
            GridState state,
            List<Request> forwarded,
            List<Response> denials) {
        try {
            forwarded.add(permitted(request, permissions, state));
        } catch (Permissions.Denied denied) {
            if (request instanceof Request.Batch batch) {
                batch.writes().forEach(write -> admit(write, permissions, state, forwarded, denials));
            } else if (request instanceof Request.Interest interest) {
                // A wait has no response, so the call is woken, and its attempt is denied.
                forwarded.add(new Request.Interest(interest.queue(), interest.room(), 0));
                if (interest.waiters() > 0) {
                    denials.add(new Response.Wake(interest.queue(), interest.room(), 0));
                }
            } else {
                denials.addAll(new Rejection(Response.RejectReason.DENIED, String.valueOf(denied.getMessage()))
                        .responsesTo(request));
            }
        }
    }

    private static Request permitted(Request request, Permissions permissions, GridState state)
            throws Permissions.Denied {
        switch (request) {
            case Request.Write write -> {
                permissions.check(write.action(), state);
                Action opening = Opening.ofExisting(write.action(), state);
                return opening.equals(write.action())
                        ? write
                        : new Request.Write(
                                write.session(),
                                write.sequence(),
                                write.floor(),
                                write.closed(),
                                write.resent(),
                                write.wake(),
                                opening);
            }
            case Request.Batch batch -> {
                for (Command.Step step : batch.command().steps()) {
                    permissions.check(
                            step instanceof Command.Offers offers
                                    ? new QueueAction.Offer(offers.queue(), List.of())
                                    : step.action(0),
                            state);
                }
            }
            case Request.Read read -> permissions.check(read.query());
            case Request.Interest interest -> {
                permissions.check(interest);
                return new Request.Interest(
                        interest.queue(), interest.room(), Math.min(interest.waiters(), MAX_WAITERS));
            }
            case Request.Open _, Request.Resume _, Request.Close _, Request.Decline _ -> {}
        }
        return request;
    }

    private static long copies(Request request, GridState state) {
        if (request instanceof Request.Batch batch) {
            return batch.command().steps().stream()
                    .mapToLong(step ->
                            step.count() * WriteCost.of(state, step.action(0)).copies())
                    .sum();
        }
        return request instanceof Request.Write write
                ? WriteCost.of(state, write.action()).copies()
                : 0;
    }
}

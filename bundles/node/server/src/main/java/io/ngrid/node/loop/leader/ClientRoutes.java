package io.ngrid.node.loop.leader;

import io.ngrid.node.command.Answer;
import io.ngrid.node.command.SettingsCodec;
import io.ngrid.node.rpc.ClientCodec;
import io.ngrid.node.rpc.ClientLimits;
import io.ngrid.node.rpc.RelayMessage;
import io.ngrid.node.rpc.Request;
import io.ngrid.node.rpc.Response;
import io.ngrid.spi.Member;
import io.ngrid.spi.settings.Settings;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The leader's routes to clients [K3]. It sends each response to the relay of the client's latest connection, tells the relays how much of their
 * requests it still holds, and bounds the responses that wait for the clients' sockets [K4]. Responses to nodes pass through. Event loop only.
 */
final class ClientRoutes implements LeaderRequests.Out {
    /** While all responses together are at their limit, a client that has taken none of its own for this long is dismissed. */
    private static final long PATIENCE_NANOS = 500_000_000L;

    private static final String SLOW = "it does not read its responses fast enough";

    private record Key(Member relay, long route) {}

    private static final class Route {
        final Key key;
        final Member client;
        final long connection;
        final int level;

        /** The operations that have arrived. */
        long received;

        /** The last report to the relay. */
        long reportedFinished;

        long reportedBytes;

        /** The size of the responses that the socket has not taken. */
        long unsent;

        /** When the socket last took responses, or had room. */
        long movedNanos;

        @Nullable
        String dismissal;

        Route(Key key, Member client, long connection, int level) {
            this.level = level;
            this.key = key;
            this.client = client;
            this.connection = connection;
        }
    }

    private final ClientLimits limits;
    private final LeaderRequests.Out mesh;
    private final RequestLimiter limiter;
    private final Consumer<Member> disconnected;
    private final Map<Key, Route> byKey = new LinkedHashMap<>();
    private final Map<Member, Route> byClient = new HashMap<>();
    private final Set<Route> progressed = new LinkedHashSet<>();

    /** A response can cause a dismissal, but its sender must not see the client leave meanwhile. */
    private final Deque<Route> dismissed = new ArrayDeque<>();

    /** The sum over all routes. */
    private long unsent;

    /** The responses that wait for the send buffer of each relay. They stay there after their route has ended. */
    private final Map<Member, long[]> buffered = new HashMap<>();

    private boolean hasNewRoom;
    private long nowNanos;

    /** @param disconnected gets a client whose route has ended */
    ClientRoutes(ClientLimits limits, LeaderRequests.Out mesh, RequestLimiter limiter, Consumer<Member> disconnected) {
        this.limits = limits;
        this.mesh = mesh;
        this.limiter = limiter;
        this.disconnected = disconnected;
        limiter.onClientRelease(client -> {
            Route route = byClient.get(client);
            if (route != null) {
                progressed.add(route);
            }
        });
    }

    // ---- from relays

    /** @param handler gets the requests of a client's latest connection */
    void received(Member relay, RelayMessage.ToLeader message, BiConsumer<Member, Request> handler) {
        switch (message) {
            case RelayMessage.Requests(long number, byte[] body) -> {
                Route route = byKey.get(new Key(relay, number));
                if (route != null && route.dismissal == null) {
                    List<Request> requests = ClientCodec.decodeRequests(body); // the relay has decoded them too
                    for (Request request : requests) {
                        route.received += request.operations();
                        handler.accept(route.client, request);
                    }
                    progressed.add(route);
                }
            }
            case RelayMessage.Taken(long number, long bytes) -> {
                Route route = byKey.get(new Key(relay, number));
                if (route != null) {
                    hasNewRoom |= !hasRoom(route);
                    route.unsent -= bytes;
                    unsent -= bytes;
                    route.movedNanos = nowNanos;
                }
            }
            case RelayMessage.Attach(long number, Member client, long connection, int level) ->
                attach(new Route(new Key(relay, number), client, connection, level));
            case RelayMessage.Detach(long number) -> {
                Route route = byKey.get(new Key(relay, number));
                if (route != null) {
                    end(route);
                }
            }
            case RelayMessage.Reset _ -> endRoutesOf(relay);
        }
    }

    private void attach(Route route) {
        Route other = byClient.get(route.client);
        String reason = "the client has connected again";
        if (other != null
                && other.connection > route.connection) { // [K3] a frozen relay must not capture the responses
            send(route, new RelayMessage.Dismiss(route.key.route, reason));
            return;
        }
        if (other != null) {
            end(other);
            send(other, new RelayMessage.Dismiss(other.key.route, reason));
        }
        byKey.put(route.key, route);
        byClient.put(route.client, route);
    }

    /** Called when the connection to a node has ended. */
    void relayLost(Member relay) {
        buffered.remove(relay);
        endRoutesOf(relay);
    }

    private void endRoutesOf(Member relay) {
        byKey.values().stream()
                .filter(route -> route.key.relay.equals(relay))
                .toList()
                .forEach(this::end);
    }

    private void end(Route route) {
        if (byKey.remove(route.key, route)) {
            byClient.remove(route.client);
            progressed.remove(route);
            hasNewRoom |= isFull();
            unsent -= route.unsent;
            disconnected.accept(route.client);
        }
    }

    // ---- to relays

    @Override
    public void respond(Member to, Response response, Runnable accepted) {
        if (!to.isClient()) {
            mesh.respond(to, response, accepted);
            return;
        }
        Route route = byClient.get(to);
        if (route != null && route.dismissal == null) {
            respond(route, response);
        }
        accepted.run(); // hasRoom provides the backpressure
    }

    /** Previous values do not wait for room, so a hard limit applies to them. The client gets them again on its next connection. */
    private void respond(Route route, Response response) {
        byte[] body = ResponseEncoder.encode(readableAt(route.level, response), limits.sizes());
        boolean isLarge = body.length >= limits.sizes().largeResultBytes();
        if (route.unsent > limits.sizes().frameBytes() || (isLarge && waiting() >= 2 * limits.totalUnsentBytes())) {
            dismiss(route, SLOW);
            return;
        }
        route.movedNanos = route.unsent < limits.unsentBytes() / 2 ? nowNanos : route.movedNanos;
        route.unsent += body.length;
        unsent += body.length;
        long[] bytes = buffered.computeIfAbsent(route.key.relay, _ -> new long[1]);
        int size = body.length;
        bytes[0] += size;
        mesh.relay(
                route.key.relay,
                new RelayMessage.Responses(route.key.route, body),
                isLarge || ResponseEncoder.hasData(response),
                () -> {
                    hasNewRoom |= isFull();
                    bytes[0] -= size;
                });
    }

    /** A client of the previous release cannot skip a new setting [K7]. */
    private static Response readableAt(int level, Response response) {
        return response instanceof Response.Answered(long read, Answer.Queue queue, List<byte[]> bodies, long index)
                ? new Response.Answered(
                        read,
                        new Answer.Queue(SettingsCodec.knownAt(level, Settings.QUEUE, queue.settings()), queue.size()),
                        bodies,
                        index)
                : response;
    }

    private void send(Route route, RelayMessage.ToRelay message) {
        mesh.relay(route.key.relay, message, false, () -> {});
    }

    @Override
    public boolean isReachable(Member to) {
        return to.isClient() ? byClient.containsKey(to) : mesh.isReachable(to);
    }

    @Override
    public boolean hasRoom(Member to) {
        Route route = to.isClient() ? byClient.get(to) : null;
        return route == null || hasRoom(route);
    }

    private boolean hasRoom(Route route) {
        return route.dismissal == null && route.unsent < limits.unsentBytes() && !isFull();
    }

    private boolean isFull() {
        return waiting() >= limits.totalUnsentBytes();
    }

    private long waiting() {
        long inBuffers = 0;
        for (long[] bytes : buffered.values()) {
            inBuffers += bytes[0];
        }
        return Math.max(unsent, inBuffers);
    }

    /** Ends the connection of a client at the end of this turn. */
    void dismiss(Member client, String reason) {
        Route route = byClient.get(client);
        if (route != null) {
            dismiss(route, reason);
        }
    }

    private void dismiss(Route route, String reason) {
        if (route.dismissal == null) {
            route.dismissal = reason;
            dismissed.add(route);
        }
    }

    void tick(long now) {
        nowNanos = now;
        if (unsent >= limits.totalUnsentBytes()) {
            for (Route route : byKey.values()) {
                if (route.unsent >= limits.unsentBytes() / 2 && now - route.movedNanos >= PATIENCE_NANOS) {
                    dismiss(route, SLOW);
                }
            }
        }
    }

    /** Ends the dismissed routes, and returns whether a client may have gained room since the last call. */
    boolean takeNewRoom() {
        for (Route route = dismissed.poll(); route != null; route = dismissed.poll()) {
            end(route);
            send(route, new RelayMessage.Dismiss(route.key.route, Objects.requireNonNull(route.dismissal)));
        }
        boolean result = hasNewRoom;
        hasNewRoom = false;
        return result;
    }

    /** Called at the end of a turn, so that the reports share the message of its responses. */
    void reportProgress() {
        for (Route route : progressed) {
            RequestLimiter.Usage held = limiter.usageOf(route.client);
            long finished = Math.max(0, route.received - held.operations);
            // Otherwise the relay's own count is right, and a report would only delay a single call.
            if (finished != route.reportedFinished || route.reportedBytes != 0) {
                route.reportedFinished = finished;
                route.reportedBytes = held.bytes;
                send(route, new RelayMessage.Progress(route.key.route, finished, held.bytes));
            }
        }
        progressed.clear();
    }
}

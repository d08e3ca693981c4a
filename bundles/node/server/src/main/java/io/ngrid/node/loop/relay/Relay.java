package io.ngrid.node.loop.relay;

import io.ngrid.api.Printable;
import io.ngrid.node.client.remote.ClientFrame;
import io.ngrid.node.client.remote.ClientIdentity;
import io.ngrid.node.client.remote.FrameCodec;
import io.ngrid.node.client.remote.ObjectName;
import io.ngrid.node.client.remote.Release;
import io.ngrid.node.rpc.ClientCodec;
import io.ngrid.node.rpc.ClientLimits;
import io.ngrid.node.rpc.RelayMessage;
import io.ngrid.node.state.GridState;
import io.ngrid.spi.FeatureLevel;
import io.ngrid.spi.gateway.ClientRights;
import io.ngrid.spi.gateway.RelayConnection;
import io.ngrid.spi.gateway.RelaySocket;
import io.ngrid.spi.view.Audit;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SequencedSet;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Forwards the requests of this node's clients to the leader, and its responses to them [K3]. It keeps nothing that a client needs: when a
 * connection or the link to the leader ends, the client's proxy sends its unanswered requests again. Event loop only.
 */
public final class Relay {
    private static final long CHECK_NANOS = 100_000_000L;

    /** How long a client may neither send nor take bytes. It is longer than the client's own patience. */
    private static final long SILENCE_NANOS = 5_000_000_000L;

    /** A socket reports only whole frames as taken, so each waiting byte extends that time, as for 64 KB/s. */
    private static final long NANOS_PER_UNWRITTEN_BYTE = 16_000;

    /** What a frame counts towards the work of a turn, besides its size and its operations. */
    private static final int FRAME_COST = 256;

    /** The node around the relay. No method may block. */
    public interface Host extends Audit.Sink {
        /** Sends a message to the current leader, in order. It may be lost only if {@link Relay#update} then reports another link. */
        void send(RelayMessage.ToLeader message);

        /** Runs a task on the event loop. Any thread. Returns false if the loop has stopped. */
        boolean execute(Runnable task);

        long now();

        /** Reports that a client of a user is consuming a queue. It is repeated while that lasts. */
        void consumes(String user, String queue);
    }

    private final Host host;
    private final ClientLimits limits;
    private ForwardWindow window;
    private LargeFrames largeFrames;
    private ViewPublisher views;
    private final Set<RelayedClient> clients = new LinkedHashSet<>();
    private final Map<Long, RelayedClient> byRoute = new HashMap<>();

    /** The clients that may have frames to handle, in the order of their turns. */
    private final SequencedSet<RelayedClient> ready = new LinkedHashSet<>();

    private final Set<RelayedClient> unflushed = new LinkedHashSet<>();
    private ClientFrame.Status status = new ClientFrame.Status(0, null, false, "the node is starting", 0, null, true);
    private @Nullable String refusal;
    private long lastNumber;
    private long checkNanos;
    private long work;

    /** Whether a leader may have routes of this relay. */
    private boolean hasAttached;

    public Relay(Host host, ClientLimits limits) {
        this.host = host;
        this.limits = limits;
        checkNanos = host.now();
        window = new ForwardWindow(limits);
        largeFrames = new LargeFrames(limits, ready::add, host::now);
        views = new ViewPublisher(limits, this::send, checkNanos);
    }

    /** Closes all sockets, and replaces the tables, which an {@link OutOfMemoryError} may have left half changed [D5]. May be repeated. */
    public void recover() {
        for (RelayedClient client : clients) {
            client.closed = true;
            client.socket.close("the node has run out of memory");
        }
        clients.clear();
        byRoute.clear();
        ready.clear();
        unflushed.clear();
        window = new ForwardWindow(limits);
        largeFrames = new LargeFrames(limits, ready::add, host::now);
        views = new ViewPublisher(limits, this::send, host.now());
    }

    // ---- connections

    RelayedClient accept(String user, ClientRights rights, RelaySocket socket, Consumer<ClientFrame.Hello> onHello) {
        RelayedClient client = new RelayedClient(++lastNumber, user, rights, socket, onHello, limits, host, host.now());
        clients.add(client);
        ready.add(client);
        if (refusal != null) {
            close(client, refusal, false);
        }
        return client;
    }

    void received(RelayedClient client, byte[] chunk) {
        if (!client.closed) {
            client.reading = false;
            client.frames.add(chunk);
            ready.add(client);
        }
    }

    void setRights(RelayedClient client, ClientRights rights) {
        client.permissions = new Permissions(client.user, rights);
        views.recheck(client);
    }

    /** May be repeated. */
    void close(RelayedClient client, String reason, boolean isFinal) {
        if (client.closed) {
            return;
        }
        if (byRoute.remove(client.route) != null) {
            host.send(new RelayMessage.Detach(client.route));
        }
        window.remove(client);
        largeFrames.release(client);
        views.remove(client);
        client.audited.abandon();
        ready.remove(client);
        unflushed.remove(client);
        client.enqueue(FrameCodec.encode(new ClientFrame.Closing(reason, isFinal)), 0, host.now());
        client.flush((_, _, _, _) -> {});
        client.socket.close(reason);
        client.closed = true;
        clients.remove(client);
    }

    /** Closes all current and later connections, so that the clients use another node. */
    public void retire(String reason) {
        refusal = reason;
        List.copyOf(clients).forEach(client -> close(client, reason, false));
    }

    /** Reports the node's state to the clients. Another {@code link} ends all routes. */
    public void update(ClientFrame.Status next) {
        if (next.equals(status)) {
            return;
        }
        boolean isNewLink = next.link() != status.link();
        status = next;
        if (isNewLink) {
            byRoute.clear();
            if (hasAttached && next.leader() != null) {
                host.send(new RelayMessage.Reset());
            }
        }
        for (RelayedClient client : clients) {
            if (client.hello != null) {
                if (isNewLink) {
                    attach(client);
                }
                send(client, status);
            }
        }
    }

    private void attach(RelayedClient client) {
        window.remove(client);
        if (client.waiting != null) {
            largeFrames.release(client);
            ready.add(client);
        }
        client.setRoute(status.leader() == null ? 0 : ++lastNumber);
        if (client.route != 0) {
            ClientFrame.Hello hello = Objects.requireNonNull(client.hello);
            byRoute.put(client.route, client);
            hasAttached = true;
            host.send(new RelayMessage.Attach(
                    client.route, Objects.requireNonNull(client.member), hello.connection(), hello.level()));
        }
    }

    // ---- from clients

    /** Handles the frames that have arrived, up to a limit that leaves the event loop time for the cluster's own messages. */
    public void forward(@Nullable GridState state) {
        work = 0;
        while (work < limits.clientWindowBytes()) {
            RelayedClient next = window.next();
            if (next != null) {
                var _ = tryForward(next);
                ready.add(next);
            } else if (!ready.isEmpty()) {
                serve(ready.removeFirst(), Objects.requireNonNullElse(state, GridState.EMPTY));
            } else {
                return;
            }
        }
    }

    /** Handles one frame of a client, or asks for more bytes. */
    private void serve(RelayedClient client, GridState state) {
        if ((client.waiting != null && !tryForward(client)) || client.unwritten >= limits.unsentBytes()) {
            return;
        }
        try {
            byte[] frame = client.frames.next();
            if (frame != null) {
                work += FRAME_COST + frame.length;
                largeFrames.completed(client, frame.length);
                ready.add(client);
                handle(client, FrameCodec.decodeUp(frame), state);
                if (client.waiting == null) {
                    largeFrames.release(client);
                }
            } else if (!client.reading && largeFrames.mayRead(client)) {
                client.reading = true;
                client.silentSinceNanos = host.now();
                client.socket.read();
            }
        } catch (RuntimeException e) { // whatever a frame causes, it must not degrade the node
            close(client, Printable.message("the server refuses a frame of the client: " + e.getMessage()), false);
        }
    }

    private void handle(RelayedClient client, ClientFrame.Up frame, GridState state) {
        if ((client.hello == null) != (frame instanceof ClientFrame.Hello)) {
            throw new IllegalArgumentException("a client must introduce itself once, in its first frame");
        }
        switch (frame) {
            case ClientFrame.Calls(long link, byte[] body) -> {
                if (link == status.link() && client.route != 0) {
                    screen(client, body, state);
                }
            }
            case ClientFrame.Ping _ -> {}
            case ClientFrame.Follow(ObjectName object, long index) -> views.follow(client, object, index);
            case ClientFrame.Unfollow(ObjectName object) -> views.unfollow(client, object);
            case ClientFrame.Hello hello -> greet(client, hello);
        }
    }

    private void greet(RelayedClient client, ClientFrame.Hello hello) {
        if (!Release.CURRENT.serves(hello.release())) {
            close(
                    client,
                    "the server has release " + Release.CURRENT + ", and the client " + hello.release()
                            + ". A client works with servers of its own minor release and of the next one, so upgrade the servers first, and one minor release at a time",
                    true);
        } else if (status.canServe() && status.level() < FeatureLevel.CLIENTS) {
            close(client, belowLevel(status.level()), true);
        } else {
            client.hello = hello;
            client.member = ClientIdentity.of(client.user, hello.secret());
            client.onHello.accept(hello);
            attach(client);
            send(client, status);
        }
    }

    private static String belowLevel(int level) {
        return "the cluster is at feature level " + level + ", and clients need level " + FeatureLevel.CLIENTS
                + ". Upgrade all nodes, and then wait until that has settled (upgrade.settle), or use ngrid:level-raise";
    }

    private void screen(RelayedClient client, byte[] body, GridState state) {
        RequestScreen.Screened screened = client.screen.screen(body, client.permissions, state, host.now());
        work += screened.cost() + (long) screened.denials().size() * limits.operationBytes();
        screened.denials().forEach(denial -> send(client, new ClientFrame.Results(ClientCodec.encode(denial))));
        if (!screened.bodies().isEmpty()) {
            client.waiting = screened;
            var _ = tryForward(client);
        }
    }

    private boolean tryForward(RelayedClient client) {
        RequestScreen.Screened requests = Objects.requireNonNull(client.waiting);
        boolean fits = window.tryAdd(client, requests);
        if (fits) {
            client.waiting = null;
            largeFrames.release(client);
            requests.bodies().forEach(body -> host.send(new RelayMessage.Requests(client.route, body)));
        }
        return fits;
    }

    // ---- to clients

    /** Handles a message of the current or a former leader. */
    public void received(RelayMessage.ToRelay message) {
        RelayedClient client = byRoute.get(message.route());
        if (client == null) {
            return;
        }
        switch (message) {
            case RelayMessage.Responses(long _, byte[] body) -> {
                client.audited.answered(body);
                client.enqueue(FrameCodec.encode(new ClientFrame.Results(body)), body.length, host.now());
                unflushed.add(client);
            }
            case RelayMessage.Progress progress -> {
                window.onProgress(client, progress);
                if (client.waiting != null) {
                    ready.add(client);
                }
            }
            case RelayMessage.Dismiss(long _, String reason) ->
                close(client, "the leader has dismissed the client: " + reason, false);
        }
    }

    private void send(RelayedClient client, ClientFrame.Down frame) {
        client.enqueue(FrameCodec.encode(frame), 0, host.now());
        unflushed.add(client);
    }

    private void written(RelayedClient client, long bytes, long route, long responses) {
        if (client.closed) {
            return;
        }
        if (client.unwritten >= limits.unsentBytes()) {
            ready.add(client);
        }
        client.unwritten -= bytes;
        client.writtenNanos = host.now();
        client.unreported += route == client.route ? responses : 0;
        if (client.unreported >= limits.unsentBytes() / 16) {
            reportTaken(client);
        }
    }

    private void reportTaken(RelayedClient client) {
        host.send(new RelayMessage.Taken(client.route, client.unreported));
        client.unreported = 0;
    }

    /**
     * Ends a turn of the event loop, and returns when the next is due.
     *
     * @param state null if the node has none that it can trust
     */
    public long endTurn(@Nullable GridState state, long now) {
        if (clients.isEmpty()) {
            return Long.MAX_VALUE;
        }
        if (checkNanos - now <= 0) {
            checkNanos = now + CHECK_NANOS;
            largeFrames
                    .tooSlow()
                    .forEach(client ->
                            close(client, "the client sends a large call too slowly, while others wait", false));
            List.copyOf(clients).forEach(client -> check(client, now));
            if (state != null) {
                clients.forEach(client -> client.screen.tick(client.permissions, state, now));
            }
        }
        long next = state == null ? checkNanos : views.publish(state, now, checkNanos);
        for (RelayedClient client : unflushed) {
            client.flush((same, bytes, route, responses) -> host.execute(() -> written(same, bytes, route, responses)));
        }
        unflushed.clear();
        return ready.isEmpty() && window.next() == null ? next : now;
    }

    private void check(RelayedClient client, long now) {
        if (client.unreported > 0) { // the remainders of thousands of idle clients would fill the leader's limit
            reportTaken(client);
        }
        if (client.reading && now - client.silentSinceNanos >= SILENCE_NANOS) {
            close(client, "the client has sent nothing for " + SILENCE_NANOS / 1_000_000_000 + " s", false);
        } else if (client.unwritten > 0
                && now - client.writtenNanos >= SILENCE_NANOS + client.unwritten * NANOS_PER_UNWRITTEN_BYTE) {
            close(client, "the client has stopped reading", false);
        } else if (client.hello != null
                && client.unwritten == 0
                && now - client.sentNanos >= ClientFrame.HEARTBEAT_NANOS) {
            send(client, status);
        }
    }

    /** Begins a connection. Any thread. */
    public RelayConnection connect(String user, ClientRights rights, RelaySocket socket) {
        return new Connection(this, host, user, rights, socket);
    }
}

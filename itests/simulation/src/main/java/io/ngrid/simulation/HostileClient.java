package io.ngrid.simulation;

import io.ngrid.node.client.remote.ClientFrame;
import io.ngrid.node.client.remote.Dialer;
import io.ngrid.node.client.remote.FrameAssembler;
import io.ngrid.node.client.remote.FrameCodec;
import io.ngrid.node.client.remote.ObjectName;
import io.ngrid.node.client.remote.ObjectView;
import io.ngrid.node.client.remote.Release;
import io.ngrid.node.command.Action;
import io.ngrid.node.command.Command;
import io.ngrid.node.command.CommandCodec;
import io.ngrid.node.command.CompositeAction;
import io.ngrid.node.command.MapAction;
import io.ngrid.node.command.Query;
import io.ngrid.node.command.QueueAction;
import io.ngrid.node.rpc.ClientCodec;
import io.ngrid.node.rpc.Request;
import io.ngrid.node.rpc.Response;
import io.ngrid.spi.FeatureLevel;
import io.ngrid.spi.gateway.ClientRights;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** A client that writes frames without regard to the protocol's limits, and connects again when it is closed [K4]. */
final class HostileClient implements VirtualSocket.Owner {
    enum Kind {
        /** Sends full windows of small writes. */
        SMALL_WRITES,
        LARGE_WRITES,

        /** Asks for large values and elements, and reads nothing. */
        FROZEN_READER,

        /** Replaces large values, and never settles the results. */
        UNSETTLED_RESULTS,

        /** Sends reads that wait for a write which never comes. */
        STUCK_READS,

        /** Sends most of a large frame. */
        UNFINISHED_FRAME,

        /** Sends valid frames in which some bytes are changed. */
        MALFORMED,

        /** Names objects that its user may not use. */
        FORBIDDEN,

        /** Names the session of another client. */
        THIEF
    }

    static final String MAP = "open.values";
    static final String QUEUE = "open.bulk";
    static final String SECRET = "secret";
    static final byte[] LARGE_KEY = {1};
    static final ClientRights RIGHTS = (use, name) -> name.startsWith("open.") && use != ClientRights.Use.CREATE;

    private static final long PAUSE_NANOS = 5_000_000;

    private final SimulatedCluster cluster;
    private final SplittableRandom random;
    private final Kind kind;
    private final Supplier<UUID> victim;
    private final int largeBytes;
    private @Nullable Attempt attempt;
    private boolean stopped;

    /** @param victim the session of another client */
    HostileClient(SimulatedCluster cluster, Kind kind, Supplier<UUID> victim) {
        this.cluster = cluster;
        this.kind = kind;
        this.victim = victim;
        random = cluster.time().random().split();
        largeBytes = cluster.limits.payloadBytes() - 100;
        act();
    }

    void stop() {
        stopped = true;
        if (attempt != null) {
            attempt.socket.close();
        }
    }

    boolean uses(SimulatedNode node) {
        return attempt != null && attempt.relay.equals(node);
    }

    private void act() {
        if (!stopped) {
            if (attempt == null) {
                attempt = new Attempt();
            } else if (attempt.isOpen && attempt.socket.unsentBytes() < largeBytes) {
                attempt.flood();
            }
            cluster.time().after(0, (attempt.isOpen ? 2 : 20) * PAUSE_NANOS, this::act);
        }
    }

    @Override
    public String user() {
        return "hostile";
    }

    @Override
    public ClientRights rights() {
        return RIGHTS;
    }

    @Override
    public boolean isFrozen() {
        return kind == Kind.FROZEN_READER && attempt != null && attempt.isOpen && !stopped;
    }

    @Override
    public boolean isCutOff() {
        return false;
    }

    private final class Attempt implements Dialer.Events {
        final SimulatedNode relay =
                cluster.node(1 + random.nextInt(cluster.nodes().size()));
        final VirtualSocket socket = new VirtualSocket(cluster.time(), random, HostileClient.this, relay, this);
        private final FrameAssembler frames = new FrameAssembler(Integer.MAX_VALUE);
        private final UUID session = new UUID(random.nextLong(), random.nextLong());
        boolean isOpen;
        private long link;
        private long next = 1;
        private long floor = 1;

        @Override
        public void reached() {}

        @Override
        public void loggedIn() {
            socket.write(FrameCodec.encode(
                    new ClientFrame.Hello(Release.CURRENT, FeatureLevel.LATEST, new UUID(random.nextLong(), 0), 1)));
        }

        @Override
        public void received(byte[] chunk) {
            frames.add(chunk);
            for (byte[] frame = frames.next(); frame != null; frame = frames.next()) {
                ClientFrame.Down decoded = FrameCodec.decodeDown(frame);
                if (decoded instanceof ClientFrame.Status status && link == 0) {
                    link = status.link();
                    send(new Request.Open(session, 0));
                } else if (decoded instanceof ClientFrame.Results(byte[] body)) {
                    ClientCodec.decodeResponses(body).forEach(this::check);
                } else if (decoded instanceof ClientFrame.View view) {
                    cluster.monitor()
                            .require(
                                    !view.object().name().equals(SECRET) || view.view() instanceof ObjectView.Absent,
                                    "[K5]",
                                    () -> "a user without rights gets " + view);
                }
            }
        }

        private void check(Response response) {
            isOpen |= response instanceof Response.Opened;
            boolean hasResult = response instanceof Response.Executed
                    || response instanceof Response.Answered
                    || response instanceof Response.Settled
                    || response instanceof Response.Gap;
            cluster.monitor()
                    .require(
                            !hasResult || kind != Kind.THIEF,
                            "[K1]",
                            () -> "a client gets " + response + " of another client's session");
            cluster.monitor()
                    .require(
                            !hasResult || kind != Kind.FORBIDDEN,
                            "[K5]",
                            () -> "a user without rights gets " + response);
        }

        @Override
        public void closed(String reason, boolean isFinal) {
            attempt = null;
        }

        private byte[] frame(Request request) {
            return FrameCodec.encode(new ClientFrame.Calls(link, ClientCodec.encode(request)));
        }

        private void send(Request request) {
            socket.write(frame(request));
        }

        private Request.Write write(Action action) {
            floor = kind == Kind.UNSETTLED_RESULTS ? Math.max(1, next - 1_000) : next;
            return new Request.Write(session, next++, floor, List.of(), false, 0, action);
        }

        private Action put(int key, int bytes) {
            return new MapAction.Put(
                    MAP, new byte[] {2, (byte) key, (byte) (key >> 8)}, new byte[bytes], MapAction.Condition.ALWAYS, 0);
        }

        private Request read(Query query, long after) {
            return new Request.Read(session, random.nextLong(1, Long.MAX_VALUE), after, 3_600_000, query);
        }

        void flood() {
            switch (kind) {
                case SMALL_WRITES -> {
                    List<Action> puts = IntStream.range(0, 50)
                            .mapToObj(key -> put(100 + key, 1))
                            .toList();
                    Command.Batch batch =
                            new Command.Batch(session, next, next, List.of(), List.of(), Command.steps(puts));
                    next += puts.size();
                    send(new Request.Batch(batch, CommandCodec.encode(batch)));
                }
                case LARGE_WRITES ->
                    send(write(new MapAction.PutAll(MAP, List.of(new byte[] {3}), List.of(new byte[largeBytes]))));
                case FROZEN_READER -> {
                    send(read(new Query.Get(MAP, LARGE_KEY), 0));
                    send(read(new Query.Browse(QUEUE, 0, 100), 0));
                    send(write(new MapAction.Put(MAP, LARGE_KEY, new byte[1], MapAction.Condition.ABSENT, 0)));
                }
                case UNSETTLED_RESULTS ->
                    send(write(new MapAction.Put(MAP, LARGE_KEY, new byte[1], MapAction.Condition.ABSENT, 0)));
                case STUCK_READS -> send(read(new Query.Get(MAP, new byte[random.nextInt(largeBytes / 4)]), 1_000_000));
                case UNFINISHED_FRAME -> {
                    byte[] frame = frame(write(put(0, largeBytes)));
                    socket.write(next == 2 ? Arrays.copyOf(frame, frame.length - 2_000) : new byte[1]);
                }
                case MALFORMED -> {
                    byte[] frame = frame(
                            random.nextBoolean()
                                    ? write(put(0, 8))
                                    : new Request.Interest(QUEUE, random.nextBoolean(), 1));
                    frame[random.nextInt(frame.length)] = (byte) random.nextInt();
                    socket.write(frame);
                }
                case FORBIDDEN -> forbidden();
                case THIEF ->
                    send(new Request.Write(
                            victim.get(), 1 + random.nextInt(3), 1, List.of(), true, 0, Request.Write.PROBE));
            }
        }

        private void forbidden() {
            Action offer = new QueueAction.Offer(SECRET, List.of(new byte[1]));
            switch (random.nextInt(6)) {
                case 0 -> send(write(offer));
                case 1 -> send(write(new CompositeAction.Atomically(List.of(), List.of(put(0, 1), offer))));
                case 2 ->
                    send(write(new CompositeAction.Atomically(
                            List.of(new CompositeAction.Condition(SECRET, LARGE_KEY, 0)), List.of(put(0, 1)))));
                case 3 -> send(read(new Query.Browse(SECRET, 0, 1), 0));
                case 4 ->
                    socket.write(FrameCodec.encode(
                            new ClientFrame.Follow(new ObjectName(ObjectName.Kind.QUEUE, SECRET), 0)));
                default -> {
                    Command.Batch batch = new Command.Batch(
                            session, next, next++, List.of(), List.of(), Command.steps(List.of(offer)));
                    send(new Request.Batch(batch, CommandCodec.encode(batch)));
                }
            }
        }
    }
}

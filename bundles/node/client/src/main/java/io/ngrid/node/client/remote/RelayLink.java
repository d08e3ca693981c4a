package io.ngrid.node.client.remote;

import io.ngrid.api.Printable;
import io.ngrid.spi.Backoff;
import io.ngrid.spi.FeatureLevel;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.Executor;
import java.util.function.LongSupplier;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Keeps a client connected to a relay that can serve it, and tries the addresses in turn [K3]. Event loop only. */
final class RelayLink {
    /** How long a relay may be silent, or without a leader. */
    static final long PATIENCE_NANOS = 3_000_000_000L;

    /** A realm may be slow, and the server delays the refusal of a password. */
    private static final long LOGIN_NANOS = 10_000_000_000L;

    private static final long MIN_PAUSE_NANOS = 50_000_000L;
    private static final long MAX_PAUSE_NANOS = 1_000_000_000L;

    /** Wrong passwords that are repeated quickly could lock the account. */
    private static final long REFUSED_PAUSE_NANOS = 5_000_000_000L;

    /** The client's side of the link. */
    interface Listener {
        /** Returns the reason why the client cannot use a relay with this status, or null. */
        @Nullable
        String onStatus(ClientFrame.Status status, boolean isFirst);

        /** Gets results and views. */
        void onFrame(ClientFrame.Down frame);

        /** @param isFinal whether all addresses have refused the client */
        void onLost(String reason, boolean isFinal);
    }

    private record Failure(String reason, boolean isFinal) {}

    private final Dialer dialer;
    private final List<String> addresses;
    private final Executor loop;
    private final LongSupplier clock;
    private final RandomGenerator random;
    private final UUID secret;
    private final int maxFrameBytes;
    private final Listener listener;
    private final Backoff pauses = new Backoff(MIN_PAUSE_NANOS, MAX_PAUSE_NANOS);
    private final Map<String, Failure> failures = new LinkedHashMap<>();

    /** The time for the TCP and TLS handshakes. It grows until a server has answered, because a new JVM with little processor time is slow itself. */
    private long greetingNanos = PATIENCE_NANOS;

    private boolean hasReached;
    private @Nullable Attempt current;
    private int position;
    private long connections;
    private int failuresInRound;
    private long dialNanos;
    private boolean closed;

    RelayLink(
            Dialer dialer,
            Executor loop,
            LongSupplier clock,
            RandomGenerator random,
            UUID secret,
            int maxFrameBytes,
            Listener listener) {
        this.dialer = dialer;
        this.addresses = dialer.addresses();
        this.loop = loop;
        this.clock = clock;
        this.random = random;
        this.secret = secret;
        this.maxFrameBytes = maxFrameBytes;
        this.listener = listener;
        position = random.nextInt(addresses.size()); // spreads the clients over the nodes
        dialNanos = clock.getAsLong();
    }

    /** Sends a frame, unless no relay has accepted the client. */
    void send(ClientFrame.Up frame) {
        if (current != null && current.accepted) {
            current.write(frame);
        }
    }

    /** The address of the current attempt or connection. */
    String address() {
        return addresses.get(position);
    }

    /** Returns when the next tick is due. */
    long tick(long now) {
        if (current != null) {
            current.tick(now);
        }
        if (current == null && !closed && dialNanos - now <= 0) {
            position = (position + 1) % addresses.size();
            current = new Attempt(now);
        }
        return current != null ? current.nextNanos() : closed ? now + MAX_PAUSE_NANOS : dialNanos;
    }

    void reconnect(String reason) {
        if (current != null) {
            fail(current, reason, false);
        }
    }

    void close() {
        closed = true;
        if (current != null) {
            current.connection.close();
            current = null;
        }
    }

    private void fail(Attempt attempt, String reason, boolean isFinal) {
        attempt.connection.close();
        current = null;
        failures.put(address(), new Failure(reason, isFinal));
        boolean refused = failures.size() == Set.copyOf(addresses).size()
                && failures.values().stream().allMatch(Failure::isFinal);
        long now = clock.getAsLong();
        // A relay that dismisses the client again and again must not be dialled in a tight loop.
        if (attempt.served && now - attempt.startNanos >= MAX_PAUSE_NANOS) {
            pauses.reset();
            failuresInRound = -1;
        }
        dialNanos = now;
        if (++failuresInRound >= addresses.size()) {
            failuresInRound = 0;
            long pause = refused ? REFUSED_PAUSE_NANOS : pauses.nextNanos();
            dialNanos += pause / 2 + random.nextLong(pause / 2);
        }
        String all = failures.entrySet().stream()
                .map(each -> each.getKey() + ": " + each.getValue().reason)
                .collect(Collectors.joining("; "));
        listener.onLost(all, refused);
    }

    private final class Attempt implements Dialer.Events {
        final long startNanos;
        final Dialer.Connection connection;
        private final FrameAssembler frames = new FrameAssembler(maxFrameBytes);
        boolean accepted;
        boolean served;
        private long silenceEnds;
        private long pingNanos;

        /** Why the relay cannot serve; null while it can, and before its first status. */
        private @Nullable String outage;

        private long outageEnds;

        Attempt(long now) {
            startNanos = now;
            silenceEnds = now + (hasReached ? PATIENCE_NANOS : greetingNanos);
            connection = dialer.dial(address(), this);
        }

        private void onLoop(Runnable event) {
            loop.execute(() -> {
                if (equals(current)) {
                    event.run();
                }
            });
        }

        @Override
        public void reached() {
            onLoop(() -> {
                hasReached = true;
                silenceEnds = clock.getAsLong() + LOGIN_NANOS;
            });
        }

        @Override
        public void loggedIn() {
            onLoop(() -> {
                silenceEnds = clock.getAsLong() + PATIENCE_NANOS;
                write(new ClientFrame.Hello(Release.CURRENT, FeatureLevel.LATEST, secret, ++connections));
            });
        }

        @Override
        public void received(byte[] chunk) {
            onLoop(() -> {
                silenceEnds = clock.getAsLong() + PATIENCE_NANOS;
                frames.add(chunk);
                readFrames();
            });
        }

        @Override
        public void closed(String reason, boolean isFinal) {
            onLoop(() -> fail(this, reason, isFinal));
        }

        private void readFrames() {
            try {
                for (byte[] frame; equals(current) && (frame = frames.next()) != null; ) {
                    handle(FrameCodec.decodeDown(frame));
                }
            } catch (IllegalArgumentException e) {
                fail(this, "it has sent a malformed frame: " + e.getMessage(), false);
            }
        }

        private void handle(ClientFrame.Down frame) {
            switch (frame) {
                case ClientFrame.Results _, ClientFrame.View _ -> listener.onFrame(frame);
                case ClientFrame.Status status -> onStatus(status);
                case ClientFrame.Closing(String reason, boolean isFinal) ->
                    fail(this, Printable.message(reason), isFinal);
            }
        }

        private void onStatus(ClientFrame.Status status) {
            boolean isFirst = !accepted;
            accepted = true;
            String refusal = listener.onStatus(status, isFirst);
            if (refusal != null) {
                fail(this, refusal, true);
            } else if (status.canServe()) {
                served = true;
                outage = null;
                failures.clear();
            } else {
                outageEnds = outage == null ? clock.getAsLong() + PATIENCE_NANOS : outageEnds;
                outage = Printable.message(status.reason());
            }
        }

        void write(ClientFrame.Up frame) {
            pingNanos = clock.getAsLong() + ClientFrame.HEARTBEAT_NANOS;
            connection.write(FrameCodec.encode(frame));
        }

        void tick(long now) {
            if (silenceEnds - now <= 0) {
                greetingNanos = Math.min(LOGIN_NANOS, 2 * greetingNanos);
                fail(this, accepted ? "it has stopped answering" : "it has not answered in time", false);
            } else if (outage != null && outageEnds - now <= 0) {
                fail(this, outage, false);
            } else if (accepted && pingNanos - now <= 0) {
                write(new ClientFrame.Ping());
            }
        }

        long nextNanos() {
            long next = accepted && pingNanos - silenceEnds < 0 ? pingNanos : silenceEnds;
            return outage != null && outageEnds - next < 0 ? outageEnds : next;
        }
    }
}

package io.ngrid.transport;

import io.ngrid.api.NodeId;
import io.ngrid.api.PeerAddress;
import io.ngrid.spi.Backoff;
import io.ngrid.spi.Member;
import io.ngrid.spi.transport.AddressKind;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import shaded.io.ngrid.transport.netty.util.concurrent.Future;

/**
 * Connects to one address, and retries with backoff for as long as a connection is needed. I/O thread only.
 *
 * <pre>
 *   IDLE    -> WAITING  a connection is needed
 *   WAITING -> DIALING  the delay has elapsed; IDLE if it is no longer needed
 *   DIALING -> WAITING or IDLE  the attempt failed, or its connection has closed
 * </pre>
 */
final class Dialer {
    private static final long INITIAL_BACKOFF_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    private enum State {
        IDLE,
        WAITING,
        DIALING
    }

    private final Dialers dialers;
    private final String host;
    private final int port;
    private final @Nullable PeerAddress configured;
    private final Backoff backoff = new Backoff(INITIAL_BACKOFF_NANOS, INITIAL_BACKOFF_NANOS << 20);

    private State state = State.IDLE;
    private @Nullable Future<?> timer;
    private @Nullable NodeId node;
    private @Nullable Member reported;
    private AddressKind kind = AddressKind.UNCONFIRMED;
    private int turn = -1;
    private List<InetAddress> candidates;
    private boolean verified;
    private boolean self;
    private boolean abandoned;
    private boolean plaintextNext;

    private Dialer(Dialers dialers, String host, int port, @Nullable PeerAddress configured, @Nullable NodeId node) {
        this.dialers = dialers;
        this.host = host;
        this.port = port;
        this.configured = configured;
        this.node = node;
        this.candidates = Stream.ofNullable(Route.fixedAddress(host)).toList();
    }

    static Dialer configured(Dialers dialers, PeerAddress address) {
        return new Dialer(dialers, address.host(), address.port(), address, address.id());
    }

    static Dialer learned(Dialers dialers, NodeId node, String host, int port) {
        return new Dialer(dialers, host, port, null, node);
    }

    static String address(String host, int port) {
        return (host.indexOf(':') >= 0 ? "[" + host + "]" : host) + ":" + port;
    }

    String host() {
        return host;
    }

    int port() {
        return port;
    }

    String address() {
        return address(host, port);
    }

    boolean leadsTo(String otherHost, int otherPort) {
        return port == otherPort && host.equalsIgnoreCase(otherHost);
    }

    @Nullable
    PeerAddress configured() {
        return configured;
    }

    /** The configured node ID for this address, or null. */
    @Nullable
    NodeId expected() {
        return configured == null ? null : configured.id();
    }

    /** The node last seen or expected at this address, or null. */
    @Nullable
    NodeId node() {
        return node;
    }

    /** Whether the last handshake still identifies the node at this address. */
    boolean isVerified() {
        return verified;
    }

    boolean isVerifiedAs(Member member) {
        return verified && member.equals(reported);
    }

    boolean isSelf() {
        return self;
    }

    /** The node ID required at this address, or null if any is acceptable. */
    @Nullable
    NodeId requiredNode() {
        return configured == null ? node : configured.id();
    }

    /** What the last handshake has shown about this configured address. */
    AddressKind kind() {
        return kind;
    }

    /** Chooses the address for an attempt. Those of the preferred IP version take turns, because they may belong to different nodes. */
    InetSocketAddress choose(List<InetAddress> addresses) {
        candidates = addresses.stream()
                .filter(addresses.getFirst().getClass()::isInstance)
                .distinct()
                .toList();
        if (!plaintextNext) {
            turn++;
        }
        return new InetSocketAddress(candidates.get(Math.floorMod(turn, candidates.size())), port);
    }

    /** Whether the last attempt had a choice of addresses. */
    boolean isOneOfSeveral() {
        return candidates.size() > 1;
    }

    /** Whether this address is known to lead anywhere but to a given socket address. False for a name until it has been looked up. */
    boolean leadsBeyond(InetAddress address, int otherPort) {
        return port != otherPort || !candidates.stream().allMatch(address::equals);
    }

    /** Records a TLS failure. The next attempt uses plaintext if that is allowed. */
    void tlsFailed() {
        plaintextNext = true;
    }

    /** Whether this attempt should use TLS, if there is a choice. Resets the plaintext fallback. */
    boolean nextAttemptUsesTls() {
        boolean withTls = !plaintextNext;
        plaintextNext = false;
        return withTls;
    }

    /** Whether this learned address now belongs to a different node. */
    boolean isAbandoned() {
        return abandoned;
    }

    /**
     * Records a successful handshake.
     *
     * @return whether the member at this address, or the kind of the address, is new to the listener
     */
    boolean onHandshake(Member member, boolean isSelf, AddressKind seen) {
        if (configured == null) {
            abandoned = !member.node().equals(node);
            return false;
        }
        boolean changed = !member.equals(reported) || seen != kind;
        kind = seen;
        node = member.node();
        reported = member;
        verified = true;
        self = isSelf;
        return changed;
    }

    /** Marks the address as unverified after the connection to its node has closed. */
    void invalidate() {
        verified = false;
    }

    void resetBackoff() {
        backoff.reset();
    }

    /** Forgets all handshake results and dials immediately. */
    void restart() {
        reported = null;
        verified = false;
        self = false;
        abandoned = false;
        backoff.reset();
        if (state == State.WAITING) {
            cancel();
            state = State.IDLE;
        }
        schedule(0);
    }

    /** Schedules the next attempt, if one is needed. */
    void schedule() {
        if (state == State.IDLE && dialers.shouldDial(this)) {
            long bound = Math.min(dialers.maxBackoffNanos(this), backoff.nextNanos());
            schedule(1 + dialers.random().nextLong(bound)); // full jitter
        }
    }

    void schedule(long delayNanos) {
        if (state == State.IDLE && dialers.shouldDial(this)) {
            state = State.WAITING;
            timer = dialers.loop().schedule(this::onTimer, delayNanos, TimeUnit.NANOSECONDS);
        }
    }

    /** Called when the attempt has failed or its connection has closed. */
    void ended() {
        if (state != State.DIALING) {
            throw new IllegalStateException("an attempt to " + address() + " ended in state " + state);
        }
        state = State.IDLE;
        schedule();
    }

    void cancel() {
        if (timer != null) {
            timer.cancel(false);
            timer = null;
        }
    }

    private void onTimer() {
        state = State.IDLE;
        if (dialers.shouldDial(this)) {
            state = State.DIALING;
            dialers.dial(this);
        }
    }
}

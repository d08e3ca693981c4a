package io.ngrid.node.client.session;

import io.ngrid.node.rpc.Rejection;
import io.ngrid.node.rpc.Request;
import io.ngrid.spi.Backoff;
import java.util.UUID;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Sends {@link Request.Open} until the leader confirms the session. A client sends it only once for each session, and then only resumes that session, because the cluster does not remember the ended sessions of clients [K2]. Event loop only. */
final class SessionHandshake {
    private static final long MIN_BACKOFF_NANOS = 100_000_000;

    /** The timeout of an unanswered request, and also the maximum backoff after a rejected one. */
    private static final long RETRY_NANOS = 1_000_000_000;

    private final long start;
    private final Consumer<Request> out;
    private final Backoff backoff = new Backoff(MIN_BACKOFF_NANOS, RETRY_NANOS);
    private boolean open;

    /** Whether a client has sent the opening of its current session. */
    private boolean used;

    private boolean retries = true;
    private long retryNanos;
    private @Nullable Rejection lastRejection;

    SessionHandshake(long start, Consumer<Request> out) {
        this.start = start;
        this.out = out;
    }

    /** Whether any leader has confirmed the current session. */
    boolean isOpen() {
        return open;
    }

    @Nullable
    Rejection lastRejection() {
        return lastRejection;
    }

    /** Whether the next {@link #send} must name another session. */
    boolean needsNewSession() {
        return used && !open;
    }

    void send(UUID session, long now) {
        retryNanos = now + RETRY_NANOS;
        if (start != ClientProxy.CLIENT) {
            out.accept(new Request.Open(session, start));
            return;
        }
        // A new session for each slow commit would never open. The proxy learns of a lost request with the next leader
        // change.
        retries = false;
        used = true;
        out.accept(open ? new Request.Resume(session) : new Request.Open(session, 0));
    }

    boolean isRetryDue(long now) {
        return !open && retries && retryNanos - now <= 0;
    }

    long nextDueNanos(long limit) {
        return !open && retries && retryNanos - limit < 0 ? retryNanos : limit;
    }

    void onOpened() {
        open = true;
    }

    void onRejected(Rejection rejection, long now) {
        lastRejection = rejection;
        retries = true;
        retryNanos = now + backoff.nextNanos();
    }

    void onNewSession() {
        open = false;
        used = false;
        lastRejection = null;
    }

    void resetBackoff() {
        backoff.reset();
    }
}

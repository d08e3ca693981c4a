package io.ngrid.amqp.link;

import org.apache.qpid.protonj2.engine.Session;

/** Measures how long a session has waited for the answers to its sends and commits. Use it only on the connection's loop. */
public final class ServerTime {
    private static final String KEY = ServerTime.class.getName();

    private final Loop loop;
    private int unanswered;
    private long sinceNanos;
    private long totalNanos;

    private ServerTime(Loop loop) {
        this.loop = loop;
    }

    /** Returns the instance that all links of a session share. */
    public static ServerTime of(Session session, Loop loop) {
        if (!session.getAttachments().containsKey(KEY)) {
            session.getAttachments().set(KEY, new ServerTime(loop));
        }
        return session.getAttachments().get(KEY);
    }

    /** Notes a request that needs a commit. */
    public void requested() {
        if (unanswered++ == 0) {
            sinceNanos = loop.nanoTime();
        }
    }

    /** Notes the answer to such a request. */
    public void answered() {
        if (--unanswered == 0) {
            totalNanos += loop.nanoTime() - sinceNanos;
        }
    }

    /** Returns the total time during which at least one request was unanswered. */
    public long nanos() {
        return totalNanos + (unanswered == 0 ? 0 : loop.nanoTime() - sinceNanos);
    }
}

package io.ngrid.amqp.checker;

import jakarta.jms.Session;
import java.util.List;

/**
 * An application and the cuts of its connections. One process sends the jobs, and the others consume them.
 *
 * @param sharing whether each handler waits until all consumers have a job, which they do only if idle consumers are served first
 */
record Scenario(
        String name,
        Source source,
        int maxDeliveries,
        List<Job> jobs,
        Sending sending,
        Consuming consuming,
        Target target,
        boolean sharing,
        Mishaps mishaps) {

    Scenario(
            String name,
            Source source,
            int maxDeliveries,
            List<Job> jobs,
            Sending sending,
            Consuming consuming,
            Target target,
            boolean sharing) {
        this(name, source, maxDeliveries, jobs, sending, consuming, target, sharing, Mishaps.NONE);
    }

    Scenario with(Mishaps others) {
        return new Scenario(name, source, maxDeliveries, jobs, sending, consuming, target, sharing, others);
    }

    enum Source {
        QUEUE,
        SHARED_SUBSCRIPTION,
        /** A durable subscription with a client ID, and only one consumer. */
        SUBSCRIPTION
    }

    /** Where the handlers forward each job to. */
    enum Target {
        NONE,
        OPEN,
        /** It has room for one transaction, and is emptied when it is full. */
        SMALL,
        /** It is full until as many commits have failed as a message has attempts. */
        FULL
    }

    enum Mode {
        AUTO(Session.AUTO_ACKNOWLEDGE),
        DUPS_OK(Session.DUPS_OK_ACKNOWLEDGE),
        CLIENT(Session.CLIENT_ACKNOWLEDGE),
        TRANSACTED(Session.SESSION_TRANSACTED);

        final int jms;

        Mode(int jms) {
            this.jms = jms;
        }

        boolean isAutomatic() {
            return this == AUTO || this == DUPS_OK;
        }
    }

    enum Style {
        LISTENER,
        RECEIVE,
        CONSUMER_PER_MESSAGE,
        CONNECTION_PER_MESSAGE,
        /** A connection per message, from PooledJMS. */
        POOLED
    }

    /**
     * A message, and what its handler does.
     *
     * @param group 0 for none
     * @param selected whether the consumers' selector matches it
     * @param ttlMillis 0 for none
     * @param workMillis or {@link #DURING_FAULT}
     * @param failures how often the handler fails before it succeeds
     * @param crashes how often it kills its process before that
     */
    record Job(int group, boolean selected, int ttlMillis, int workMillis, int failures, int crashes) {
        static final int ALWAYS = Integer.MAX_VALUE;

        /** The handler works until the pauses of the nodes are over. */
        static final int DURING_FAULT = -1;

        static final Job PLAIN = new Job(0, true, 0, 0, 0, 0);

        @Override
        public String toString() {
            return "job" + part("group", group) + (selected ? "" : " unselected") + part("ttl", ttlMillis)
                    + part("work", workMillis) + part("failures", failures) + part("crashes", crashes);
        }

        private static String part(String name, int value) {
            return value == 0 ? "" : " " + name + "=" + (value == ALWAYS ? "always" : String.valueOf(value));
        }
    }

    /**
     * How the jobs are sent.
     *
     * @param batch the size of a transaction, or 0 for none
     * @param first whether the consumers start after the last send
     */
    record Sending(int batch, boolean connectionPerSend, boolean first, int node, List<Cut> cuts) {}

    /**
     * How the jobs are consumed.
     *
     * @param sessions those of each process, which share a connection unless each message has its own
     * @param batch the number of messages that are acknowledged together
     * @param closesEarly whether a consumer per message is closed before its transaction ends
     * @param node where the first process connects first
     * @param cuts those of the first process
     */
    record Consuming(
            Mode mode,
            Style style,
            int processes,
            int sessions,
            int prefetch,
            int batch,
            boolean closesEarly,
            int node,
            List<Cut> cuts) {
        int consumers() {
            return processes * sessions;
        }

        /** Whether a message is acknowledged before its handler starts. */
        boolean acknowledgesFirst() {
            return mode.isAutomatic() && style != Style.LISTENER;
        }
    }

    /**
     * Ends or delays a connection at a frame. A process has its cuts one after the other, so one with a small number hits a recovery.
     *
     * @param number counts the matching frames since the previous cut, from 1
     * @param millis the length of a delay, or the maximum length of an outage
     */
    record Cut(Frame.Filter at, int number, Kind kind, int millis) {
        Cut(Frame.Filter at, int number, Kind kind) {
            this(at, number, kind, 0);
        }

        enum Kind {
            BEFORE,
            AFTER,
            /** From this frame on, the client hears nothing, as from a frozen node. */
            SILENCE,
            /** Like {@link #BEFORE}, and all addresses then refuse connections for more rounds than a close would wait. */
            OUTAGE,
            /** From this frame on, the bytes of both directions arrive late, even if their sender has left by then. */
            LATE,
            LATE_REQUESTS,
            LATE_ANSWERS;

            boolean delays(boolean toServer) {
                return this == LATE || this == (toServer ? LATE_REQUESTS : LATE_ANSWERS);
            }
        }

        @Override
        public String toString() {
            return kind + " " + at + " " + number + (millis == 0 ? "" : " for " + millis + " ms");
        }
    }

    boolean hasSelector() {
        return jobs.stream().anyMatch(job -> !job.selected());
    }
}

package io.ngrid.node.rpc;

import io.ngrid.node.command.Action;
import io.ngrid.node.command.ByteReader;
import io.ngrid.node.command.Command;
import io.ngrid.node.command.CommandCodec;
import io.ngrid.node.command.Query;
import io.ngrid.node.command.QueueAction;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** The body of a CLIENT_REQUEST, sent by a node's proxy to the leader. */
public sealed interface Request {
    /** Added to the payload size of each request for the purpose of byte limits. */
    long OVERHEAD_BYTES = 128;

    /** Size of the sequence window of a session [S1]. */
    int MAX_WRITES_IN_FLIGHT = 1_024;

    /** Its approximate size, for the purpose of byte limits. */
    default long bytes() {
        return OVERHEAD_BYTES;
    }

    /** The session that it names, if any. */
    default @Nullable UUID session() {
        return null;
    }

    /** The number of operations in it, for the purpose of limits. */
    default int operations() {
        return 1;
    }

    /**
     * Opens the node's session. The first request to every new leader and on every new connection.
     *
     * @param start the node's start number
     */
    record Open(UUID session, long start) implements Request {}

    /** Takes the place of an {@link Open} for a client whose session is confirmed. It never creates the session [K2]. */
    record Resume(UUID session) implements Request {}

    /** Ends the session of a client. The response has the sequence 0. */
    record Close(UUID session) implements Request {}

    /**
     * A write.
     *
     * @param floor the lowest sequence that is not settled
     * @param closed the settled sequences above the floor
     * @param resent whether an earlier attempt had the same sequence
     * @param wake the number of the wake that triggered it, or 0 [S5]
     */
    record Write(UUID session, long sequence, long floor, List<Long> closed, boolean resent, long wake, Action action)
            implements Request {
        /** An invalid action, to which no limit applies. It returns the stored result of its sequence, or else uses up that sequence [Q16]. */
        public static final Action PROBE = new QueueAction.Poll("", 0);

        /** The size with which an action counts in a window or a batch. Unlike {@link #bytes}, it is never less than its encoding. */
        public static long sizeOf(Action action) {
            return Math.max(OVERHEAD_BYTES + action.bytes(), action.encodedBytes());
        }

        @Override
        public long bytes() {
            return OVERHEAD_BYTES + action.bytes();
        }
    }

    /**
     * First attempts of consecutive writes, which become one log entry. Requires feature level 3.
     *
     * @param payload the encoded command
     */
    record Batch(Command.Batch command, byte[] payload) implements Request {
        /** Combines one or more writes with consecutive sequences. */
        static Batch of(List<Write> writes, boolean shared) {
            Write last = writes.getLast();
            Command.Batch command = new Command.Batch(
                    last.session(),
                    writes.getFirst().sequence(),
                    last.floor(),
                    last.closed(),
                    List.of(),
                    Command.steps(writes.stream().map(Write::action).toList()));
            return new Batch(command, shared ? CommandCodec.encodeShared(command) : CommandCodec.encode(command));
        }

        static Batch of(byte[] payload) {
            return of(payload, new ByteReader(payload));
        }

        static Batch of(byte[] payload, ByteReader message) {
            if (CommandCodec.decode(message.nested(payload)) instanceof Command.Batch command) {
                return new Batch(command, payload);
            }
            throw new IllegalArgumentException("a batch request contains a command that is not a batch");
        }

        @Override
        public UUID session() {
            return command.session();
        }

        /** Splits the batch into its writes. */
        public List<Write> writes() {
            List<Write> writes = new ArrayList<>();
            for (Command.Step step : command.steps()) {
                for (int i = 0; i < step.count(); i++) {
                    long sequence = command.first() + writes.size();
                    writes.add(new Write(
                            command.session(), sequence, command.floor(), command.closed(), false, 0, step.action(i)));
                }
            }
            return writes;
        }

        @Override
        public int operations() {
            return command.count();
        }

        @Override
        public long bytes() {
            long bytes = 0;
            for (Command.Step step : command.steps()) {
                bytes += step.count() * OVERHEAD_BYTES + step.bytes();
            }
            return bytes;
        }
    }

    /**
     * A linearizable read [L1].
     *
     * @param read the ID that the proxy has assigned to it
     * @param after the highest unanswered sequence that was issued before it, or 0
     * @param timeoutMillis the time after which the leader may discard it
     * @param epoch the sender's epoch at a time after the read began, or {@link #NO_EPOCH} [L4]
     */
    record Read(UUID session, long read, long after, long timeoutMillis, Query query, long epoch) implements Request {
        public static final long NO_EPOCH = 0;

        public Read(UUID session, long read, long after, long timeoutMillis, Query query) {
            this(session, read, after, timeoutMillis, query, NO_EPOCH);
        }

        public Read inEpoch(long current) {
            return new Read(session, read, after, timeoutMillis, query, current);
        }

        @Override
        public long bytes() {
            return OVERHEAD_BYTES + query.bytes();
        }
    }

    /**
     * Reports how many callers on this node are waiting on a queue, and replaces the previous report [S5].
     *
     * @param room true if they wait for free capacity, false if they wait for elements
     */
    record Interest(String queue, boolean room, int waiters) implements Request {
        private static final String POLLS = "polls:";

        /** The name under which polls wait if their queue has an in-flight limit, because that limit holds back only receives [Q56]. */
        public static String ofPolls(String queue) {
            return POLLS + queue;
        }

        /** The queue that the name of a wait list refers to. */
        public static String queueOf(String name) {
            return name.startsWith(POLLS) ? name.substring(POLLS.length()) : name;
        }
    }

    /** Returns a wake that no caller needs any longer. The components are those of the {@link Response.Wake}. */
    record Decline(String queue, boolean room, long wake) implements Request {}
}

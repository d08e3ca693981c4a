package io.ngrid.node.client;

import io.ngrid.node.state.Action;
import io.ngrid.node.state.Command;
import io.ngrid.node.state.CommandCodec;
import io.ngrid.node.state.Query;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

/** The body of a CLIENT_REQUEST: what a node's proxy asks the leader. */
public sealed interface Request {
    /** What a request counts against bounds in bytes besides its payload. */
    long OVERHEAD_BYTES = 128;

    /** Size of the sequence window of a session [S1]. */
    int MAX_WRITES_IN_FLIGHT = 1_024;

    /**
     * What it counts against bounds in bytes.
     *
     * @return about its size
     */
    default long bytes() {
        return OVERHEAD_BYTES;
    }

    /**
     * How many operations it counts against bounds.
     *
     * @return the number
     */
    default int operations() {
        return 1;
    }

    /**
     * Opens the node's session; sent first to every new leader and on every new connection to it.
     *
     * @param session the session's ID
     * @param start the node's start number
     */
    record Open(UUID session, long start) implements Request {}

    /**
     * A write.
     *
     * @param session the session's ID
     * @param sequence the operation's sequence
     * @param floor lowest sequence not settled
     * @param closed settled sequences above the floor
     * @param resent whether this is not the first attempt under that sequence
     * @param wake number of the wake that it follows, 0 for none [S5]
     * @param action what to do
     */
    record Write(UUID session, long sequence, long floor, List<Long> closed, boolean resent, long wake, Action action)
            implements Request {
        @Override
        public long bytes() {
            return OVERHEAD_BYTES + action.bytes();
        }
    }

    /**
     * Writes that follow each other, none of them sent before; they become one entry. From feature level 3 on.
     *
     * @param command what they are as a command
     * @param payload its bytes
     */
    record Batch(Command.Batch command, byte[] payload) implements Request {
        /**
         * Puts writes together.
         *
         * @param writes at least one; their sequences follow each other
         * @return the batch
         */
        static Batch of(List<Write> writes) {
            Write last = writes.get(writes.size() - 1);
            Command.Batch command = new Command.Batch(
                    last.session(),
                    writes.get(0).sequence(),
                    last.floor(),
                    last.closed(),
                    List.of(),
                    Command.steps(writes.stream().map(Write::action).toList()));
            return new Batch(command, CommandCodec.encode(command));
        }

        /** Reads a batch. */
        static Batch of(byte[] payload) {
            if (CommandCodec.decode(payload) instanceof Command.Batch command) {
                return new Batch(command, payload);
            }
            throw new IllegalArgumentException("a batch of writes with another command in it");
        }

        /**
         * The writes one by one.
         *
         * @return the writes
         */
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
            return command.steps().stream()
                    .mapToLong(step -> step.count() * OVERHEAD_BYTES + step.bytes())
                    .sum();
        }
    }

    /**
     * A read [L1].
     *
     * @param session the session's ID
     * @param read the proxy's number for it
     * @param after highest sequence that was issued before it and is not answered yet, 0 for none
     * @param timeoutMillis the leader may forget it after so long
     * @param query what it asks
     */
    record Read(UUID session, long read, long after, long timeoutMillis, Query query) implements Request {
        @Override
        public long bytes() {
            return OVERHEAD_BYTES + query.bytes();
        }
    }

    /**
     * How many callers on this node wait for a queue now; replaces what was said before [S5].
     *
     * @param queue name of the queue
     * @param room false: they wait for elements; true: they wait for room
     * @param waiters how many
     */
    record Interest(String queue, boolean room, int waiters) implements Request {}

    /**
     * Gives wakes back, because their callers are gone.
     *
     * @param queue name of the queue
     * @param room as in the wake
     * @param wake number of the wake
     */
    record Decline(String queue, boolean room, long wake) implements Request {}
}

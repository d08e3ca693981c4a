package io.ngrid.node.command;

import io.ngrid.node.command.ActionCodec.Opcode;
import io.ngrid.spi.view.ElementStore;
import io.ngrid.spi.view.ElementStore.Change;
import io.ngrid.spi.view.ElementStore.Stamped;
import java.util.List;
import java.util.UUID;

/**
 * An operator's actions on single elements [Q23], and pausing [Q24]. A queue's name also addresses its dead letters, which keep their sequences.
 */
public sealed interface ElementAction extends Action {
    /** The name of the queue. */
    String queue();

    /** Deletes an element in any state. Returns {@link Result.Flag}: false if it does not exist. */
    record Delete(String queue, long sequence) implements ElementAction {
        @Override
        public long bytes() {
            return 0;
        }

        @Override
        public Opcode opcode() {
            return Opcode.DELETE_ELEMENT;
        }

        @Override
        public Footprint footprint(StateView state) {
            return Footprint.NONE;
        }

        @Override
        public void encodeFields(ByteWriter out) {
            out.string(queue);
            out.varint(sequence);
        }
    }

    /** Returns a dead letter to its original position. Returns {@link Result.Done}. */
    record Retry(String queue, long sequence) implements ElementAction {
        @Override
        public long bytes() {
            return 0;
        }

        @Override
        public Opcode opcode() {
            return Opcode.RETRY_ELEMENT;
        }

        @Override
        public Footprint footprint(StateView state) {
            return Footprint.NONE;
        }

        @Override
        public void encodeFields(ByteWriter out) {
            out.string(queue);
            out.varint(sequence);
        }
    }

    /** Ends the delay of an element. Returns {@link Result.Done}. */
    record DeliverNow(String queue, long sequence) implements ElementAction {
        @Override
        public long bytes() {
            return 0;
        }

        @Override
        public Opcode opcode() {
            return Opcode.DELIVER_ELEMENT;
        }

        @Override
        public Footprint footprint(StateView state) {
            return Footprint.NONE;
        }

        @Override
        public void encodeFields(ByteWriter out) {
            out.string(queue);
            out.varint(sequence);
        }
    }

    /**
     * Removes an element and appends it to a queue. Returns its new sequence as a {@link Result.Count}. The state machine cannot read bodies, so the action carries a copy; the body of a given creation index and sequence never changes.
     *
     * @param created the creation index of the queue from which the body was read
     */
    record Move(String queue, long created, long sequence, String target, byte[] body) implements ElementAction {
        @Override
        public long bytes() {
            return body.length;
        }

        @Override
        public Opcode opcode() {
            return Opcode.MOVE_ELEMENT;
        }

        @Override
        public Footprint footprint(StateView state) {
            return Footprint.ofBodies(target, List.of(body));
        }

        @Override
        public void encodeFields(ByteWriter out) {
            out.string(queue);
            out.varint(created);
            out.varint(sequence);
            out.string(target);
            out.bytes(body);
        }
    }

    /** Pauses or resumes polls and receives. Returns {@link Result.Done}. */
    record Pause(String queue, boolean paused) implements ElementAction {
        @Override
        public long bytes() {
            return 0;
        }

        @Override
        public Opcode opcode() {
            return Opcode.PAUSE;
        }

        @Override
        public Footprint footprint(StateView state) {
            return Footprint.NONE;
        }

        @Override
        public void encodeFields(ByteWriter out) {
            out.string(queue);
            out.bool(paused);
        }
    }

    /** Deletes an element that is neither in flight nor a dead letter. Returns {@link Result.Flag}. */
    record Cancel(String queue, long sequence) implements ElementAction {
        @Override
        public long bytes() {
            return 0;
        }

        @Override
        public Opcode opcode() {
            return Opcode.CANCEL_ELEMENT;
        }

        @Override
        public Footprint footprint(StateView state) {
            return Footprint.NONE;
        }

        @Override
        public void encodeFields(ByteWriter out) {
            out.string(queue);
            out.varint(sequence);
        }
    }

    /** Cancels a job [Q62]. Returns the position of its {@link io.ngrid.api.CancelResult} as a {@link Result.Count}. */
    record CancelJob(String queue, UUID job) implements ElementAction {
        @Override
        public long bytes() {
            return 0;
        }

        @Override
        public Opcode opcode() {
            return Opcode.CANCEL_JOB;
        }

        @Override
        public Footprint footprint(StateView state) {
            return Footprint.NONE;
        }

        @Override
        public void encodeFields(ByteWriter out) {
            out.string(queue);
            out.uuid(job);
        }
    }

    /**
     * Changes those of some elements that still have their stamps, in the given order. Returns their number as a {@link Result.Count}, and
     * has no effect unless all of them fit.
     *
     * @param created the creation index of the queue in which the elements were found
     * @param target the queue to move them to; otherwise empty
     * @param bodies one for each element to move, as in {@link Move}; otherwise none
     */
    record Bulk(String queue, long created, Change change, String target, List<Stamped> elements, List<byte[]> bodies)
            implements ElementAction {
        public Bulk {
            if (elements.size() > ElementStore.MAX_PAGE
                    || bodies.size() != (change == Change.MOVE ? elements.size() : 0)) {
                throw new IllegalArgumentException(
                        change + " of " + elements.size() + " elements with " + bodies.size() + " bodies");
            }
        }

        static Bulk read(ByteReader in) {
            return new Bulk(
                    in.string(),
                    in.varint(),
                    in.constant("change", Change.values(), Bulk::code),
                    in.string(),
                    in.list(in.varint(), each -> new Stamped(each.varint(), each.fixed())),
                    in.arrays());
        }

        private static int code(Change change) {
            return switch (change) {
                case RETRY -> 1;
                case MOVE -> 2;
                case DELETE -> 3;
            };
        }

        @Override
        public long bytes() {
            return Action.totalBytes(bodies);
        }

        @Override
        public Opcode opcode() {
            return Opcode.BULK;
        }

        @Override
        public Footprint footprint(StateView state) {
            return switch (change) {
                case RETRY -> Footprint.NONE.adding(queue, Footprint.Kind.REDRIVE, elements.size());
                case MOVE -> Footprint.ofBodies(target, bodies);
                case DELETE -> Footprint.NONE;
            };
        }

        @Override
        public void encodeFields(ByteWriter out) {
            out.string(queue);
            out.varint(created);
            out.u8(code(change));
            out.string(target);
            out.varint(elements.size());
            for (Stamped element : elements) {
                out.varint(element.sequence());
                out.fixed(element.stamp());
            }
            out.arrays(bodies);
        }
    }

    /**
     * Takes unreadable elements out of the stored result of a poll or receive, and sets them aside [D7]. A proxy sends it with the sequence
     * of that operation, and gets the amended result. With any other sequence, it is rejected.
     */
    record ReturnDamaged(String queue, List<Long> sequences) implements ElementAction {
        @Override
        public long bytes() {
            return 0;
        }

        @Override
        public Opcode opcode() {
            return Opcode.RETURN_DAMAGED;
        }

        @Override
        public Footprint footprint(StateView state) {
            return Footprint.NONE;
        }

        @Override
        public void encodeFields(ByteWriter out) {
            out.string(queue);
            out.longs(sequences);
        }
    }

    /**
     * Puts all elements of the stored result of a poll back into their queue, and leaves that result empty [S3]. A proxy sends it like
     * {@link ReturnDamaged}.
     */
    record ReturnPolled(String queue) implements ElementAction {
        @Override
        public long bytes() {
            return 0;
        }

        @Override
        public Opcode opcode() {
            return Opcode.RETURN_POLLED;
        }

        @Override
        public Footprint footprint(StateView state) {
            return Footprint.NONE;
        }

        @Override
        public void encodeFields(ByteWriter out) {
            out.string(queue);
        }
    }

    /**
     * Puts some elements of an earlier poll of this session back into their queue [S3]. The result is a {@link Result.Flag}, which is false if the
     * session no longer stores the result of that poll.
     *
     * @param created the creation index of the queue
     */
    record ReturnRest(String queue, long created, List<Long> sequences) implements ElementAction {
        @Override
        public long bytes() {
            return 0;
        }

        @Override
        public Opcode opcode() {
            return Opcode.RETURN_REST;
        }

        @Override
        public Footprint footprint(StateView state) {
            return Footprint.NONE;
        }

        @Override
        public void encodeFields(ByteWriter out) {
            out.string(queue);
            out.varint(created);
            out.longs(sequences);
        }
    }
}

package io.ngrid.node.command;

import io.ngrid.node.command.ActionCodec.Opcode;
import io.ngrid.node.command.Footprint.Kind;
import io.ngrid.spi.FeatureLevel;
import io.ngrid.spi.ReplayLevels;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Actions that add elements to a queue, or remove them without a lease. */
public sealed interface QueueAction extends Action {
    /** An offer to a queue, or a publication to a topic. */
    sealed interface Adding extends QueueAction {
        String queue();

        /** The number of its elements. */
        int count();
    }

    /** Appends one or more elements, all or none. Returns {@link Result.Flag}: false if they do not fit. */
    record Offer(String queue, List<byte[]> bodies) implements Adding {
        @Override
        public int count() {
            return bodies.size();
        }

        @Override
        public long bytes() {
            return Action.totalBytes(bodies);
        }

        @Override
        public Opcode opcode() {
            return Opcode.OFFER;
        }

        @Override
        public Footprint footprint(StateView state) {
            return Footprint.DISK.adding(queue, Kind.ELEMENT, bodies.size());
        }

        @Override
        public void encodeFields(ByteWriter out) {
            out.string(queue);
            out.arrays(bodies);
        }
    }

    /**
     * Like {@link Offer}, but the elements become ready only after a delay [Q12].
     *
     * @param delayNanos from 1 to {@link DeliveryAction#MAX_DELAY_NANOS}
     */
    record OfferDelayed(String queue, List<byte[]> bodies, long delayNanos) implements Adding {
        @Override
        public int count() {
            return bodies.size();
        }

        @Override
        public long bytes() {
            return Action.totalBytes(bodies);
        }

        @Override
        public Opcode opcode() {
            return Opcode.OFFER_DELAYED;
        }

        @Override
        public Footprint footprint(StateView state) {
            return Footprint.DISK.adding(queue, Kind.ELEMENT, bodies.size()).adding(queue, Kind.DELAY, bodies.size());
        }

        @Override
        public void encodeFields(ByteWriter out) {
            out.string(queue);
            out.arrays(bodies);
            out.varint(delayNanos);
        }
    }

    /**
     * Removes up to {@code max} elements, where {@code max} is at least 1. Returns {@link Result.Polled}, which is
     * empty if none is ready.
     */
    record Poll(String queue, int max) implements QueueAction {
        @Override
        public long bytes() {
            return 0;
        }

        @Override
        public Opcode opcode() {
            return Opcode.POLL;
        }

        @Override
        public Footprint footprint(StateView state) {
            return Footprint.NONE;
        }

        @Override
        public void encodeFields(ByteWriter out) {
            out.string(queue);
            out.varint(max);
        }

        @Override
        public @Nullable String sourceQueue() {
            return max > 0 ? queue : null;
        }
    }

    /**
     * Moves the first elements of a queue to the end of another. Returns {@link Result.Flag}: false, with no effect, if
     * the head has changed or they do not fit.
     *
     * @param first the expected sequence of the source's first element
     * @param bodies at least one element; carried in the action because the state does not hold bodies
     */
    record Move(String from, long first, String to, List<byte[]> bodies) implements QueueAction {
        @Override
        public long bytes() {
            return Action.totalBytes(bodies);
        }

        @Override
        public Opcode opcode() {
            return Opcode.MOVE;
        }

        @Override
        public Footprint footprint(StateView state) {
            return Footprint.ofBodies(to, bodies);
        }

        @Override
        public void encodeFields(ByteWriter out) {
            out.string(from);
            out.varint(first);
            out.string(to);
            out.arrays(bodies);
        }
    }

    /** Discards all elements. Returns {@link Result.Done}. */
    record Clear(String queue) implements QueueAction {
        @Override
        public long bytes() {
            return 0;
        }

        @Override
        public Opcode opcode() {
            return Opcode.CLEAR;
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
     * Appends one element with options. Returns {@link Result.Offered}.
     *
     * @param element the payload, in an {@link Envelope} if it has options that are stored with it
     * @param dedupKey the digest of its deduplication key, if any [Q26]
     * @param delayNanos from 0 to {@link DeliveryAction#MAX_DELAY_NANOS}
     * @param duplicateOmitted whether an atomic step continues without this offer if it is a duplicate [Q43]
     * @param unmatched the digests of the selectors whose subscriptions a publication skips [Q43]
     * @param replacing whether an element with a job ID replaces a waiting one with that ID, instead of keeping it [Q62]
     */
    record OfferWith(
            String queue,
            Slice element,
            @Nullable UUID dedupKey,
            long delayNanos,
            boolean duplicateOmitted,
            Set<UUID> unmatched,
            boolean replacing)
            implements Adding {
        // Below feature level 10, the flags are a boolean, so older releases reject the others as malformed.
        private static final int HAS_KEY = 1;
        private static final int DUPLICATE_OMITTED = 2;
        private static final int HAS_UNMATCHED = 4;
        private static final int REPLACING = 8;

        private static final long DIGEST_BYTES = 16;

        public OfferWith(String queue, Slice element, @Nullable UUID dedupKey, long delayNanos) {
            this(queue, element, dedupKey, delayNanos, false, Collections.emptySet(), false);
        }

        public OfferWith(String queue, byte[] body, @Nullable UUID dedupKey, long delayNanos) {
            this(queue, Slice.of(body), dedupKey, delayNanos);
        }

        static OfferWith read(ByteReader in) {
            String queue = in.string();
            Slice element = in.slice();
            int flags = in.u8();
            if (flags > (HAS_KEY | DUPLICATE_OMITTED | HAS_UNMATCHED | REPLACING)) {
                throw new IllegalArgumentException("an offer with the flags " + flags);
            }
            UUID key = (flags & HAS_KEY) == 0 ? null : in.uuid();
            long delayNanos = in.varint();
            Set<UUID> unmatched = Collections.emptySet();
            if ((flags & HAS_UNMATCHED) != 0) {
                unmatched = new LinkedHashSet<>(in.list(in.varint(), ByteReader::uuid));
                if (unmatched.isEmpty()) {
                    throw new IllegalArgumentException("an offer announces selectors, but has none");
                }
            }
            return new OfferWith(
                    queue,
                    element,
                    key,
                    delayNanos,
                    (flags & DUPLICATE_OMITTED) != 0,
                    unmatched,
                    (flags & REPLACING) != 0);
        }

        public OfferWith withDuplicateOmitted() {
            return new OfferWith(queue, element, dedupKey, delayNanos, true, unmatched, replacing);
        }

        public OfferWith with(Slice changed) {
            return new OfferWith(queue, changed, dedupKey, delayNanos, duplicateOmitted, unmatched, replacing);
        }

        public byte[] body() {
            return element.toArray();
        }

        @Override
        public int count() {
            return 1;
        }

        @Override
        public long bytes() {
            return element.length() + DIGEST_BYTES * unmatched.size();
        }

        @Override
        public int level() {
            int own = duplicateOmitted || !unmatched.isEmpty() ? ReplayLevels.TOPICS : opcode().level;
            return replacing ? FeatureLevel.JOBS : Math.max(own, Envelope.level(element));
        }

        @Override
        public Opcode opcode() {
            return Opcode.OFFER_WITH;
        }

        @Override
        public Footprint footprint(StateView state) {
            if (dedupKey != null && state.remembers(queue, dedupKey)) {
                return Footprint.DISK;
            }
            return Footprint.ofBody(queue, element)
                    .adding(queue, Kind.DELAY, delayNanos > 0 ? 1 : 0)
                    .adding(queue, Kind.DEDUP_KEY, dedupKey == null ? 0 : 1);
        }

        @Override
        public void encodeFields(ByteWriter out) {
            out.string(queue);
            out.slice(element);
            out.u8((dedupKey == null ? 0 : HAS_KEY)
                    | (duplicateOmitted ? DUPLICATE_OMITTED : 0)
                    | (unmatched.isEmpty() ? 0 : HAS_UNMATCHED)
                    | (replacing ? REPLACING : 0));
            if (dedupKey != null) {
                out.uuid(dedupKey);
            }
            out.varint(delayNanos);
            if (!unmatched.isEmpty()) {
                out.varint(unmatched.size());
                unmatched.forEach(out::uuid);
            }
        }
    }
}

package io.ngrid.node.command;

import io.ngrid.node.command.ActionCodec.Opcode;
import io.ngrid.spi.ReplayLevels;
import io.ngrid.spi.gateway.Mark;
import java.util.List;

/** Actions that contain other actions. Their level and footprint include those of their parts. */
public sealed interface CompositeAction extends Action {
    /**
     * Executes an action once per producer and sequence, regardless of session and retries [Q18]. Returns the action's
     * result, also for a duplicate, or {@link Result.Failed}.
     *
     * @param sequence increases with each action of the producer, from 1
     * @param action a {@link QueueAction.Offer}, {@link QueueAction.OfferDelayed} or {@link Atomically}
     */
    record Idempotent(String producer, long sequence, Action action) implements CompositeAction {
        @Override
        public long bytes() {
            return producer.length() + action.bytes();
        }

        @Override
        public Opcode opcode() {
            return Opcode.IDEMPOTENT;
        }

        @Override
        public int level() {
            return Math.max(opcode().level, action.level());
        }

        @Override
        public Footprint footprint(StateView state) {

            // A duplicate changes no state, but its payload is still written to the log.
            return state.isDuplicate(producer, sequence)
                    ? Footprint.DISK
                    : Footprint.DISK.plus(action.footprint(state));
        }

        @Override
        public void encodeFields(ByteWriter out) {
            out.string(producer);
            out.varint(sequence);
            action.encode(out);
        }
    }

    /**
     * Executes all steps or none [Q19]. Returns {@link Result.Step}.
     *
     * @param conditions preconditions that must all hold
     * @param steps any of {@link DeliveryAction.Ack}, {@link LockAction.Check}, {@link QueueAction.OfferWith}, {@link ElementAction.CancelJob},
     *     {@link MapAction.PutWithExpiry}, {@link MapAction.Add}, {@link QueueAction.Offer}, {@link QueueAction.OfferDelayed}, and
     *     unconditional {@link MapAction.Put} and {@link MapAction.Remove}
     */
    record Atomically(List<Condition> conditions, List<Action> steps) implements CompositeAction {
        /** The number of parts that a client may send below {@link ReplayLevels#LARGE_STEPS}. */
        public static final int SMALL_STEP = 1_000;

        @Override
        public long bytes() {
            long bytes = 0;
            for (Condition condition : conditions) {
                bytes += condition.key().length;
            }
            for (Action step : steps) {
                bytes += step.bytes();
            }
            return bytes;
        }

        @Override
        public Opcode opcode() {
            return Opcode.ATOMICALLY;
        }

        /** Whether a part is a mark or a codec check, which only gateways add. */
        static boolean isGuard(Action step) {
            return step instanceof RecordMark || step instanceof CheckCodec;
        }

        /** Whether it stands for several acknowledgements, and so adds no data. */
        public boolean onlyAcknowledges() {
            return conditions.isEmpty() && steps.stream().allMatch(DeliveryAction.Ack.class::isInstance);
        }

        /** A guard shows that the cluster has the feature level for this. Two puts in one entry would share a version. */
        @Override
        public boolean isBatchable() {
            return conditions.isEmpty()
                    && steps.stream().anyMatch(Atomically::isGuard)
                    && steps.stream().noneMatch(MapAction.class::isInstance);
        }

        @Override
        public int level() {
            int own =
                    Math.max(conditions.size(), steps.size()) > SMALL_STEP ? ReplayLevels.LARGE_STEPS : opcode().level;
            return steps.stream().mapToInt(Action::level).reduce(own, Math::max);
        }

        @Override
        public Footprint footprint(StateView state) {
            return steps.stream().map(step -> step.footprint(state)).reduce(Footprint.NONE, Footprint::plus);
        }

        @Override
        public void encodeFields(ByteWriter out) {
            out.varint(conditions.size());
            for (CompositeAction.Condition condition : conditions) {
                out.string(condition.map());
                out.bytes(condition.key());
                out.varint(condition.version());
            }
            out.varint(steps.size());
            steps.forEach(step -> step.encode(out));
        }
    }

    /** A part of {@link Atomically}, which is a duplicate if this or a later mark of the stream was committed or fenced [Q46]. */
    record RecordMark(Mark mark) implements CompositeAction {
        @Override
        public long bytes() {
            return 0;
        }

        @Override
        public Opcode opcode() {
            return Opcode.RECORD_MARK;
        }

        @Override
        public Footprint footprint(StateView state) {
            return Footprint.NONE;
        }

        @Override
        public void encodeFields(ByteWriter out) {
            out.uuid(mark.stream());
            out.varint(mark.sequence());
        }
    }

    /** A part of {@link Atomically}, which is rejected if the queue or topic has another codec [Q47]. */
    record CheckCodec(String queue, String codec) implements CompositeAction {
        @Override
        public long bytes() {
            return 0;
        }

        @Override
        public Opcode opcode() {
            return Opcode.CHECK_CODEC;
        }

        @Override
        public Footprint footprint(StateView state) {
            return Footprint.NONE;
        }

        @Override
        public void encodeFields(ByteWriter out) {
            out.string(queue);
            out.string(codec);
        }
    }

    /** Keeps a mark from being committed later [Q46]. Returns the position of its {@link Mark.Outcome} as a {@link Result.Count}. */
    record Fence(Mark mark) implements CompositeAction {
        @Override
        public long bytes() {
            return 0;
        }

        @Override
        public Opcode opcode() {
            return Opcode.FENCE;
        }

        @Override
        public Footprint footprint(StateView state) {
            return Footprint.NONE;
        }

        @Override
        public void encodeFields(ByteWriter out) {
            out.uuid(mark.stream());
            out.varint(mark.sequence());
        }
    }

    /** Executes offers in order, and omits duplicates. If one does not fit, none has an effect. Returns {@link Result.OfferedEach}. */
    record OfferEach(List<QueueAction.OfferWith> offers) implements CompositeAction {
        @Override
        public long bytes() {
            return offers.stream().mapToLong(Action::bytes).sum();
        }

        @Override
        public Opcode opcode() {
            return Opcode.OFFER_EACH;
        }

        @Override
        public int level() {
            return offers.stream().mapToInt(Action::level).reduce(opcode().level, Math::max);
        }

        @Override
        public Footprint footprint(StateView state) {
            return offers.stream().map(offer -> offer.footprint(state)).reduce(Footprint.NONE, Footprint::plus);
        }

        @Override
        public void encodeFields(ByteWriter out) {
            out.varint(offers.size());
            offers.forEach(offer -> offer.encodeFields(out));
        }
    }

    /** Requires a key to have the given version. Version 0 requires it to be absent. */
    record Condition(String map, byte[] key, long version) {}
}

package io.ngrid.node.command;

import io.ngrid.node.command.ActionCodec.Opcode;
import java.util.List;

/** Actions that contain other actions. Their level and footprint include those of their parts. */
public sealed interface CompositeAction extends Action {
    /**
     * Executes an action once for a producer and its sequence, whichever session brings it and how often [Q18]. Answers what the
     * action does, also when it is repeated; or {@link Result.Failed}.
     *
     * @param producer the producer's name
     * @param sequence rises with each action of this producer; from 1
     * @param action an {@link QueueAction.Offer}, {@link QueueAction.OfferDelayed} or {@link Atomically}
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

        @Override
        public Result execute(Executor executor) {
            return executor.composites().execute(this);
        }
    }

    /**
     * Does several things in one step, or none of them [Q19]. {@link Result.Step}.
     *
     * @param conditions what has to hold before it
     * @param steps in this order: {@link DeliveryAction.Ack}, {@link QueueAction.Offer}, {@link QueueAction.OfferDelayed}, {@link MapAction.Put} and {@link
     *     MapAction.Remove} without a condition
     */
    record Atomically(List<Condition> conditions, List<Action> steps) implements CompositeAction {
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

        @Override
        public int level() {
            return steps.stream().mapToInt(Action::level).reduce(opcode().level, Math::max);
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

        @Override
        public Result execute(Executor executor) {
            return executor.composites().execute(this);
        }
    }

    /**
     * A key has a value of a version.
     *
     * @param map name of the map
     * @param key the key
     * @param version the version; 0: there is no value
     */
    record Condition(String map, byte[] key, long version) {}

    /** Implemented by the state machine. */
    interface Handler {
        Result execute(Idempotent action);

        Result execute(Atomically action);

        Result execute(RestoreAction.MergeProducers action);
    }
}

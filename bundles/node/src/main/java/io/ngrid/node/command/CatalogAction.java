package io.ngrid.node.command;

import io.ngrid.api.MapSettings;
import io.ngrid.api.QueueSettings;
import io.ngrid.node.command.ActionCodec.Opcode;

/** Actions that create, change and delete queues and maps. */
public sealed interface CatalogAction extends Action {
    /**
     * Creates a queue, or extends the classes of one that exists. {@link Result.Done}, or {@link Result.Failed} if it
     * exists with other settings.
     *
     * @param settings its settings
     */
    record CreateQueue(QueueSettings settings) implements CatalogAction {
        @Override
        public long bytes() {
            return 0;
        }

        @Override
        public Opcode opcode() {
            return SettingsCodec.isExtended(settings) ? Opcode.CREATE_QUEUE_WITH_DELIVERIES : Opcode.CREATE_QUEUE;
        }

        @Override
        public Footprint footprint(StateView state) {
            return Footprint.NONE;
        }

        @Override
        public void encodeFields(ByteWriter out) {
            SettingsCodec.writeCompact(out, settings);
        }

        @Override
        public Result execute(Executor executor) {
            return executor.catalog().execute(this);
        }
    }

    /**
     * Creates a map, or extends the classes of one that exists. {@link Result.Done}, or {@link Result.Failed} if it
     * exists with other settings.
     *
     * @param settings its settings
     */
    record CreateMap(MapSettings settings) implements CatalogAction {
        @Override
        public long bytes() {
            return 0;
        }

        @Override
        public Opcode opcode() {
            return SettingsCodec.isExtended(settings) ? Opcode.CREATE_MAP_WITH_TTL : Opcode.CREATE_MAP;
        }

        @Override
        public Footprint footprint(StateView state) {
            return Footprint.NONE;
        }

        @Override
        public void encodeFields(ByteWriter out) {
            SettingsCodec.writeCompact(out, settings);
        }

        @Override
        public Result execute(Executor executor) {
            return executor.catalog().execute(this);
        }
    }

    /**
     * Creates a queue, even if that name was deleted; or changes the settings of one. {@link Result.Done}, or {@link
     * Result.Failed}: codec and classes change only while it is empty.
     *
     * @param settings its settings
     * @param exists whether it is there and its settings change; otherwise it is created
     */
    record DefineQueue(QueueSettings settings, boolean exists) implements CatalogAction {
        @Override
        public long bytes() {
            return 0;
        }

        @Override
        public Opcode opcode() {
            return SettingsCodec.isExtended(settings) ? Opcode.DEFINE_QUEUE_WITH_DELIVERIES : Opcode.DEFINE_QUEUE;
        }

        @Override
        public Footprint footprint(StateView state) {
            return Footprint.NONE;
        }

        @Override
        public void encodeFields(ByteWriter out) {
            SettingsCodec.writeCompact(out, settings);
            out.bool(exists);
        }

        @Override
        public Result execute(Executor executor) {
            return executor.catalog().execute(this);
        }
    }

    /**
     * Creates a map, even if that name was deleted; or changes the settings of one. {@link Result.Done}, or {@link
     * Result.Failed}: codecs and classes change only while it is empty.
     *
     * @param settings its settings
     * @param exists whether it is there and its settings change; otherwise it is created
     */
    record DefineMap(MapSettings settings, boolean exists) implements CatalogAction {
        @Override
        public long bytes() {
            return 0;
        }

        @Override
        public Opcode opcode() {
            return SettingsCodec.isExtended(settings) ? Opcode.DEFINE_MAP_WITH_TTL : Opcode.DEFINE_MAP;
        }

        @Override
        public Footprint footprint(StateView state) {
            return Footprint.NONE;
        }

        @Override
        public void encodeFields(ByteWriter out) {
            SettingsCodec.writeCompact(out, settings);
            out.bool(exists);
        }

        @Override
        public Result execute(Executor executor) {
            return executor.catalog().execute(this);
        }
    }

    /**
     * Deletes a queue. Opening it does not create it again: {@link CreateQueue} fails from then on, {@link
     * DefineQueue} does not. {@link Result.Done}, or {@link Result.Failed} if there is none, or it has elements.
     *
     * @param queue name of the queue
     * @param deadLetters name of a queue that goes with it, if it is there
     * @param force whether elements are no obstacle
     */
    record DeleteQueue(String queue, String deadLetters, boolean force) implements CatalogAction {
        @Override
        public long bytes() {
            return 0;
        }

        @Override
        public Opcode opcode() {
            return Opcode.DELETE_QUEUE;
        }

        @Override
        public Footprint footprint(StateView state) {
            return Footprint.NONE;
        }

        @Override
        public void encodeFields(ByteWriter out) {
            out.string(queue);
            out.string(deadLetters);
            out.bool(force);
        }

        @Override
        public Result execute(Executor executor) {
            return executor.catalog().execute(this);
        }
    }

    /**
     * Deletes a map, as {@link DeleteQueue} does a queue.
     *
     * @param map name of the map
     * @param force whether entries are no obstacle
     */
    record DeleteMap(String map, boolean force) implements CatalogAction {
        @Override
        public long bytes() {
            return 0;
        }

        @Override
        public Opcode opcode() {
            return Opcode.DELETE_MAP;
        }

        @Override
        public Footprint footprint(StateView state) {
            return Footprint.NONE;
        }

        @Override
        public void encodeFields(ByteWriter out) {
            out.string(map);
            out.bool(force);
        }

        @Override
        public Result execute(Executor executor) {
            return executor.catalog().execute(this);
        }
    }

    /** Implemented by the state machine. */
    interface Handler {
        Result execute(CreateQueue action);

        Result execute(CreateMap action);

        Result execute(DefineQueue action);

        Result execute(DefineMap action);

        Result execute(DeleteQueue action);

        Result execute(DeleteMap action);
    }
}

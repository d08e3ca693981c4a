package io.ngrid.node.state;

import io.ngrid.api.DeliverySettings;
import io.ngrid.api.MapSettings;
import io.ngrid.api.QueueSettings;
import io.ngrid.spi.FeatureLevel;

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
        public int level() {
            return settings.deliveries().equals(DeliverySettings.UNSET) ? FeatureLevel.FIRST : FeatureLevel.DELIVERIES;
        }

        @Override
        public Footprint footprint(GridState state) {
            return Footprint.NONE;
        }

        @Override
        public void encode(ByteWriter out) {
            ActionCodec.write(out, ActionCodec.CREATE_QUEUE, ActionCodec.CREATE_QUEUE_WITH_DELIVERIES, settings);
        }

        @Override
        public Result execute(Execution execution) {
            return execution.definitions.open(settings);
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
        public int level() {
            return settings.ttl() == null ? FeatureLevel.FIRST : FeatureLevel.DELIVERIES;
        }

        @Override
        public Footprint footprint(GridState state) {
            return Footprint.NONE;
        }

        @Override
        public void encode(ByteWriter out) {
            ActionCodec.write(out, ActionCodec.CREATE_MAP, ActionCodec.CREATE_MAP_WITH_TTL, settings);
        }

        @Override
        public Result execute(Execution execution) {
            return execution.definitions.open(settings);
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
        public int level() {
            return settings.deliveries().equals(DeliverySettings.UNSET) ? SECOND_LEVEL : FeatureLevel.DELIVERIES;
        }

        @Override
        public Footprint footprint(GridState state) {
            return Footprint.NONE;
        }

        @Override
        public void encode(ByteWriter out) {
            ActionCodec.write(out, ActionCodec.DEFINE_QUEUE, ActionCodec.DEFINE_QUEUE_WITH_DELIVERIES, settings);
            out.bool(exists);
        }

        @Override
        public Result execute(Execution execution) {
            return exists ? execution.definitions.change(settings) : execution.definitions.createAgain(settings);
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
        public int level() {
            return settings.ttl() == null ? SECOND_LEVEL : FeatureLevel.DELIVERIES;
        }

        @Override
        public Footprint footprint(GridState state) {
            return Footprint.NONE;
        }

        @Override
        public void encode(ByteWriter out) {
            ActionCodec.write(out, ActionCodec.DEFINE_MAP, ActionCodec.DEFINE_MAP_WITH_TTL, settings);
            out.bool(exists);
        }

        @Override
        public Result execute(Execution execution) {
            return exists ? execution.definitions.change(settings) : execution.definitions.createAgain(settings);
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
        public int level() {
            return SECOND_LEVEL;
        }

        @Override
        public Footprint footprint(GridState state) {
            return Footprint.NONE;
        }

        @Override
        public void encode(ByteWriter out) {
            out.u8(ActionCodec.DELETE_QUEUE);
            out.string(queue);
            out.string(deadLetters);
            out.bool(force);
        }

        @Override
        public Result execute(Execution execution) {
            return execution.definitions.delete(this);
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
        public int level() {
            return SECOND_LEVEL;
        }

        @Override
        public Footprint footprint(GridState state) {
            return Footprint.NONE;
        }

        @Override
        public void encode(ByteWriter out) {
            out.u8(ActionCodec.DELETE_MAP);
            out.string(map);
            out.bool(force);
        }

        @Override
        public Result execute(Execution execution) {
            return execution.definitions.delete(this);
        }
    }
}

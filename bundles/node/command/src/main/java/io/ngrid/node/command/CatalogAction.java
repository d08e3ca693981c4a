package io.ngrid.node.command;

import io.ngrid.api.MapSettings;
import io.ngrid.api.Names;
import io.ngrid.api.QueueSettings;
import io.ngrid.node.command.ActionCodec.Opcode;
import io.ngrid.spi.ReplayLevels;
import io.ngrid.spi.gateway.Provenance;
import io.ngrid.spi.settings.Settings;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Actions that create, change and delete queues and maps. */
public sealed interface CatalogAction extends Action {
    /**
     * Creates a queue, or extends the class list of an existing one. Returns {@link Result.Done}, or
     * {@link Result.Failed} if it exists with conflicting settings.
     */
    record CreateQueue(QueueSettings settings) implements CatalogAction {
        public CreateQueue {
            settings = Settings.normalized(settings);
        }

        @Override
        public int level() {
            return Math.max(opcode().level, levelOf(settings));
        }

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
    }

    /**
     * Creates a map, or extends the class lists of an existing one. Returns {@link Result.MapCreated}, or
     * {@link Result.Failed} if it exists with conflicting settings.
     */
    record CreateMap(MapSettings settings) implements CatalogAction {
        @Override
        public int level() {
            return Math.max(opcode().level, Settings.MAP.level(settings));
        }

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
    }

    /**
     * Creates a queue even if its name has a tombstone, or changes its settings. Returns {@link Result.Done} or
     * {@link Result.Failed}. The codec and classes can change only while the queue is empty.
     *
     * @param exists true to change an existing queue, false to create one
     */
    record DefineQueue(QueueSettings settings, boolean exists) implements CatalogAction {
        public DefineQueue {
            settings = Settings.normalized(settings);
        }

        @Override
        public int level() {
            return Math.max(opcode().level, levelOf(settings));
        }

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
    }

    /**
     * Creates or changes a map, as {@link DefineQueue} does for a queue.
     *
     * @param exists true to change an existing map, false to create one
     */
    record DefineMap(MapSettings settings, boolean exists) implements CatalogAction {
        @Override
        public int level() {
            return Math.max(opcode().level, Settings.MAP.level(settings));
        }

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
    }

    /**
     * Deletes a queue and leaves a tombstone: from then on {@link CreateQueue} fails, and only {@link DefineQueue}
     * recreates it. Returns {@link Result.Done}, or {@link Result.Failed} if the queue does not exist or is not empty.
     *
     * @param deadLetters name of a second queue to delete with it, if that exists
     * @param force whether to delete the queues even if they are not empty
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
    }

    /**
     * Deletes a map, as {@link DeleteQueue} does for a queue.
     *
     * @param force whether to delete the map even if it is not empty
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
    }

    /**
     * Creates a temporary queue [Q37]. Returns {@link Result.Done}. {@link DeleteQueue} deletes it before its lease expires.
     *
     * @param settings with a new name that starts with {@code temporary:}
     */
    record CreateTemporary(QueueSettings settings, long leaseNanos) implements CatalogAction {
        public CreateTemporary {
            settings = Settings.normalized(settings);
        }

        @Override
        public int level() {
            return Math.max(opcode().level, levelOf(settings));
        }

        @Override
        public long bytes() {
            return 0;
        }

        @Override
        public Opcode opcode() {
            return Opcode.CREATE_TEMPORARY;
        }

        @Override
        public Footprint footprint(StateView state) {
            return Footprint.NONE;
        }

        @Override
        public void encodeFields(ByteWriter out) {
            SettingsCodec.writeExtended(out, settings);
            out.varint(leaseNanos);
        }
    }

    /** Extends the leases of those temporary queues that still exist [Q37]. Returns their number as a {@link Result.Count}. */
    record RenewTemporary(List<String> queues, long leaseNanos) implements CatalogAction {
        @Override
        public long bytes() {
            return 0;
        }

        @Override
        public Opcode opcode() {
            return Opcode.RENEW_TEMPORARY;
        }

        @Override
        public Footprint footprint(StateView state) {
            return Footprint.NONE;
        }

        @Override
        public void encodeFields(ByteWriter out) {
            out.strings(queues);
            out.varint(leaseNanos);
        }
    }

    /**
     * Creates a durable subscription for a client or a restore, even if its name has a tombstone [Q44]. Returns {@link Result.Done}, or
     * {@link Result.Failed} if the name is in use.
     *
     * @param provenance null if the restored data does not record it
     */
    record CreateSubscription(
            QueueSettings settings, @Nullable Provenance provenance) implements CatalogAction {
        public CreateSubscription {
            settings = Settings.normalized(settings);
        }

        @Override
        public int level() {
            return Math.max(opcode().level, levelOf(settings));
        }

        @Override
        public long bytes() {
            return 0;
        }

        @Override
        public Opcode opcode() {
            return Opcode.CREATE_SUBSCRIPTION;
        }

        @Override
        public Footprint footprint(StateView state) {
            return Footprint.NONE;
        }

        @Override
        public void encodeFields(ByteWriter out) {
            SettingsCodec.writeExtended(out, settings);
            out.bool(provenance != null);
            if (provenance != null) {
                SettingsCodec.write(out, provenance);
            }
        }
    }

    /**
     * Deletes a subscription with its elements for a client [Q44]. Returns {@link Result.Done}, or {@link Result.Failed} if it is
     * declared or has elements in flight.
     *
     * @param created the log index of its creation
     */
    record DeleteSubscription(String queue, long created) implements CatalogAction {
        @Override
        public long bytes() {
            return 0;
        }

        @Override
        public Opcode opcode() {
            return Opcode.DELETE_SUBSCRIPTION;
        }

        @Override
        public Footprint footprint(StateView state) {
            return Footprint.NONE;
        }

        @Override
        public void encodeFields(ByteWriter out) {
            out.string(queue);
            out.varint(created);
        }
    }

    private static int levelOf(QueueSettings settings) {
        int level = Settings.QUEUE.level(settings);
        // Released logs can hold such a queue with a setting of level 11 at level 10, and must be applied as before
        // [U1].
        return level < ReplayLevels.QUEUE_OPTIONS
                        && (Names.isTopic(settings.name()) || Names.isTemporary(settings.name()))
                ? ReplayLevels.TOPICS
                : level;
    }
}

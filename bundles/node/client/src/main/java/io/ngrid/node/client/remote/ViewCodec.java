package io.ngrid.node.client.remote;

import io.ngrid.node.command.ByteReader;
import io.ngrid.node.command.ByteWriter;
import io.ngrid.node.command.SettingsCodec;
import io.ngrid.node.state.lock.LockQueue;
import io.ngrid.node.state.lock.LockState;
import java.util.UUID;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/** Binary encoding of an {@link ObjectView}. The codes are part of the wire format. */
final class ViewCodec {
    private static final int ABSENT = 0;
    private static final int QUEUE = 1;
    private static final int MAP = 2;
    private static final int LOCK = 3;

    private ViewCodec() {}

    static void write(ByteWriter out, ObjectView view) {
        switch (view) {
            case ObjectView.Absent _ -> out.u8(ABSENT);
            case ObjectView.OfQueue queue -> {
                out.u8(QUEUE);
                writeOptional(out, queue.queue(), ViewCodec::writeQueue);
                writeOptional(out, queue.owner(), ViewCodec::writeQueue);
                out.bool(queue.used());
                out.varint(queue.pausedAfter());
                out.bool(queue.hasBacklog());
                out.varint(queue.subscriptions().size());
                queue.subscriptions().forEach(subscription -> writeQueue(out, subscription));
            }
            case ObjectView.OfMap map -> {
                out.u8(MAP);
                out.varint(map.created());
                SettingsCodec.writeExtended(out, map.settings());
                out.varint(map.keyLevel());
                out.bool(map.hasEntries());
            }
            case ObjectView.OfLock lock -> {
                out.u8(LOCK);
                writeOptional(out, lock.lock(), ViewCodec::writeLock);
            }
        }
    }

    static ObjectView read(ByteReader in) {
        int code = in.u8();
        return switch (code) {
            case ABSENT -> new ObjectView.Absent();
            case QUEUE ->
                new ObjectView.OfQueue(
                        in.bool() ? readQueue(in) : null,
                        in.bool() ? readQueue(in) : null,
                        in.bool(),
                        in.varint(),
                        in.bool(),
                        in.list(in.varint(), ViewCodec::readQueue));
            case MAP -> new ObjectView.OfMap(in.varint(), SettingsCodec.readExtendedMap(in), in.integer(), in.bool());
            case LOCK -> new ObjectView.OfLock(in.bool() ? readLock(in) : null);
            default -> throw new IllegalArgumentException("unknown view code " + code);
        };
    }

    private static <T> void writeOptional(ByteWriter out, @Nullable T value, BiConsumer<ByteWriter, T> writer) {
        out.bool(value != null);
        if (value != null) {
            writer.accept(out, value);
        }
    }

    private static void writeQueue(ByteWriter out, ObjectView.Queue queue) {
        out.varint(queue.created());
        SettingsCodec.writeExtended(out, queue.settings());
        out.optionalString(queue.deadLetters());
        out.optionalString(queue.origin());
        out.bool(queue.isPaused());
        out.bool(queue.isFair());
        out.bool(queue.hasConcurrentKeys());
        out.bool(queue.usesPriorities());
    }

    private static ObjectView.Queue readQueue(ByteReader in) {
        return new ObjectView.Queue(
                in.varint(),
                SettingsCodec.readExtendedQueue(in),
                in.optionalString(),
                in.optionalString(),
                in.bool(),
                in.bool(),
                in.bool(),
                in.bool());
    }

    /** The holder's ID stays in the cluster, because it would let another client repeat the acquisition. */
    private static void writeLock(ByteWriter out, LockState lock) {
        out.varint(lock.token());
        out.varint(lock.leaseNanos());
        out.varint(lock.deadline());
        out.bool(lock.broken());
        out.strings(lock.queue().nodes());
        out.varint(lock.queue().reservedUntil());
    }

    private static LockState readLock(ByteReader in) {
        return new LockState(
                in.varint(),
                new UUID(0, 0),
                "",
                "",
                in.varint(),
                in.varint(),
                in.bool(),
                new LockQueue(in.strings(), in.varint()));
    }
}

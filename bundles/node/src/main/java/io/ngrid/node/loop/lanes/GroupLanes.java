package io.ngrid.node.loop.lanes;

import io.ngrid.spi.storage.ChangeLog;
import io.ngrid.spi.storage.UnfinishedException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Consumer;

/**
 * The lanes of one replicated group. The event loop belongs to the node; the group starts and stops the others.
 *
 * @param loop the event loop
 * @param writer flushes the log
 * @param apply applies committed entries
 * @param checkpoint writes checkpoints and monitors disk space
 * @param reader reads element bodies that are not in memory
 * @param lanes the source of lanes and time
 */
public record GroupLanes(Lane loop, Lane writer, Lane apply, Lane checkpoint, Lane reader, Lanes lanes) {
    /** Creates the lanes of a group. */
    @FunctionalInterface
    public interface Factory {
        /**
         * Starts the lanes.
         *
         * @param log the log that the writer lane flushes
         * @param checkpoint run by the checkpoint lane after its tasks, and whenever it is woken
         * @param flushed notified on the event loop after each flush
         */
        GroupLanes start(ChangeLog log, Lane.Tick checkpoint, FlushListener flushed);
    }

    /** Notified when log writes become durable. */
    @FunctionalInterface
    public interface FlushListener {
        /** The log is durable up to the given ticket. */
        void flushed(long ticket, long nowNanos);
    }

    public static Factory on(Lane loop, Lanes lanes, Consumer<Throwable> failed) {
        return (log, checkpointTick, flushed) -> {
            List<Lane> started = new ArrayList<>();
            BiFunction<String, Lane.Tick, Lane> starter = (role, tick) -> {
                try {
                    Lane lane = lanes.start(role, tick, failed);
                    started.add(lane);
                    return lane;
                } catch (UnfinishedException e) {
                    started.forEach(Lane::stop);
                    throw e;
                }
            };
            Lane checkpoint = starter.apply("checkpoint", checkpointTick);
            LogFlusher writer =
                    new LogFlusher(log, ticket -> loop.execute(() -> flushed.flushed(ticket, lanes.nanoTime())));
            return new GroupLanes(
                    loop,
                    starter.apply("log", writer::run),
                    starter.apply("apply", now -> Long.MAX_VALUE),
                    checkpoint,
                    starter.apply("reader", now -> Long.MAX_VALUE),
                    lanes);
        };
    }

    public long nanoTime() {
        return lanes.nanoTime();
    }

    /** Finishes pending applies and appends, then stops the lanes. The log is flushed last. */
    public void stop() {
        apply.stop();
        reader.stop();
        checkpoint.stop();
        writer.stop();
    }
}

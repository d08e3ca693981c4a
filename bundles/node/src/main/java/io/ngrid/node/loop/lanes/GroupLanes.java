package io.ngrid.node.loop.lanes;

import io.ngrid.spi.storage.ChangeLog;
import io.ngrid.spi.storage.UnfinishedException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Consumer;

/**
 * The lanes of one group: log writer, apply, checkpoint, reader. The event loop's is the node's.
 *
 * @param loop the event loop
 * @param writer flushes the log
 * @param apply applies committed entries
 * @param checkpoint writes checkpoints, watches the space on the disk
 * @param reader reads bodies that are not in memory
 * @param lanes where they come from
 */
public record GroupLanes(Lane loop, Lane writer, Lane apply, Lane checkpoint, Lane reader, Lanes lanes) {
    /** Makes them. */
    @FunctionalInterface
    public interface Factory {
        /**
         * Starts the lanes.
         *
         * @param log the log
         * @param checkpoint what the checkpoint lane does after its tasks, and whenever it is woken
         * @param flushed told, on the event loop, what became durable
         * @return the lanes
         */
        GroupLanes start(ChangeLog log, Lane.Tick checkpoint, Flushed flushed);
    }

    /** Hears what became durable. */
    @FunctionalInterface
    public interface Flushed {
        /**
         * The log is durable up to a ticket.
         *
         * @param ticket the ticket
         * @param nowNanos monotonic time
         */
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

    /** What was applied or appended is finished first; the log is flushed last. */
    public void stop() {
        apply.stop();
        reader.stop();
        checkpoint.stop();
        writer.stop();
    }
}

package io.ngrid.node.loop.lanes;

import io.ngrid.spi.storage.ChangeLog;
import io.ngrid.spi.storage.UnfinishedException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.LongConsumer;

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
    static final String LOG = "log";
    static final String APPLY = "apply";

    /**
     * Starts the lanes of a group.
     *
     * @param log the log that the writer lane flushes
     * @param checkpointTick run by the checkpoint lane after its tasks, and whenever it is woken
     * @param flushed notified on the event loop, after each flush, of the ticket up to which the log is durable
     * @param failed notified on the event loop of anything that a lane throws
     */
    public static GroupLanes start(
            GuardedLanes lanes,
            ChangeLog log,
            Lane.Tick checkpointTick,
            LongConsumer flushed,
            Consumer<Throwable> failed) {
        Lane loop = lanes.loop();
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
        LogFlusher writer = new LogFlusher(log, ticket -> loop.execute(() -> flushed.accept(ticket)));
        return new GroupLanes(
                loop,
                starter.apply(LOG, writer::run),
                starter.apply(APPLY, now -> Long.MAX_VALUE),
                checkpoint,
                starter.apply("reader", now -> Long.MAX_VALUE),
                lanes);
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

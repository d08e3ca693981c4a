package io.ngrid.storage;

import io.ngrid.spi.storage.CorruptionException;
import io.ngrid.spi.storage.Disk;
import io.ngrid.storage.file.StorageFailures;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** A call that the thread of a queue runs for a caller. */
final class Job<T> extends Waiter {
    private final QueueThread.Call<T> call;
    private @Nullable T result;
    private @Nullable RuntimeException refusal;

    /** @param needsFsync whether the caller waits for an fsync with every durability */
    Job(QueueThread.Call<T> call, boolean needsFsync) {
        super(needsFsync);
        this.call = call;
    }

    /** The exceptions caught here have changed nothing, so only this caller sees them. */
    void run(QueueCore core, Disk disk) throws IOException {
        try {
            result = call.on(core);
        } catch (CorruptionException | IllegalStateException | IllegalArgumentException e) {
            refusal = e;
        } catch (RefusedException e) {
            refusal = StorageFailures.unfinished(disk, "use the queue", e);
        }
    }

    @Nullable
    T result() {
        await();
        return result;
    }

    @Override
    void complete(@Nullable RuntimeException failure) {
        super.complete(failure == null ? refusal : failure);
    }
}

package io.ngrid.storage;

import io.ngrid.spi.storage.CorruptionException;
import io.ngrid.spi.storage.Disk;
import io.ngrid.storage.file.StorageFailures;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** A call that runs on the queue thread on behalf of a waiting caller. */
final class Job<T> extends Waiter {
    private final QueueThread.Call<T> call;
    private @Nullable T result;
    private @Nullable RuntimeException rejection;

    /**
     * @param needsFsync whether the caller waits for an fsync regardless of the durability setting
     */
    Job(QueueThread.Call<T> call, boolean needsFsync) {
        super(needsFsync);
        this.call = call;
    }

    /** The exceptions caught here leave the queue unchanged, so they fail only this call. */
    void run(QueueCore core, Disk disk) throws IOException {
        try {
            result = call.apply(core);
        } catch (CorruptionException | IllegalStateException | IllegalArgumentException e) {
            rejection = e;
        } catch (RetriableShortageException e) {
            rejection = StorageFailures.unfinished(disk, "use the queue", e);
        }
    }

    @Nullable
    T result() {
        await();
        return result;
    }

    @Override
    void complete(@Nullable RuntimeException failure) {
        super.complete(failure == null ? rejection : failure);
    }
}

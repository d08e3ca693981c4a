package io.ngrid.amqp.checker;

import io.ngrid.spi.storage.Disk;
import io.ngrid.spi.storage.DiskFile;
import java.time.Duration;

/** Delays the writes of a node on demand. Delaying fsync would have no effect, because the checker's nodes do not wait for it. */
final class SlowDisk {
    static final Duration DELAY = Duration.ofMillis(60);

    volatile boolean isSlow;

    Disk wrap(Disk disk) {
        return Reflection.proxy(Disk.class, (method, arguments) -> {
            Object result = Reflection.call(disk, method, arguments);
            return result instanceof DiskFile file ? wrap(file) : result;
        });
    }

    private DiskFile wrap(DiskFile file) {
        return Reflection.proxy(DiskFile.class, (method, arguments) -> {
            if (isSlow && method.getName().equals("write")) {
                Cluster.after(DELAY).join();
            }
            return Reflection.call(file, method, arguments);
        });
    }
}

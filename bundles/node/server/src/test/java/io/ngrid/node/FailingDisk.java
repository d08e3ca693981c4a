package io.ngrid.node;

import io.ngrid.spi.storage.Disk;
import io.ngrid.spi.storage.DiskFile;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.ByteBuffer;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;

/** Wraps a real disk with a block that cannot be read, and with a crash after which no operation takes effect. */
final class FailingDisk {

    private static final Set<String> CHANGES =
            Set.of("write", "force", "rename", "delete", "truncate", "openDirectory");

    private volatile String badFile = "";
    private volatile long badOffset;
    private final AtomicLong changesUntilCrash = new AtomicLong(Long.MAX_VALUE);
    private volatile boolean repairing;

    /** Makes every read of a byte fail. */
    void failReads(String path, long offset) {
        badOffset = offset;
        badFile = path;
    }

    /** Counts the changes from the creation of a queue's next temporary file. */
    void crashDuringRepair(int change) {
        changesUntilCrash.set(change);
    }

    boolean hasCrashed() {
        return changesUntilCrash.get() <= 0;
    }

    void reboot() {
        changesUntilCrash.set(Long.MAX_VALUE);
    }

    Disk wrap(Disk disk) {
        return wrap(Disk.class, disk, "");
    }

    private <T> T wrap(Class<T> type, Object target, String path) {
        return type.cast(Proxy.newProxyInstance(
                type.getClassLoader(), new Class<?>[] {type}, (proxy, method, arguments) -> {
                    if (path.contains("/queues/") && path.endsWith(".new")) {
                        repairing = true;
                    }
                    if (repairing && CHANGES.contains(method.getName()) && changesUntilCrash.decrementAndGet() <= 0) {
                        throw new IOException("the process has crashed");
                    }
                    if (method.getName().equals("read") && path.equals(badFile)) {
                        long distance = badOffset - (long) arguments[1];
                        if (distance >= 0 && distance < ((ByteBuffer) arguments[0]).remaining()) {
                            throw new IOException("Input/output error");
                        }
                    }
                    try {
                        Object result = method.invoke(target, arguments);
                        return result instanceof DiskFile file
                                ? wrap(DiskFile.class, file, (String) arguments[0])
                                : result;
                    } catch (InvocationTargetException e) {
                        throw e.getCause();
                    }
                }));
    }
}

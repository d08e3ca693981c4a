package io.ngrid.node;

import io.ngrid.spi.LogEntry;
import io.ngrid.spi.storage.Bodies;
import io.ngrid.spi.storage.ChangeLog;
import io.ngrid.spi.storage.Disk;
import io.ngrid.spi.storage.Group;
import io.ngrid.spi.storage.Identity;
import io.ngrid.spi.storage.SavedState;
import io.ngrid.spi.storage.Seed;
import io.ngrid.spi.storage.Storage;
import io.ngrid.spi.storage.StorageFactory;
import io.ngrid.spi.storage.StorageOptions;
import io.ngrid.spi.storage.UnfinishedException;
import io.ngrid.storage.NqueueStorageFactory;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;

/**
 * Wraps the real storage and injects memory faults. While {@link #flipsBits} is set, one bit is flipped in every entry
 * that contains the word {@code rot} when it is read from the log. Two other flags make storing an element body, or
 * appending to the log, throw {@link #error}.
 */
final class FaultyStorageFactory implements StorageFactory {
    private static final byte[] MARKER = "rot".getBytes(StandardCharsets.US_ASCII);

    private final StorageFactory real = new NqueueStorageFactory();
    volatile boolean flipsBits;
    volatile boolean bodiesFail;
    volatile boolean logFails;
    volatile Error error = new StackOverflowError("planned");

    /** If set, the next status update fails once with a shortage, so that the node reopens its group [D3]. */
    volatile boolean shortageOnce;

    @Override
    public Disk disk(Path directory) throws IOException {
        return real.disk(directory);
    }

    @Override
    public Storage open(Disk disk, StorageOptions options, RandomGenerator random) {
        return wrap(Storage.class, real.open(disk, options, random));
    }

    @Override
    public SavedState saved(Path directory, Consumer<String> reading) {
        return real.saved(directory, reading);
    }

    private <T> T wrap(Class<T> type, Object target) {
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, (proxy, method, args) -> {
            if (bodiesFail && target instanceof Bodies && method.getName().equals("put")
                    || logFails
                            && target instanceof ChangeLog
                            && method.getName().equals("append")) {
                throw error;
            }
            if (shortageOnce && target instanceof Group && method.getName().equals("diskBytes")) {
                shortageOnce = false;
                throw new UnfinishedException("planned", null);
            }
            try {
                Object result = method.invoke(target, args);
                if (result instanceof Group group) {
                    return wrap(Group.class, group);
                }
                if (result instanceof ChangeLog log) {
                    return wrap(ChangeLog.class, log);
                }
                if (result instanceof Bodies bodies) {
                    return wrap(Bodies.class, bodies);
                }
                return method.getName().equals("entries") ? corrupted((List<?>) result) : result;
            } catch (InvocationTargetException e) {
                throw e.getCause();
            }
        }));
    }

    private List<LogEntry> corrupted(List<?> entries) {
        List<LogEntry> corrupted = new ArrayList<>();
        for (Object each : entries) {
            LogEntry entry = (LogEntry) each;
            int at = flipsBits ? find(entry.payload()) : -1;
            byte[] payload = entry.payload();
            if (at >= 0) {
                payload = payload.clone();
                payload[at] ^= 1;
            }
            corrupted.add(new LogEntry(entry.index(), entry.epoch(), entry.time(), entry.kind(), payload));
        }
        return corrupted;
    }

    private static int find(byte[] bytes) {
        for (int i = 0; i + MARKER.length <= bytes.length; i++) {
            if (bytes[i] == MARKER[0] && bytes[i + 1] == MARKER[1] && bytes[i + 2] == MARKER[2]) {
                return i;
            }
        }
        return -1;
    }

    @Override
    public void create(Path directory, Identity identity, Seed seed, RandomGenerator random) {
        real.create(directory, identity, seed, random);
    }

    @Override
    public Optional<Identity> identity(Path root) throws IOException {
        return real.identity(root);
    }
}

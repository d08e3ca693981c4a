package io.ngrid.benchmarks.stores;

import io.ngrid.benchmarks.Store;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import org.h2.mvstore.Cursor;
import org.h2.mvstore.MVMap;
import org.h2.mvstore.MVStore;

/**
 * H2's MVStore, used as a queue through increasing keys. By default it writes within a second; with {@code sync}, each
 * call commits and syncs.
 */
final class MvStore implements Store {
    private final MVStore store;
    private final MVMap<Long, byte[]> map;
    private final boolean sync;
    private long next;

    MvStore(Path directory, boolean sync) throws IOException {
        Files.createDirectories(directory);
        this.store = new MVStore.Builder()
                .fileName(directory.resolve("store").toString())
                .open();
        this.map = store.openMap("queue");
        this.sync = sync;
        Long last = map.lastKey();
        this.next = last == null ? 0 : last + 1;
    }

    @Override
    public synchronized void append(byte[] body) {
        map.append(next++, body);
        syncIfEnabled();
    }

    @Override
    public synchronized void appendAll(List<byte[]> bodies) {
        for (byte[] body : bodies) {
            map.append(next++, body);
        }
        syncIfEnabled();
    }

    private void syncIfEnabled() {
        if (sync) {
            store.commit();
            store.sync();
        }
    }

    @Override
    public synchronized void scan(Consumer<byte[]> each) {
        Cursor<Long, byte[]> cursor = map.cursor(null);
        while (cursor.hasNext()) {
            cursor.next();
            each.accept(cursor.getValue());
        }
    }

    @Override
    public synchronized void close() {
        store.close();
    }
}

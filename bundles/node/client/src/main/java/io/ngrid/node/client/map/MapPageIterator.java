package io.ngrid.node.client.map;

import io.ngrid.node.client.ClusterCalls;
import io.ngrid.node.client.Failures;
import io.ngrid.node.client.GridClient;
import io.ngrid.node.command.Answer;
import io.ngrid.node.command.Query;
import io.ngrid.node.state.GridState;
import java.util.Iterator;
import java.util.NoSuchElementException;
import org.jspecify.annotations.Nullable;

/**
 * The stored entries of a map in key order, as they were when the iteration began.
 *
 * <p>The leader sends a small map, and any other is read from this node's immutable state. If that state is not current, the leader's first
 * page may be the whole map. Several pages would not be a snapshot, because a version does not distinguish a new key from an updated one, so the
 * iterator then waits longer for its node. Only if that still lags does it page through the leader's current entries. A client
 * always does that.
 */
final class MapPageIterator implements Iterator<MapPageIterator.StoredEntry> {
    private static final int PAGE = 1_000;

    /** An entry in its stored form. The stored key bytes are reused, because a decoded key may encode differently. */
    static final class StoredEntry {
        final byte[] key;
        byte[] value;
        /** 0 if unknown, for example after {@code setValue}. */
        long version;

        StoredEntry(byte[] key, byte[] value, long version) {
            this.key = key;
            this.value = value;
            this.version = version;
        }
    }

    private final String map;
    private final ClusterCalls calls;
    private @Nullable GridState snapshot;
    private Answer.Page page;
    private int position;

    MapPageIterator(String map, ClusterCalls calls, ClusterMap.Local local) {
        this.map = map;
        this.calls = calls;
        GridClient.ReadResult first = calls.read(new Query.SmallMap(map));
        if (first.answer() instanceof Answer.Page all) {
            page = all;
            return;
        }
        snapshot = local.stateSoonIncluding(
                Failures.expect(Answer.Count.class, first).value());
        page = read(null);
        if (snapshot == null && isFull(page)) {
            // Another read, because the index of a page may precede the caller's own asynchronous writes.
            long index = calls.commitIndex();
            snapshot = index > 0 ? local.stateIncluding(index) : null;
            page = snapshot == null ? page : read(null);
        }
    }

    /** Pages through the leader's current entries after a key, or from the first one for null. */
    MapPageIterator(String map, ClusterCalls calls, byte @Nullable [] after) {
        this.map = map;
        this.calls = calls;
        this.page = calls.read(Answer.Page.class, new Query.MapPage(map, after, PAGE));
    }

    private static boolean isFull(Answer.Page page) {
        long bytes = 0;
        for (int i = 0; i < page.keys().size(); i++) {
            bytes += page.keys().get(i).length + page.values().get(i).length;
        }
        return page.keys().size() == PAGE || bytes >= Query.MapPage.FULL_BYTES;
    }

    @Override
    public boolean hasNext() {
        int size = page.keys().size();
        if (position == size && isFull(page)) {
            page = read(page.keys().get(size - 1));
            position = 0;
        }
        return position < page.keys().size();
    }

    @Override
    public StoredEntry next() {
        if (!hasNext()) {
            throw new NoSuchElementException("the end of map " + map);
        }
        int index = position++;
        return new StoredEntry(
                page.keys().get(index),
                page.values().get(index),
                page.versions().get(index));
    }

    private Answer.Page read(byte @Nullable [] after) {
        Query query = new Query.MapPage(map, after, PAGE);
        return snapshot != null && snapshot.query(query) instanceof Answer.Page found
                ? found
                : calls.read(Answer.Page.class, query);
    }
}

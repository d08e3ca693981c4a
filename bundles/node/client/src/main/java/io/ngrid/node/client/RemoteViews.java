package io.ngrid.node.client;

import java.util.concurrent.CompletableFuture;

/** Makes a client's relay send the views of objects [K6]. Thread-safe; no method blocks. */
public interface RemoteViews {
    /**
     * Keeps a queue, topic or map in the {@linkplain GridClient#catalog catalog} for as long as it exists.
     *
     * @return completes, like a call, once the catalog shows the object as of an index or later
     */
    CompletableFuture<?> follow(boolean isMap, String name, long index, long timeoutNanos);

    /** Reports the changes of a lock to the client's locks, until the result is run. */
    Runnable followLock(String name);
}

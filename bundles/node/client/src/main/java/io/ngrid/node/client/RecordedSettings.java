package io.ngrid.node.client;

import io.ngrid.api.MapSettings;
import io.ngrid.api.Names;
import io.ngrid.api.NotExecutedException;
import io.ngrid.api.QueueSettings;
import io.ngrid.node.command.Query;
import io.ngrid.node.state.CatalogView;
import io.ngrid.node.state.GridState;
import io.ngrid.node.state.map.MapProfile;
import io.ngrid.node.state.queue.QueueProfile;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.jspecify.annotations.Nullable;

/**
 * The codecs and class lists that the cluster has for a queue (one of each) or a map (keys, then values).
 *
 * @param kind {@code queue}, {@code topic} or {@code map}
 * @param name the owner of the settings; for a dead-letter queue, its source queue
 * @param codecs the codec names; empty if the object does not exist
 * @param classes the class list of each codec
 * @param used whether another program has already stored data in it
 */
record RecordedSettings(String kind, String name, List<String> codecs, List<List<String>> classes, boolean used) {
    /** Finds the settings of one queue or map. */
    record Lookup(GridClient client, boolean isMap, String name) {
        /** The settings as this node has applied them. */
        RecordedSettings local() {
            return in(client.catalog());
        }

        /** The cheapest read of the queue or map. */
        Query sizeQuery() {
            return isMap ? new Query.MapSize(name) : new Query.QueueSize(name);
        }

        /** A read that returns the settings of a queue. No query returns those of a map. */
        Query settingsQuery() {
            return isMap ? sizeQuery() : new Query.QueueInfo(name);
        }

        /** The local settings, or null. They are cheap to get, and are the same object until they change. */
        @Nullable
        Object localSettings() {
            if (isMap) {
                MapProfile map = client.catalog().map(name);
                return map == null ? null : map.settings();
            }
            QueueProfile queue = client.catalog().queue(name);
            return queue == null ? null : queue.settings();
        }

        /**
         * The settings, including every change acknowledged before this call. No query returns the settings of a map, so this
         * waits until the local state has reached the index of a linearizable read.
         */
        CompletableFuture<RecordedSettings> current(long timeoutNanos) {
            CompletableFuture<RecordedSettings> result = new CompletableFuture<>();
            read(result, Long.MAX_VALUE, System.nanoTime() + timeoutNanos);
            return result;
        }

        @SuppressWarnings("FutureReturnValueIgnored") // the outcome goes to result
        private void read(CompletableFuture<RecordedSettings> result, long firstIndex, long deadline) {
            readAndFollow(Math.max(1, deadline - System.nanoTime())).whenComplete((read, error) -> {
                if (error != null) {
                    result.completeExceptionally(error instanceof CompletionException ? error.getCause() : error);
                    return;
                }
                long index = Math.min(firstIndex, read.index());
                CatalogView catalog = client.catalog();
                RecordedSettings found = in(catalog);
                if (read.isUnknownName()) {
                    result.complete(in(GridState.EMPTY));
                } else if (catalog.indexOf(isMap, name) >= index && found.exists()) {
                    result.complete(found);
                } else if (deadline - System.nanoTime() > 0) {
                    read(result, index, deadline); // paced by the round trip to the leader
                } else {
                    result.completeExceptionally(
                            new NotExecutedException("not executed: this node has not yet applied the settings of "
                                    + found.kind() + " " + name + "; retry when it has caught up"));
                }
            });
        }

        private CompletableFuture<GridClient.ReadResult> readAndFollow(long timeoutNanos) {
            CompletableFuture<GridClient.ReadResult> read = client.read(sizeQuery(), timeoutNanos);
            RemoteViews remote = client.remote();
            return remote == null
                    ? read
                    : read.thenCompose(answer -> remote.follow(isMap, name, answer.index(), timeoutNanos)
                            .thenApply(_ -> answer));
        }

        private RecordedSettings in(CatalogView catalog) {
            MapProfile map = isMap ? catalog.map(name) : null;
            QueueProfile owner = isMap ? null : catalog.ownerOf(name);
            if (map != null) {
                return of(map);
            } else if (owner != null) {
                return of(owner, catalog.isUsed(name));
            }
            return new RecordedSettings(isMap ? "map" : "queue", name, List.of(), List.of(), false);
        }
    }

    private static RecordedSettings of(MapProfile map) {
        MapSettings settings = map.settings();
        return new RecordedSettings(
                "map",
                settings.name(),
                List.of(settings.keyCodec(), settings.valueCodec()),
                List.of(settings.keyClasses(), settings.valueClasses()),
                map.hasEntries());
    }

    private static RecordedSettings of(QueueProfile queue, boolean used) {
        QueueSettings settings = queue.settings();
        return new RecordedSettings(
                queue.isTopic() ? "topic" : "queue",
                queue.isTopic() ? Names.unqualified(settings.name()) : settings.name(),
                List.of(settings.codec()),
                List.of(settings.classes()),
                used);
    }

    boolean exists() {
        return !codecs.isEmpty();
    }

    /** The class list of one codec; empty if the object does not exist or has another codec. */
    List<String> classesOf(int position, String codec) {
        return exists() && ClassList.appliesTo(codec) && codecs.get(position).equals(codec)
                ? classes.get(position)
                : List.of();
    }
}

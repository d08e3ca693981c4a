package io.ngrid.node.client;

import io.ngrid.node.command.Declaration;
import io.ngrid.spi.callback.TaskTimer;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** The nodes whose declarations count as running for this one [Q57]. Thread-safe. */
final class RunningNodes {
    /** A node learns of a learner only when that has reconnected, or a peer has reported it. */
    private static final long CONNECT_NANOS = TimeUnit.SECONDS.toNanos(3);

    private final String self;
    private final Supplier<List<String>> connected;
    private final CompletableFuture<Boolean> complete = new CompletableFuture<>();

    RunningNodes(String self, Supplier<List<String>> connected, TaskTimer timer) {
        this.self = self;
        this.connected = connected;
        var _ = timer.schedule(CONNECT_NANOS, this::markComplete);
    }

    /** Also called when the node closes, so that no call keeps waiting. */
    void markComplete() {
        complete.complete(true);
    }

    /** Completes when every running node has had time to connect. */
    CompletableFuture<Boolean> whenComplete() {
        return complete;
    }

    List<String> known() {
        return Stream.concat(Stream.of(self), connected.get().stream()).sorted().toList();
    }

    List<String> possible() {
        return complete.isDone()
                ? known()
                : Stream.concat(Stream.of(Declaration.OTHER_NODES), known().stream())
                        .toList();
    }
}

package io.ngrid.amqp.consume;

import io.ngrid.amqp.destination.Feed;
import io.ngrid.api.QueueElement;
import io.ngrid.api.QueueScan;
import io.ngrid.spi.gateway.GatewayNode;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** The scan of one link, which begins anew on each node. It serves one call at a time. */
final class Scanner {
    private final Feed feed;
    private volatile @Nullable GatewayNode node;
    private volatile @Nullable QueueScan<byte[]> scan;

    Scanner(Feed feed) {
        this.feed = feed;
    }

    QueueScan<byte[]> on(GatewayNode current) {
        QueueScan<byte[]> existing = scan;
        if (existing == null || !current.equals(node)) {
            existing = feed.queue(current).admin().scan();
            scan = existing;
            node = current;
        }
        return existing;
    }

    /** Waits for elements. The result is empty if {@code stop} completes first. */
    static CompletableFuture<List<QueueElement<byte[]>>> await(
            QueueScan<byte[]> scan, int max, Duration wait, CompletableFuture<?> stop) {
        CompletableFuture<List<QueueElement<byte[]>>> next = scan.nextAsync(max, wait);
        var unused = stop.thenRun(() -> next.cancel(false));
        return next.exceptionallyCompose(
                failure -> next.isCancelled() ? CompletableFuture.completedFuture(List.of()) : next);
    }
}

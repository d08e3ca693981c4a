package io.ngrid.amqp.consume;

import io.ngrid.amqp.destination.Feed;
import io.ngrid.amqp.selector.Selector;
import io.ngrid.api.QueueElement;
import io.ngrid.api.QueueScan;
import io.ngrid.spi.gateway.GatewayNode;
import io.ngrid.spi.gateway.LabelledScan;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** The scan of one link, which starts again when the node or the codec changes. It serves one call at a time. */
final class LinkScan {
    private final Feed feed;
    private volatile @Nullable GatewayNode node;
    private volatile String codec = "";
    private volatile @Nullable LabelledScan scan;

    LinkScan(Feed feed) {
        this.feed = feed;
    }

    LabelledScan on(GatewayNode current) {
        LabelledScan existing = scan;
        if (existing == null || !current.equals(node) || !feed.codec().equals(codec)) {
            codec = feed.codec();
            // A subscription discards the elements that its selector does not match, so its scan includes them.
            existing = current.scan(
                    feed.queue(current),
                    (feed.discardsUnmatched() || feed.isBrowsing() ? Selector.ALL : feed.selector()).labels());
            scan = existing;
            node = current;
        }
        return existing;
    }

    /** Waits for elements. The result is empty if {@code stop} completes first. */
    static CompletableFuture<List<QueueElement<byte[]>>> await(
            QueueScan<byte[]> scan, int max, Duration wait, CompletableFuture<?> stop) {
        CompletableFuture<List<QueueElement<byte[]>>> next = scan.nextAsync(max, wait);
        var _ = stop.thenRun(() -> next.cancel(false));
        return next.exceptionallyCompose(
                failure -> next.isCancelled() ? CompletableFuture.completedFuture(List.of()) : next);
    }
}

package io.ngrid.amqp.consume;

import io.ngrid.amqp.destination.Feed;
import io.ngrid.amqp.grid.Grid;
import io.ngrid.amqp.message.Message;
import io.ngrid.api.DistributedQueue;
import io.ngrid.api.ElementState;
import io.ngrid.api.QueueElement;
import io.ngrid.api.QueueScan;
import io.ngrid.spi.gateway.GatewayNode;
import io.ngrid.spi.settings.Settings;
import java.time.Duration;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * Reads each waiting element of a queue once: first the ready ones in the order of delivery, and then those that wait for
 * an earlier one of their group. A scan shows too little of a paused, strict or limited queue, which is listed by sequence instead.
 */
final class BrowsingReader implements QueueReader {
    private static final int MAX_PAGE = 256;

    /** Nothing announces the elements that are only listed. */
    private static final Duration WAIT = Duration.ofSeconds(2);

    private static final int BLOCK_BITS = 12;

    private final Grid grid;
    private final Feed feed;
    private final LinkScan linkScan;

    // Each call happens after the previous one, so the state needs no lock.
    private final Map<Long, BitSet> seen = new HashMap<>();
    private final Map<ElementState, Long> cursors = new EnumMap<>(ElementState.class);

    BrowsingReader(Grid grid, Feed feed) {
        this.grid = grid;
        this.feed = feed;
        this.linkScan = new LinkScan(feed);
    }

    @Override
    public CompletableFuture<ReadResult> read(int max, CompletableFuture<?> stop) {
        int page = Math.min(max, MAX_PAGE);
        boolean waits = !stop.isDone();
        return grid.call(node -> scan(node, page))
                .thenCompose(batch -> orElse(batch, () -> grid.blocking(node -> list(node, page))))
                .thenCompose(
                        batch -> waits ? orElse(batch, () -> await(stop)) : CompletableFuture.completedFuture(batch));
    }

    private static CompletableFuture<ReadResult> orElse(
            ReadResult batch, Supplier<CompletableFuture<ReadResult>> other) {
        return batch.exhausted() ? other.get() : CompletableFuture.completedFuture(batch);
    }

    private CompletableFuture<ReadResult> await(CompletableFuture<?> stop) {
        return grid.call(node -> LinkScan.await(linkScan.on(node), 1, WAIT, stop))
                .thenApply(elements -> ReadResult.AGAIN);
    }

    private CompletableFuture<ReadResult> scan(GatewayNode node, int page) {
        QueueScan<byte[]> scan = linkScan.on(node);
        return scan.nextAsync(page, Duration.ZERO)
                .thenApplyAsync(
                        elements -> {
                            elements.forEach(element -> scan.skip(element.sequence()));
                            return elements.isEmpty() ? ReadResult.NOTHING : unseen(elements);
                        },
                        grid.converters());
    }

    private ReadResult list(GatewayNode node, int page) {
        DistributedQueue<byte[]> queue = feed.queue(node);
        boolean scanSuffices = !queue.admin().isPaused()
                && !queue.isStrictlyOrdered()
                && node.queueSettings(feed.name())
                        .filter(settings -> Settings.limitsDeliveries(settings.deliveries()))
                        .isEmpty();
        ReadResult ready = scanSuffices ? ReadResult.NOTHING : list(queue, ElementState.READY, page);
        return ready.exhausted() ? list(queue, ElementState.DELAYED, page) : ready;
    }

    private ReadResult list(DistributedQueue<byte[]> queue, ElementState state, int page) {
        List<QueueElement<byte[]>> elements =
                queue.admin().list(state, cursors.getOrDefault(state, 0L), page).elements();
        if (elements.isEmpty()) {
            return ReadResult.NOTHING;
        }
        cursors.put(state, elements.getLast().sequence() + 1);
        return unseen(elements.stream()
                .filter(element ->
                        element.remaining().filter(time -> !time.isZero()).isEmpty())
                .toList());
    }

    private ReadResult unseen(List<QueueElement<byte[]>> elements) {
        List<ReadResult.Item> items = new ArrayList<>();
        for (QueueElement<byte[]> element : elements) {
            if (markSeen(element.sequence())) {
                Message message = feed.message(element);
                if (!message.isExpired() && feed.selector().matches(message)) {
                    items.add(new ReadResult.Item(ReadResult.Fate.SEND, message, null));
                }
            }
        }
        return new ReadResult(items, false);
    }

    private boolean markSeen(long sequence) {
        BitSet block = seen.computeIfAbsent(sequence >> BLOCK_BITS, number -> new BitSet());
        int bit = (int) (sequence & ((1 << BLOCK_BITS) - 1));
        boolean first = !block.get(bit);
        block.set(bit);
        return first;
    }
}

package io.ngrid.node.loop.relay;

import io.ngrid.node.command.Action;
import io.ngrid.node.command.Command;
import io.ngrid.node.command.DeliveryAction;
import io.ngrid.node.command.QueueAction;
import io.ngrid.node.rpc.Request;
import io.ngrid.node.state.CatalogView;
import java.util.HashSet;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Reports the queues that one client consumes, so that operators see it among their consumers. Event loop only. */
final class ConsumedQueues {
    /** Well below the time for which a consumer counts after its last call. */
    private static final long PERIOD_NANOS = 10_000_000_000L;

    private final Consumer<String> out;
    private final Set<String> reported = new HashSet<>();
    private long periodNanos;

    ConsumedQueues(Consumer<String> out, long now) {
        this.out = out;
        periodNanos = now;
    }

    void forwarded(Request request, CatalogView catalog) {
        if (request instanceof Request.Write write) {
            add(write.action(), catalog);
        } else if (request instanceof Request.Batch batch) {
            for (Command.Step step : batch.command().steps()) {
                if (step instanceof Command.Single(Action action)) {
                    add(action, catalog);
                }
            }
        }
    }

    /** A renewal shows a consumer that works on one element for a long time. */
    private void add(Action action, CatalogView catalog) {
        String queue = action instanceof DeliveryAction.Settling settling
                ? settling.delivery().queue()
                : action.sourceQueue();
        if (queue != null && !isProbe(action)) {
            add(queue, catalog);
        }
    }

    /** A probe asks for no element, and needs no permission. */
    private static boolean isProbe(Action action) {
        return (action instanceof QueueAction.Poll poll && poll.max() == 0)
                || (action instanceof DeliveryAction.Receive receive && receive.max() == 0);
    }

    private void add(String queue, CatalogView catalog) {
        if (reported.size() < RequestScreen.MAX_WAIT_LISTS
                && !reported.contains(queue)
                && catalog.queue(queue) != null) {
            reported.add(queue);
            out.accept(queue);
        }
    }

    /** @param awaited the queues on which the client waits for elements without sending anything */
    void tick(Supplier<Stream<String>> awaited, CatalogView catalog, long now) {
        if (now - periodNanos >= PERIOD_NANOS) {
            periodNanos = now;
            reported.clear();
            awaited.get().forEach(queue -> add(queue, catalog));
        }
    }
}

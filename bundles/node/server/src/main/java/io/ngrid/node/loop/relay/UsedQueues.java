package io.ngrid.node.loop.relay;

import io.ngrid.api.ClientLink;
import io.ngrid.api.Names;
import io.ngrid.node.command.Action;
import io.ngrid.node.command.Command;
import io.ngrid.node.command.DeliveryAction;
import io.ngrid.node.command.QueueAction;
import io.ngrid.node.rpc.Request;
import io.ngrid.node.state.CatalogView;
import io.ngrid.node.state.FanOut;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Shows operators the queues and topics that one client uses. Event loop only, except for {@link #links}. */
final class UsedQueues {
    /** Well below the time for which a consumer counts after its last call. */
    private static final long PERIOD_NANOS = 10_000_000_000L;

    private final Consumer<String> out;
    private final Set<String> reported = new HashSet<>();

    // All that the connection has used, up to a limit.
    private final Set<String> sources = ConcurrentHashMap.newKeySet(0);
    private final Set<String> targets = ConcurrentHashMap.newKeySet(0);

    private long periodNanos;

    UsedQueues(Consumer<String> out, long now) {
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
                } else if (step instanceof Command.Offers offers) {
                    remember(targets, offers.queue(), catalog);
                }
            }
        }
    }

    private static void remember(Set<String> names, String queue, CatalogView catalog) {
        if (!names.contains(queue) && names.size() < RequestScreen.MAX_WAIT_LISTS && catalog.queue(queue) != null) {
            names.add(queue);
        }
    }

    List<ClientLink> links() {
        return Stream.concat(
                        targets.stream().sorted().map(name -> link(ClientLink.Role.PRODUCER, name)),
                        sources.stream().sorted().map(name -> link(ClientLink.Role.CONSUMER, name)))
                .toList();
    }

    private static ClientLink link(ClientLink.Role role, String name) {
        ClientLink link = ClientLink.of(role, Names.unqualified(name));
        return Names.isTopic(name) ? link.withTopic(Names.unqualified(name)) : link.withQueue(name);
    }

    /** A renewal shows a consumer that works on one element for a long time. */
    private void add(Action action, CatalogView catalog) {
        for (Action part : FanOut.parts(action)) {
            if (part instanceof QueueAction.Adding offer) {
                remember(targets, offer.queue(), catalog);
            }
        }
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
            remember(sources, queue, catalog);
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

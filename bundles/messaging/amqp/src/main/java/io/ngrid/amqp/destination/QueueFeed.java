package io.ngrid.amqp.destination;

import io.ngrid.amqp.grid.Grid;
import io.ngrid.amqp.link.Refusal;
import io.ngrid.amqp.message.Message;
import io.ngrid.amqp.message.Messages;
import io.ngrid.amqp.selector.Selector;
import io.ngrid.api.Delivery;
import io.ngrid.api.DeliveryId;
import io.ngrid.api.DeliverySettings;
import io.ngrid.api.DistributedQueue;
import io.ngrid.api.Names;
import io.ngrid.api.NotExecutedException;
import io.ngrid.api.Printable;
import io.ngrid.api.QueueElement;
import io.ngrid.api.QueueSettings;
import io.ngrid.spi.gateway.GatewayNode;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.apache.qpid.protonj2.types.transport.AmqpError;
import org.apache.qpid.protonj2.types.transport.LinkError;
import org.jspecify.annotations.Nullable;

/** A queue or subscription, with the settings that it had when a link was attached. */
final class QueueFeed implements Feed {
    private record Handle(GatewayNode node, DistributedQueue<byte[]> queue) {}

    enum Mode {
        /** Consumes what matches, and leaves the rest to others. */
        SELECTING,
        /** Consumes what matches, and removes the rest. */
        DISCARDING,
        BROWSING
    }

    /** A page also has the dead letters between the leased ones, which a selector may have passed over. */
    private static final int MAX_REASONS = 64;

    private final Grid grid;
    private final String address;

    private final Selector selector;
    private final Mode mode;

    /** The queue whose dead letters it holds, if any. */
    private final @Nullable String origin;

    private final Consumer<Refusal> onLapse;
    private final @Nullable Lag lag;
    private volatile QueueSettings settings;
    private volatile @Nullable Handle handle;

    /** Whether the settings come from a replica that may have lacked a change before the attach. */
    private volatile boolean unconfirmed;

    /** @param onLapse gets the reason if this is a temporary subscription that has ended although its topic exists */
    QueueFeed(
            Grid grid,
            GatewayNode node,
            String address,
            QueueSettings settings,
            Selector selector,
            Mode mode,
            @Nullable Lag lag,
            Consumer<Refusal> onLapse) {
        this.grid = grid;
        this.address = address;
        this.settings = settings;
        this.selector = selector;
        this.mode = mode;
        this.lag = lag;
        this.origin = node.origin(settings.name()).map(QueueSettings::name).orElse(null);
        this.onLapse = onLapse;
    }

    /** Notes that the settings were looked up without asking the leader. */
    QueueFeed unconfirmed() {
        unconfirmed = !Names.isTemporary(name()); // a temporary queue never changes
        return this;
    }

    @Override
    public boolean isCurrent(DeliveryId delivery) {
        GatewayNode node = grid.node();
        if (unconfirmed && node != null && node.hasApplied(name(), delivery)) {
            unconfirmed = node.queueSettings(name())
                    .filter(current -> current.codec().equals(codec()))
                    .isEmpty();
        }
        return !unconfirmed;
    }

    @Override
    public String address() {
        return address;
    }

    @Override
    public String name() {
        return settings.name();
    }

    @Override
    public String topic() {
        return Objects.requireNonNullElse(settings.deliveries().topic(), "");
    }

    @Override
    public DistributedQueue<byte[]> queue(GatewayNode node) {
        Handle current = handle;
        if (current == null || !current.node().equals(node)) {
            current = new Handle(node, Catalog.open(node, settings));
            handle = current;
        }
        return current.queue();
    }

    @Override
    public String codec() {
        return settings.codec();
    }

    @Override
    public DeliverySettings deliveries() {
        GatewayNode node = grid.node();
        return (node == null ? settings : node.queueSettings(name()).orElse(settings)).deliveries();
    }

    @Override
    public Selector selector() {
        return selector;
    }

    @Override
    public boolean discardsUnmatched() {
        return mode == Mode.DISCARDING;
    }

    @Override
    public boolean holdsDeadLetters() {
        return origin != null;
    }

    @Override
    public Message message(QueueElement<byte[]> element) {
        Message message = Messages.fromElement(name(), codec(), holdsDeadLetters(), element);
        return origin == null
                ? message
                : message.asDeadLetter(origin, element.reason().orElse(""));
    }

    @Override
    public CompletableFuture<List<Message>> messages(List<Delivery<byte[]>> deliveries) {
        String source = origin;
        if (source == null || deliveries.isEmpty()) {
            return CompletableFuture.completedFuture(
                    deliveries.stream().map(this::convert).toList());
        }
        return grid.idempotent(node -> reasons(node, deliveries))
                .thenApplyAsync(
                        reasons -> deliveries.stream()
                                .map(each ->
                                        convert(each).asDeadLetter(source, reasons.getOrDefault(each.sequence(), "")))
                                .toList(),
                        grid.converters());
    }

    private Message convert(Delivery<byte[]> delivery) {
        return Messages.fromElement(name(), codec(), holdsDeadLetters(), delivery);
    }

    /** Reads reasons by sequence. One is missing if an operator has removed its dead letter meanwhile. Blocks. */
    private Map<Long, String> reasons(GatewayNode node, List<Delivery<byte[]>> deliveries) {
        Map<Long, String> reasons = new HashMap<>();
        for (int i = 0; i < deliveries.size(); i++) {
            long sequence = deliveries.get(i).sequence();
            if (!reasons.containsKey(sequence)) {
                queue(node)
                        .deadLetters(sequence, Math.min(MAX_REASONS, deliveries.size() - i))
                        .forEach(letter -> reasons.put(letter.sequence(), letter.reason()));
            }
        }
        return reasons;
    }

    @Override
    public @Nullable Lag lag() {
        return lag;
    }

    @Override
    public boolean isBrowsing() {
        return mode == Mode.BROWSING;
    }

    @Override
    public CompletableFuture<?> verify() {
        return grid.idempotent(node -> {
            node.catchUp();
            QueueSettings current = node.queueSettings(name()).orElseThrow(() -> missing(node));
            if (unconfirmed
                    && !current.codec().equals(codec())
                    && current.deliveries().topic() == null) {
                // The change may have preceded the attach, and nothing has been delivered yet.
                settings = current;
                handle = null;
                throw new NotExecutedException("not executed: queue " + name() + " has another codec now");
            }
            if (!current.codec().equals(codec()) || !Catalog.selector(current).equals(Catalog.selector(settings))) {
                throw new Refusal(
                        LinkError.DETACH_FORCED,
                        "The codec or selector of queue " + name() + " has changed. Create the consumer again.");
            }
            unconfirmed = false;
            return current;
        });
    }

    private Refusal missing(GatewayNode node) {
        if (topic().isEmpty()) {
            return Refusals.gone(name());
        }
        if (node.queueSettings(Names.ofTopic(topic())).isEmpty()) {
            return Refusals.gone(Names.ofTopic(topic()));
        }
        if (!Names.isTemporary(name())) {
            return new Refusal(AmqpError.NOT_FOUND, "The subscription " + name() + " was deleted, with its messages.");
        }
        Refusal lapse = OwnedTemporary.lost("The subscription to " + Printable.value(address));
        onLapse.accept(lapse);
        return lapse;
    }
}

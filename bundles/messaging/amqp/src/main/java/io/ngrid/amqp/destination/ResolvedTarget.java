package io.ngrid.amqp.destination;

import io.ngrid.amqp.link.Client;
import io.ngrid.amqp.message.Message;
import io.ngrid.amqp.message.Messages;
import io.ngrid.amqp.settings.AmqpSettings;
import io.ngrid.api.AtomicPart;
import io.ngrid.api.Names;
import io.ngrid.api.OfferOptions;
import io.ngrid.api.QueueSettings;
import io.ngrid.spi.gateway.GatewayNode;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/** Turns the messages of one client into offers to one queue or topic. */
final class ResolvedTarget implements Target {
    private final Directory directory;
    private final Client client;
    private final String address;
    private final QueueSettings resolved;
    private final boolean lossless;

    ResolvedTarget(Directory directory, Client client, String address, QueueSettings resolved, boolean lossless) {
        this.directory = directory;
        this.client = client;
        this.address = address;
        this.resolved = resolved;
        this.lossless = lossless;
    }

    @Override
    public String address() {
        return address;
    }

    @Override
    public String name() {
        return Names.isTopic(resolved.name()) ? Names.unqualified(resolved.name()) : resolved.name();
    }

    @Override
    public String destination() {
        return resolved.name();
    }

    @Override
    public boolean isTopic() {
        return Names.isTopic(resolved.name()) || TemporaryTopics.isMarker(resolved);
    }

    @Override
    public AtomicPart part(GatewayNode node, Message message, Map<String, String> codecs) {
        if (lossless) {
            Lossless.check(node, resolved);
        }
        boolean temporaryTopic = TemporaryTopics.isMarker(resolved);
        // The codec can change while the queue is empty.
        String codec = temporaryTopic
                ? Messages.AMQP
                : codecs.computeIfAbsent(
                        resolved.name(),
                        name -> node.queueSettings(name).orElse(resolved).codec());
        Messages.Element element = Messages.toElement(
                message,
                codec,
                !lossless && client.config().get(AmqpSettings.DEDUPLICATE_BY_MESSAGE_ID),
                isTopic() ? client.containerId() : null);
        OfferOptions options =
                Messages.withUnprefixedReply(node, message, element.options()).withDuplicateOmitted();
        if (temporaryTopic) {
            return new AtomicPart.OfferWithOptions(
                    Names.ofTopic(TemporaryTopics.CARRIER),
                    element.payload(),
                    TemporaryTopics.addressed(options, name()));
        }
        if (isTopic()) {
            options = options.withUnmatchedSelectors(
                    directory.selectors.unmatched(node, name(), message.from(client.containerId())));
        }
        return new AtomicPart.OfferWithOptions(resolved.name(), element.payload(), options);
    }

    @Override
    public boolean isQuick(GatewayNode node) {
        return !isTopic() || (Names.isTopic(resolved.name()) && Selectors.areTrivial(node, name()));
    }

    @Override
    public CompletableFuture<?> verify() {
        return directory.grid.idempotent(node -> Catalog.require(node, resolved.name()));
    }
}

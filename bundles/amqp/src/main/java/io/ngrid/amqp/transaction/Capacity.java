package io.ngrid.amqp.transaction;

import io.ngrid.amqp.link.Refusal;
import io.ngrid.api.AtomicPart;
import io.ngrid.api.NGridNode;
import io.ngrid.api.OfferOptions;
import io.ngrid.api.QueueSettings;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import org.apache.qpid.protonj2.types.transport.AmqpError;

/** Recognizes the steps that would not fit into a full queue even if it were empty, and for which waiting is useless. */
final class Capacity {
    /** An upper bound on what the encoding adds to an element, and to each of its headers. */
    private static final int ELEMENT_OVERHEAD = 40;

    private static final int HEADER_OVERHEAD = 8;

    private Capacity() {}

    /**
     * Returns the refusal of a step that can never fit.
     *
     * @param full selects the queue or subscription that the cluster has reported as full
     */
    static Optional<Refusal> exceeded(NGridNode node, List<AtomicPart> parts, Predicate<QueueSettings> full) {
        return node.queues().stream().filter(full).findFirst().flatMap(queue -> exceeded(queue, parts));
    }

    private static Optional<Refusal> exceeded(QueueSettings queue, List<AtomicPart> parts) {
        String topic = queue.deliveries().topic();
        long count = 0;
        long bytes = 0;
        for (AtomicPart part : parts) {
            // A filter may keep some of several publications out of the subscription.
            if (part instanceof AtomicPart.OfferWithOptions offer
                    && (offer.queue().equals(queue.name()) || (topic != null && parts.size() == 1))) {
                count++;
                bytes += size(offer);
            }
        }
        Long capacityBytes = queue.deliveries().capacityBytes();
        if (count > queue.capacity()) {
            return refusal(queue, count + " messages", "capacity", queue.capacity());
        }
        return capacityBytes != null && bytes > capacityBytes
                ? refusal(queue, "About " + bytes + " bytes", "capacity.bytes", capacityBytes)
                : Optional.empty();
    }

    private static Optional<Refusal> refusal(QueueSettings queue, String amount, String setting, long limit) {
        return Optional.of(new Refusal(
                AmqpError.RESOURCE_LIMIT_EXCEEDED,
                amount + " can never fit into queue " + queue.name() + ", whose " + setting + " is " + limit
                        + ". Send less at once, or raise that setting."));
    }

    private static long size(AtomicPart.OfferWithOptions offer) {
        OfferOptions options = offer.options();
        return (long) ELEMENT_OVERHEAD
                + offer.element().length
                + options.attachment().map(bytes -> bytes.length).orElse(0)
                + options.orderingKey().map(Capacity::size).orElse(0)
                + size(options.headers())
                + size(options.attachmentHeaders());
    }

    private static long size(Map<String, String> headers) {
        return headers.entrySet().stream()
                .mapToLong(header -> (long) HEADER_OVERHEAD + size(header.getKey()) + size(header.getValue()))
                .sum();
    }

    private static int size(String text) {
        return text.getBytes(StandardCharsets.UTF_8).length;
    }
}

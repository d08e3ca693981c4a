package io.ngrid.itests.sizes;

import static io.ngrid.itests.sizes.Calls.assertRefused;
import static io.ngrid.itests.sizes.Calls.mapped;
import static io.ngrid.itests.sizes.Calls.pipelined;
import static io.ngrid.itests.sizes.Calls.times;
import static io.ngrid.itests.sizes.Inputs.text;
import static io.ngrid.itests.sizes.Limits.MAX_ATTACHMENT_HEADER_BYTES;
import static io.ngrid.itests.sizes.Limits.MAX_BYTES;
import static io.ngrid.itests.sizes.Limits.MAX_DELAY;
import static io.ngrid.itests.sizes.Limits.MAX_ELEMENT_TTL;
import static io.ngrid.itests.sizes.Limits.MAX_HEADERS;
import static io.ngrid.itests.sizes.Limits.MAX_HEADER_CHARACTERS;
import static io.ngrid.itests.sizes.Limits.MAX_LEASE;
import static io.ngrid.itests.sizes.Limits.MAX_ORDERING_KEY;
import static io.ngrid.itests.sizes.Limits.MAX_PAGE;
import static io.ngrid.itests.sizes.Limits.MAX_RECEIVE;
import static io.ngrid.itests.sizes.Limits.MIB;
import static io.ngrid.itests.sizes.Queues.paged;
import static io.ngrid.itests.sizes.Queues.received;
import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.api.AtomicResult;
import io.ngrid.api.Delivery;
import io.ngrid.api.DistributedQueue;
import io.ngrid.api.OfferOptions;
import io.ngrid.api.OfferResult;
import io.ngrid.api.QueueElement;
import io.ngrid.node.command.Envelope;
import io.ngrid.testkit.Timeouts;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Elements with headers, keys, attachments, priorities, delays and times to live. */
final class OptionScenarios {
    /** Options that are all at their limits. */
    static final OfferOptions LARGEST = largest();

    private OptionScenarios() {}

    private static OfferOptions largest() {
        OfferOptions options = OfferOptions.NONE
                .withOrderingKey(text(MAX_ORDERING_KEY))
                .withPriority(9)
                .withTimeToLive(MAX_ELEMENT_TTL);
        for (int i = 1; i <= MAX_HEADERS; i++) {
            options = options.withHeader(text(i), text(MAX_HEADER_CHARACTERS / MAX_HEADERS - i));
        }
        return options;
    }

    /** Returns the size of the largest element with these options. The manual does not specify their encoded size. */
    static int room(OfferOptions options) {
        return MAX_BYTES - Envelope.wrap(new byte[0], options).length;
    }

    static void singleElements(Step step) throws InterruptedException {
        DistributedQueue<Blob> queue = step.queue();
        String longest = "h".repeat(MAX_ATTACHMENT_HEADER_BYTES);
        assertRefused(() -> LARGEST.withOrderingKey(text(MAX_ORDERING_KEY + 1)));
        assertRefused(() -> LARGEST.withHeader(text(1), "").withHeader("more", ""));
        assertRefused(() -> OfferOptions.NONE.withHeader("h", text(MAX_HEADER_CHARACTERS)));
        assertRefused(() -> queue.offer(Blob.EMPTY, LARGEST.withAttachment(new byte[0], Map.of("h", longest + "h"))));
        assertRefused(() -> queue.offer(Blob.EMPTY, LARGEST.withAttachment(new byte[0], Map.of(longest + "h", ""))));

        Map<String, String> headers = new HashMap<>(Map.of(longest, longest));
        times(step.inputs.between(0, 120)).forEach(i -> headers.put("header-" + i, longest));
        // The attachment's length takes up to three more bytes than that of an empty one.
        Blob attachment =
                step.inputs.blob(step.inputs.between(0, room(LARGEST.withAttachment(new byte[0], headers)) - 3));
        OfferOptions options = LARGEST.withAttachment(attachment.bytes(), headers)
                .withDelay(MAX_DELAY)
                .withDeduplicationKey(text(step.inputs.between(0, MIB)));
        headers.putAll(LARGEST.headers());
        Blob element = step.inputs.blob(room(options));
        assertRefused(() -> queue.offer(step.inputs.blob(element.size() + 1), options));
        long sequence = queue.offer(element, options).sequence();
        step.disrupt();
        assertThat(queue.offer(element, options, Timeouts.HANG))
                .isEqualTo(new OfferResult(OfferResult.Status.DUPLICATE, sequence));

        QueueElement<Blob> stored = queue.admin().get(sequence).orElseThrow();
        assertThat(stored.element()).isEqualTo(element);
        assertThat(stored.attachment().map(Blob::of)).contains(attachment);
        assertThat(stored.headers().equals(headers))
                .as("the stored headers are intact")
                .isTrue();
        DistributedQueue<Blob> target = step.queue();
        target.admin().deliverNow(queue.admin().move(sequence, target.name()));
        Delivery<Blob> delivery = target.receive(Timeouts.HANG, MAX_LEASE).orElseThrow();
        assertThat(delivery.element()).isEqualTo(element);
        assertThat(delivery.attachment().map(Blob::of)).contains(attachment);
        assertThat(delivery.headers().equals(headers))
                .as("the delivered headers are intact")
                .isTrue();
        assertThat(delivery.orderingKey()).isEqualTo(options.orderingKey());
        assertThat(delivery.priority()).isEqualTo(options.priority());
        delivery.ack();
    }

    /** All elements have the largest headers and the same ordering key. */
    static void orderingKeys(Step step) {
        DistributedQueue<Blob> queue = step.queue();
        List<Blob> elements =
                step.inputs.burst(room(LARGEST)).stream().limit(MAX_RECEIVE + 1).toList();
        List<Blob> blocked = elements.subList(1, elements.size());
        assertThat(pipelined(elements, element -> queue.offerAsync(element, LARGEST)))
                .allMatch(result -> result.status() == OfferResult.Status.ADDED);
        step.disrupt();
        assertThat(mapped(paged(from -> queue.admin().listBlocked(from, MAX_PAGE)), QueueElement::element))
                .isEqualTo(blocked);
        List<Delivery<Blob>> held = received(queue, 1);
        assertRefused(() ->
                queue.receiveFollowingAsync(held, MAX_RECEIVE + 1, MAX_LEASE).join());
        while (held.size() < elements.size()) {
            List<Delivery<Blob>> following =
                    queue.receiveFollowingAsync(held, MAX_RECEIVE, MAX_LEASE).join();
            assertThat(following)
                    .as("deliveries after %d of %d", held.size(), elements.size())
                    .isNotEmpty();
            held.addAll(following);
        }
        assertThat(mapped(held, Delivery::element)).isEqualTo(elements);
        assertThat(held).allMatch(delivery -> delivery.headers().equals(LARGEST.headers()));
        assertThat(step.node.atomically(mapped(held, Delivery::acking))).isEqualTo(AtomicResult.DONE);
    }
}

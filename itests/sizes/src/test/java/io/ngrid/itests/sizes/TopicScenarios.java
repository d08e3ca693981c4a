package io.ngrid.itests.sizes;

import static io.ngrid.itests.sizes.Calls.assertRefused;
import static io.ngrid.itests.sizes.Calls.mapped;
import static io.ngrid.itests.sizes.Calls.pipelined;
import static io.ngrid.itests.sizes.Calls.threaded;
import static io.ngrid.itests.sizes.Calls.times;
import static io.ngrid.itests.sizes.Inputs.padded;
import static io.ngrid.itests.sizes.Inputs.text;
import static io.ngrid.itests.sizes.Limits.MAX_BYTES;
import static io.ngrid.itests.sizes.Limits.MAX_FAN_OUT_BYTES;
import static io.ngrid.itests.sizes.Limits.MAX_FILTER;
import static io.ngrid.itests.sizes.Limits.MAX_NAME;
import static io.ngrid.itests.sizes.Limits.MAX_SELECTOR;
import static io.ngrid.itests.sizes.Limits.MAX_SUBSCRIPTIONS;
import static io.ngrid.itests.sizes.Limits.MAX_TEMPORARY_BYTES;
import static io.ngrid.itests.sizes.Limits.MAX_TEMPORARY_ELEMENTS;
import static io.ngrid.itests.sizes.Queues.drained;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ngrid.api.ConfigurationException;
import io.ngrid.api.DistributedQueue;
import io.ngrid.api.DistributedTopic;
import io.ngrid.api.HeaderFilter;
import io.ngrid.api.OfferOptions;
import io.ngrid.api.OfferResult;
import io.ngrid.api.StorageFullException;
import io.ngrid.api.TemporaryQueue;
import java.util.Collections;
import java.util.List;

/** Publications, subscriptions and temporary queues. */
final class TopicScenarios {
    private static final OfferOptions MATCHING = OfferOptions.NONE.withHeader("h", "v");

    private TopicScenarios() {}

    /** Returns a filter that accepts {@link #MATCHING}. Each name and value counts one more character. */
    private static HeaderFilter filter(int length) {
        return HeaderFilter.ALL.with("h", "v", text(length - 5));
    }

    /** Returns a selector that accepts {@link #MATCHING}. */
    private static HeaderFilter selector(int length) {
        return HeaderFilter.selector("h IN ('v', '" + text(length - 14) + "')");
    }

    /** The subscriptions have the longest names. */
    private static List<DistributedQueue<Blob>> subscribe(
            DistributedTopic<Blob> topic, int count, HeaderFilter filter) {
        return threaded(
                times(count),
                i -> topic.subscribe(padded("n" + i, MAX_NAME - topic.name().length() - 1), filter));
    }

    static void singleElements(Step step) {
        DistributedTopic<Blob> topic = step.topic();
        assertRefused(ConfigurationException.class, () -> topic.subscribe("n", filter(MAX_FILTER + 1)));
        assertRefused(ConfigurationException.class, () -> topic.subscribe("n", selector(MAX_SELECTOR + 1)));
        assertRefused(
                ConfigurationException.class,
                () -> topic.subscribe(padded("n", MAX_NAME - topic.name().length()), HeaderFilter.ALL));
        int count = step.inputs.between(1, 64);
        List<DistributedQueue<Blob>> subscriptions = subscribe(topic, count, HeaderFilter.ALL);
        int maxSize = Math.min(MAX_BYTES, MAX_FAN_OUT_BYTES / count);
        Blob tooLarge = step.inputs.blob(maxSize + 1);
        assertRefused(() -> topic.publish(tooLarge));
        assertRefused(() -> topic.publishAsync(tooLarge).join());
        assertRefused(() -> step.node.atomically(topic.publishing(tooLarge, OfferOptions.NONE)));
        List<Blob> elements = List.of(Blob.EMPTY, step.inputs.blob(maxSize));
        topic.publishAsync(elements.get(0)).join();
        topic.publish(elements.get(1));
        step.disrupt();
        assertThat(threaded(subscriptions, Queues::drained)).containsOnly(elements);
    }

    static void bursts(Step step) {
        DistributedTopic<Blob> topic = step.topic();
        List<DistributedQueue<Blob>> subscriptions =
                List.of(topic.subscribe("f", filter(MAX_FILTER)), topic.subscribe("s", selector(MAX_SELECTOR)));
        List<Blob> elements = step.inputs.burst(OptionScenarios.room(MATCHING));
        assertThat(pipelined(elements, element -> topic.publishAsync(element, MATCHING)))
                .allMatch(result -> result.status() == OfferResult.Status.ADDED);
        step.disrupt();
        assertThat(threaded(subscriptions, Queues::drained)).containsOnly(elements);
        topic.publish(Blob.EMPTY, OfferOptions.NONE.withHeader("h", "other"));
        assertThat(mapped(subscriptions, DistributedQueue::poll))
                .as("a publication that matches neither the filter nor the selector")
                .containsOnlyNulls();
    }

    static void temporaryQueues(Step step) {
        List<Blob> elements = step.inputs.split(MAX_TEMPORARY_BYTES, step.inputs.between(2, MAX_TEMPORARY_ELEMENTS));
        try (TemporaryQueue<Blob> temporary = step.node.temporaryQueue(Blob.CODEC)) {
            DistributedQueue<Blob> queue = temporary.queue();
            queue.addAll(elements);
            step.disrupt();
            assertThat(queue.offer(step.inputs.blob(1))).isFalse();
            assertThat(drained(queue)).isEqualTo(elements);
            queue.addAll(Collections.nCopies(MAX_TEMPORARY_ELEMENTS, Blob.EMPTY));
            assertThat(queue.offer(Blob.EMPTY)).isFalse();
        }
        DistributedTopic<Blob> topic = step.topic();
        try (TemporaryQueue<Blob> subscription = topic.subscribeTemporarily(HeaderFilter.ALL, MAX_TEMPORARY_BYTES)) {
            List<Blob> published =
                    List.of(step.inputs.blob(MAX_BYTES), step.inputs.blob(MAX_BYTES), step.inputs.blob(1));
            pipelined(published, topic::publishAsync);
            assertThat(drained(subscription.queue())).isEqualTo(published.subList(1, 3));
            await().until(() -> subscription.missed() == 1);
        }
    }

    /** The settings of these subscriptions alone exceed a frame. */
    static void allSubscriptions(Step step) {
        DistributedTopic<Blob> topic = step.topic();
        List<DistributedQueue<Blob>> subscriptions = subscribe(topic, MAX_SUBSCRIPTIONS, filter(MAX_FILTER));
        assertRefused(StorageFullException.class, () -> topic.subscribe("more", HeaderFilter.ALL));
        Blob element =
                step.inputs.blob(MAX_FAN_OUT_BYTES / MAX_SUBSCRIPTIONS - (MAX_BYTES - OptionScenarios.room(MATCHING)));
        assertRefused(() -> topic.publish(step.inputs.blob(element.size() + 1), MATCHING));
        topic.publish(element, MATCHING);
        step.disrupt();
        await().until(() -> topic.subscriptions().size() == MAX_SUBSCRIPTIONS);
        await().until(() -> step.view().statusNow().queues().size() >= MAX_SUBSCRIPTIONS);
        assertThat(threaded(subscriptions, DistributedQueue::poll)).containsOnly(element);
    }
}

package io.ngrid.contracts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ngrid.api.Codecs;
import io.ngrid.api.ConfigurationException;
import io.ngrid.api.DistributedQueue;
import io.ngrid.api.FullPolicy;
import io.ngrid.api.HeaderFilter;
import io.ngrid.api.OfferOptions;
import io.ngrid.api.OfferResult;
import io.ngrid.api.QueueSettings;
import io.ngrid.api.SubscriptionFullException;
import io.ngrid.api.TemporaryQueue;
import io.ngrid.api.TopicSettings;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;

/** Publications and subscriptions. */
class TopicTest extends Contract {
    private static final HeaderFilter EU = HeaderFilter.parse("region=eu");

    @Case(topic = "publish(Object) publish(Object,OfferOptions) publishAsync(Object,OfferOptions) subscriptions()")
    void publicationsReachTheMatchingSubscriptionsThatExist() {
        topic.publish("early");
        DistributedQueue<String> all = topic.subscribe("all", HeaderFilter.ALL);
        DistributedQueue<String> eu = topic.subscribe("eu", EU);
        OfferOptions european = OfferOptions.NONE.withHeader("region", "eu").withDeduplicationKey("b");

        topic.publishAsync("a").join();
        assertThat(topic.publish("b", european)).isEqualTo(new OfferResult(OfferResult.Status.ADDED, 0));
        assertThat(topic.publishAsync("b", european).join())
                .isEqualTo(new OfferResult(OfferResult.Status.DUPLICATE, 0));

        assertThat(all).containsExactly("a", "b");
        assertThat(eu).containsExactly("b");
        node.catchUp();
        assertThat(topic.subscriptions()).extracting(QueueSettings::name).containsExactly(name + ".all", name + ".eu");
        await().untilAsserted(() -> assertThat(node.topics()).containsExactly(TopicSettings.of(name, "string")));
        assertThat(node.queues()).extracting(QueueSettings::name).noneMatch(each -> each.contains(":"));
    }

    @Case(topic = "name() publishAsync(Object)")
    void asynchronousPublicationsKeepTheirOrder() {
        DistributedQueue<String> subscription = topic.subscribe("s", HeaderFilter.ALL);

        Stream.of("a", "b", "c").map(topic::publishAsync).toList().forEach(CompletableFuture::join);

        assertThat(subscription).containsExactly("a", "b", "c");
        assertThat(topic.name()).isEqualTo(name);
        assertThat(subscription.name()).isEqualTo(name + ".s");
        assertAllThrow(NullPointerException.class, () -> topic.publish(null), () -> topic.publishAsync(null));
    }

    @Case(topic = "subscribe(String,HeaderFilter) publishing(Object,OfferOptions)", changesSettings = true)
    void subscribingKeepsTheOtherSettingsOfAnExistingQueue() {
        node.createQueue(QueueSettings.of(name + ".billing", "string").withCapacity(1));
        DistributedQueue<String> billing = topic.subscribe("billing", EU);
        topic.publish("ignored");
        topic.subscribe("billing", HeaderFilter.ALL);
        DistributedQueue<String> audit = topic.subscribe("audit", HeaderFilter.ALL);
        topic.publish("a");

        assertThatThrownBy(() -> topic.publish("b"))
                .isInstanceOf(SubscriptionFullException.class)
                .hasMessageContaining(name + ".billing");
        DistributedQueue<String> other = queue(name + "-other");
        assertThatThrownBy(() -> node.atomically(other.offering("x"), topic.publishing("b", OfferOptions.NONE)))
                .isInstanceOf(SubscriptionFullException.class);
        assertThat(other).isEmpty();
        assertThat(audit).containsExactly("a");

        node.catchUp();
        node.changeQueue(topic.subscriptions().get(1).withFullPolicy(FullPolicy.DROP_OLDEST));
        topic.publish("b");
        assertThat(billing).containsExactly("b");
        assertThat(audit).containsExactly("a", "b");
    }

    @Case(topic = "subscribe(String,HeaderFilter)", changesSettings = true)
    void subscriptionCannotTakeOverAnotherTopicsQueueOrCodec() {
        node.topic(name + ".eu", Codecs.string()).subscribe("billing", HeaderFilter.ALL);
        assertThatThrownBy(() -> topic.subscribe("eu.billing", HeaderFilter.ALL))
                .isInstanceOf(ConfigurationException.class)
                .hasMessageContaining("subscribes to topic " + name + ".eu");
        node.createQueue(QueueSettings.of(name + ".raw", "bytes"));
        assertThatThrownBy(() -> topic.subscribe("raw", HeaderFilter.ALL))
                .isInstanceOf(ConfigurationException.class)
                .hasMessageContaining("codec");
    }

    @Case(topic = "subscribeTemporarily(HeaderFilter,long)")
    void slowTemporarySubscriberLosesTheOldestAndIsNotified() {
        try (TemporaryQueue<String> slow = topic.subscribeTemporarily(HeaderFilter.ALL, 20)) {
            List<Long> notified = new CopyOnWriteArrayList<>();
            slow.onMissed(() -> notified.add(slow.missed()));
            List.of("0123456789", "abcdefghij", "ABCDEFGHIJ").forEach(topic::publish);
            await().until(() -> notified.contains(1L));
            topic.publish("larger than the whole subscription");
            await().until(() -> notified.contains(2L));

            assertThat(slow.queue()).containsExactly("abcdefghij", "ABCDEFGHIJ");
            assertThat(slow.isOpen()).isTrue();
            AtomicInteger late = new AtomicInteger();
            slow.onMissed(late::incrementAndGet);
            await().until(() -> late.get() == 1);
        }
        node.catchUp();
        assertThat(topic.subscriptions()).isEmpty();
    }
}

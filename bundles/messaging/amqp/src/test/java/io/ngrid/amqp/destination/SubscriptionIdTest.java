package io.ngrid.amqp.destination;

import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.api.DeliverySettings;
import io.ngrid.api.HeaderFilter;
import io.ngrid.api.QueueSettings;
import io.ngrid.spi.Digests;
import io.ngrid.spi.gateway.Subscription;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class SubscriptionIdTest {
    private static QueueSettings queue(String name, String topic, HeaderFilter filter) {
        return QueueSettings.of(name, "ngrid.amqp")
                .with(DeliverySettings.UNSET.withTopic(topic).withFilter(filter));
    }

    @Test
    void namesAreReadableAndStable() {
        assertThat(new SubscriptionId(null, "billing", true).nativeQueue("orders"))
                .contains("orders.billing");
        assertThat(new SubscriptionId("shop 1", "billing", true).nativeQueue("orders"))
                .isEmpty();
        assertThat(new SubscriptionId("shop 1", "billing", true).queue("orders"))
                .isEqualTo("orders.shop_1.billing-797c780fe9779fb1");
    }

    @Test
    void everyIdentityHasAValidQueueThatOnlyItFinds() {
        List<String> texts = List.of(
                "a",
                "a.a",
                ".",
                "..",
                "a.dlq",
                "dlq",
                "ä/ö",
                "ü/ö",
                "x".repeat(500),
                "x".repeat(501),
                "a-" + Digests.shortHex("a"));
        List<SubscriptionId> ids = new ArrayList<>();
        for (String name : texts) {
            ids.add(new SubscriptionId(null, name, true));
            texts.forEach(client -> ids.add(new SubscriptionId(client, name, true)));
        }
        for (String topic : List.of("t", "t.", "t.".repeat(64), "." + "t.".repeat(63))) {
            List<QueueSettings> queues = ids.stream()
                    .map(id ->
                            queue(id.nativeQueue(topic).orElse(id.queue(topic)), topic, HeaderFilter.selector("TRUE")))
                    .toList();
            for (int i = 0; i < ids.size(); i++) {
                assertThat(queues.get(i).name()).doesNotEndWith(".dlq").hasSizeLessThan(125);
                SubscriptionId id = ids.get(i);
                assertThat(queues.stream()
                                .filter(queue -> id.among(List.of(new Subscription(queue, 1, null)))
                                        .isPresent()))
                        .containsExactly(queues.get(i));
            }
        }
    }

    @Test
    void aNativeSubscriptionIsNotOneOfAClient() {
        assertThat(new SubscriptionId(null, "billing", true)
                        .among(List.of(new Subscription(queue("orders.billing", "orders", HeaderFilter.ALL), 1, null))))
                .isEmpty();
    }

    @Test
    void withoutAProvenanceTheOlderOfAnOriginalAndItsCopyIsTheClients() {
        Subscription original = new Subscription(queue("news.all", "news", HeaderFilter.selector("TRUE")), 5, null);
        Subscription copy = new Subscription(queue("monday.all", "monday", HeaderFilter.selector("TRUE")), 9, null);
        assertThat(new SubscriptionId(null, "all", true).among(List.of(copy, original)))
                .contains(original);
    }
}

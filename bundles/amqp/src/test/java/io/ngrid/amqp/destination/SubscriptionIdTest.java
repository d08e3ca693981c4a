package io.ngrid.amqp.destination;

import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.api.DeliverySettings;
import io.ngrid.api.HeaderFilter;
import io.ngrid.api.QueueSettings;
import io.ngrid.spi.Digests;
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
                assertThat(ids.get(i).among(queues)).containsExactly(queues.get(i));
            }
        }
    }

    @Test
    void aNativeSubscriptionIsNotOneOfAClient() {
        assertThat(new SubscriptionId(null, "billing", true)
                        .among(List.of(queue("orders.billing", "orders", HeaderFilter.ALL))))
                .isEmpty();
    }
}

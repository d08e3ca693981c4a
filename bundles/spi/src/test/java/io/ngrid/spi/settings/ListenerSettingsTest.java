package io.ngrid.spi.settings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ngrid.api.ConfigurationException;
import io.ngrid.api.ConsumerSettings;
import io.ngrid.api.HeaderFilter;
import io.ngrid.api.TemporaryQueue;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ListenerSettingsTest {
    private static ListenerSettings read(Map<String, ?> properties) {
        return ListenerSettings.of(properties, "com.acme.Worker of bundle com.acme.shop [12]");
    }

    @Test
    void onlyQueueNameIsRequired() {
        assertThat(read(Map.of("ngrid.queue", "orders", "service.id", 7L, "component.name", "worker")))
                .isEqualTo(new ListenerSettings("orders", null, ConsumerSettings.DEFAULT));
    }

    @Test
    void acceptsStringsAndNumbers() {
        ConsumerSettings expected = ConsumerSettings.DEFAULT
                .withConcurrency(4)
                .withPrefetch(10)
                .withLease(Duration.ofMinutes(2))
                .withHandlingMax(Duration.ofHours(3));
        assertThat(read(Map.of(
                                "ngrid.queue",
                                "orders",
                                "ngrid.concurrency",
                                4,
                                "ngrid.prefetch",
                                "10",
                                "ngrid.lease",
                                "2m",
                                "ngrid.handling.max",
                                "3h"))
                        .consumer())
                .isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({"auto", "AUTO", "' auto '"})
    void acceptsAutomaticPrefetchForQueuesAndTopics(String value) {
        for (String source : new String[] {"ngrid.queue", "ngrid.topic"}) {
            assertThat(read(Map.of(source, "orders", "ngrid.prefetch", value)).consumer())
                    .isEqualTo(ConsumerSettings.DEFAULT.withAutoPrefetch());
        }
    }

    @Test
    void defaultHandlingMaxIsAtLeastTheLease() {
        assertThat(read(Map.of("ngrid.queue", "orders", "ngrid.lease", "1h"))
                        .consumer()
                        .handlingMax())
                .isEqualTo(Duration.ofHours(1));
    }

    @Test
    void readsRetryDelaysAndGracePeriod() {
        assertThat(read(Map.of(
                                "ngrid.queue",
                                "orders",
                                "ngrid.retry.delay",
                                "50ms",
                                "ngrid.retry.delay.max",
                                "2s",
                                "ngrid.shutdown.grace",
                                "0s"))
                        .consumer())
                .isEqualTo(ConsumerSettings.DEFAULT
                        .withRetryDelay(Duration.ofMillis(50), Duration.ofSeconds(2))
                        .withShutdownGrace(Duration.ZERO));
    }

    @Test
    void defaultMaximumRetryDelayIsAtLeastTheFirst() {
        assertThat(read(Map.of("ngrid.queue", "orders", "ngrid.retry.delay", "1h"))
                        .consumer()
                        .retryDelayMax())
                .isEqualTo(Duration.ofHours(1));
    }

    @Test
    void readsASubscription() {
        assertThat(read(Map.of(
                        "ngrid.topic",
                        "orders",
                        "ngrid.subscription",
                        "billing",
                        "ngrid.filter",
                        "region=eu",
                        "ngrid.concurrency",
                        4)))
                .isEqualTo(new ListenerSettings(
                        null,
                        new ListenerSettings.Topic(
                                "orders",
                                "billing",
                                HeaderFilter.parse("region=eu"),
                                TemporaryQueue.DEFAULT_CAPACITY_BYTES),
                        ConsumerSettings.DEFAULT.withConcurrency(4)));
        assertThat(read(Map.of("ngrid.topic", "orders", "ngrid.capacity.bytes", "1MB"))
                        .topic())
                .isEqualTo(new ListenerSettings.Topic("orders", null, null, 1 << 20));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '#',
            value = {
                "queue=q topic=t # ngrid.topic = t is not allowed; allowed: either ngrid.queue or ngrid.topic",
                "queue=q subscription=s # ngrid.subscription = s is not allowed; allowed: only together with ngrid.topic",
                "subscription=s # ngrid.subscription = s is not allowed; allowed: only together with ngrid.topic",
                "queue=q filter=a=b # ngrid.filter = a=b is not allowed; allowed: only together with ngrid.topic",
                "queue=q capacity.bytes=1M # ngrid.capacity.bytes = 1M is not allowed; allowed: only together with ngrid.topic",
                "topic=t subscription=s capacity.bytes=1M # set capacity.bytes of the queue t.s instead",
                "topic=t subscription= # for a temporary subscription, omit the property",
                "topic=t subscription=a*b # ngrid.subscription = a*b is not allowed",
                "topic=t subscripton=s # ngrid.subscripton = s is not allowed; allowed: the keys",
                "topic=t filter=region # ngrid.filter = region is not allowed; allowed: all, or conditions on headers",
                "topic=topic:t # ngrid.topic = topic:t is not allowed",
                "topic= # name of a queue, unless ngrid.topic is set"
            })
    void wrongCombinationIsExplained(String assignments, String error) {
        Map<String, String> properties = new java.util.TreeMap<>();
        for (String assignment : assignments.split(" ", -1)) {
            String[] sides = assignment.split("=", 2);
            properties.put("ngrid." + sides[0], sides[1]);
        }
        assertThatThrownBy(() -> read(properties))
                .isInstanceOf(ConfigurationException.class)
                .hasMessageStartingWith("com.acme.Worker of bundle")
                .hasMessageContaining(error);
    }

    @Test
    void nameOfTheSubscriptionsQueueMustFit() {
        assertThatThrownBy(() -> read(Map.of("ngrid.topic", "t".repeat(100), "ngrid.subscription", "s".repeat(28))))
                .hasMessageContaining("ngrid.subscription = ");
        assertThat(read(Map.of("ngrid.topic", "t".repeat(100), "ngrid.subscription", "s".repeat(27)))
                        .topic())
                .isNotNull();
    }

    @ParameterizedTest
    @CsvSource({
        "ngrid.concurrency, 0, a whole number from 1 to 1000",
        "ngrid.concurrency, 1001, a whole number from 1 to 1000",
        "ngrid.prefetch, 10001, 'auto, or a whole number from 0 to 10000'",
        "ngrid.prefetch, -1, 'auto, or a whole number from 0 to 10000'",
        "ngrid.prefetch, automatic, 'auto, or a whole number from 0 to 10000'",
        "ngrid.lease, 999ms, 1s to 1h",
        "ngrid.lease, 61m, 1s to 1h",
        "ngrid.handling.max, 29s, at least ngrid.lease",
        "ngrid.retry.delay, 0ms, 1ms to 30d",
        "ngrid.retry.delay, 31d, 1ms to 30d",
        "ngrid.retry.delay.max, 999ms, at least ngrid.retry.delay",
        "ngrid.retry.delay.max, 31d, at most 30d",
        "ngrid.batch.max, 0, 1 to 1000",
        "ngrid.batch.max, 1001, 1 to 1000",
        "ngrid.batch.wait, 301s, 0s to 5m",
        "ngrid.shutdown.grace, 61m, 0s to 1h",
        "ngrid.concurency, 4, 'the keys ngrid.queue, ngrid.concurrency, ngrid.prefetch, ngrid.batch.max, ngrid.batch.wait, ngrid.lease'",
        "ngrid.queue, or*ders, name of a queue"
    })
    void errorNamesListenerPropertyValueAndAllowedValues(String key, String value, String allowed) {
        Map<String, String> properties = new java.util.TreeMap<>(Map.of("ngrid.queue", "orders"));
        properties.put(key, value);
        assertThatThrownBy(() -> read(properties))
                .isInstanceOf(ConfigurationException.class)
                .hasMessageStartingWith("com.acme.Worker of bundle com.acme.shop [12]: " + key + " = " + value)
                .hasMessageContaining(allowed);
    }
}

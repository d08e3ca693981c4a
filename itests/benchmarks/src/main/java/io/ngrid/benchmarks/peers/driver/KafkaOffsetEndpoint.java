package io.ngrid.benchmarks.peers.driver;

import static org.awaitility.Awaitility.await;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;

/** A partition whose consumer commits one offset per poll. Its elements are the records after that offset. */
final class KafkaOffsetEndpoint extends KafkaEndpoint {
    private final KafkaConsumer<byte[], byte[]> consumer;

    KafkaOffsetEndpoint(Map<String, Object> common, String topic) {
        super(common, topic);
        Map<String, Object> settings = consumerSettings(common, topic);
        settings.put("enable.auto.commit", false);
        consumer = new KafkaConsumer<>(settings, new ByteArrayDeserializer(), new ByteArrayDeserializer());
        consumer.assign(List.of(partition));
        consumer.seek(partition, 0);
        await("Kafka stores offsets")
                .atMost(Driver.START_TIMEOUT)
                .ignoreExceptions()
                .untilAsserted(consumer::commitSync);
    }

    @Override
    void poll(Consumer<byte[]> handler) {
        ConsumerRecords<byte[], byte[]> records = consumer.poll(POLL_TIMEOUT);
        records.forEach(received -> handler.accept(received.value()));
        if (!records.isEmpty()) {
            consumer.commitAsync();
        }
    }

    @Override
    void commit() {
        consumer.commitSync();
    }

    @Override
    public OptionalLong size() {
        long committed = Objects.requireNonNull(
                        consumer.committed(Set.of(partition)).get(partition))
                .offset();
        return OptionalLong.of(endOffset() - committed);
    }

    @Override
    public void clear() {
        consumer.seek(partition, endOffset());
        consumer.commitSync();
    }

    private long endOffset() {
        return Objects.requireNonNull(consumer.endOffsets(List.of(partition)).get(partition));
    }
}

package io.ngrid.benchmarks.peers.driver;

import io.ngrid.benchmarks.processes.node.Endpoint;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/** A Kafka partition as a queue. Subclasses consume it through a group that has the topic's name. */
abstract class KafkaEndpoint implements Endpoint {
    static final Duration POLL_TIMEOUT = Duration.ofMillis(20);

    final TopicPartition partition;
    private final KafkaProducer<byte[], byte[]> blocking;
    private final KafkaProducer<byte[], byte[]> pipelined;

    KafkaEndpoint(Map<String, Object> common, String topic) {
        partition = new TopicPartition(topic, 0);
        blocking = producer(common, 0, 32 << 10);
        pipelined = producer(common, 5, 256 << 10);
    }

    /** Handles the records of one poll. Their acknowledgement does not block. */
    abstract void poll(Consumer<byte[]> handler);

    /** Returns once all handled records are acknowledged. */
    abstract void commit();

    /** Returns a modifiable map with the settings that both kinds of group share. */
    static Map<String, Object> consumerSettings(Map<String, Object> common, String topic) {
        Map<String, Object> settings = new HashMap<>(common);
        settings.put("group.id", topic);
        settings.put("max.poll.records", Pipeline.IN_FLIGHT);
        settings.put("fetch.max.wait.ms", 100);
        return settings;
    }

    private static KafkaProducer<byte[], byte[]> producer(
            Map<String, Object> common, int lingerMillis, int batchBytes) {
        Map<String, Object> settings = new HashMap<>(common);
        settings.putAll(Map.of("acks", "all", "linger.ms", lingerMillis, "batch.size", batchBytes));
        return new KafkaProducer<>(settings, new ByteArraySerializer(), new ByteArraySerializer());
    }

    @Override
    public final void offer(byte[] element) throws Exception {
        blocking.send(new ProducerRecord<>(partition.topic(), element)).get();
    }

    @Override
    @SuppressWarnings("FutureReturnValueIgnored") // the callback reports the result
    public final CompletableFuture<?> offerAsync(byte[] element) {
        CompletableFuture<Boolean> call = new CompletableFuture<>();
        pipelined.send(new ProducerRecord<>(partition.topic(), element), (metadata, failure) -> {
            if (failure == null) {
                call.complete(true);
            } else {
                call.completeExceptionally(failure);
            }
        });
        return call;
    }

    @Override
    public final AutoCloseable startWorker(Consumer<byte[]> handler) {
        AtomicBoolean stopped = new AtomicBoolean();
        FutureTask<Boolean> worker = new FutureTask<>(() -> {
            while (!stopped.get()) {
                poll(handler);
            }
            commit();
            return true;
        });
        new Thread(worker, "consumer").start();
        return () -> {
            stopped.set(true);
            worker.get();
        };
    }
}

package io.ngrid.benchmarks.peers.driver;

import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.ListShareGroupOffsetsSpec;
import org.apache.kafka.clients.admin.SharePartitionOffsetInfo;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.jspecify.annotations.Nullable;

/** A partition whose share group leases and acknowledges each record. Only a worker can remove its elements. */
final class KafkaShareEndpoint extends KafkaEndpoint {
    private final Admin admin;
    private final KafkaShareConsumer<byte[], byte[]> consumer;
    private volatile @Nullable Exception refusal;

    /** The records whose acknowledgements have no answer yet. */
    private final AtomicLong unconfirmed = new AtomicLong();

    KafkaShareEndpoint(Map<String, Object> common, String topic, Admin admin) throws Exception {
        super(common, topic);
        this.admin = admin;
        // By default, the group would skip what is sent before its first fetch.
        AlterConfigOp fromStart =
                new AlterConfigOp(new ConfigEntry("share.auto.offset.reset", "earliest"), AlterConfigOp.OpType.SET);
        admin.incrementalAlterConfigs(Map.of(new ConfigResource(ConfigResource.Type.GROUP, topic), List.of(fromStart)))
                .all()
                .get();
        Map<String, Object> settings = consumerSettings(common, topic);
        settings.put("max.poll.interval.ms", Integer.MAX_VALUE); // it stays a member while other systems run
        consumer = new KafkaShareConsumer<>(settings, new ByteArrayDeserializer(), new ByteArrayDeserializer());
        consumer.setAcknowledgementCommitCallback((offsets, failure) -> {
            if (failure != null) {
                refusal = failure;
            }
            offsets.values().forEach(answered -> unconfirmed.addAndGet(-answered.size()));
        });
        consumer.subscribe(List.of(topic));
        offer(new byte[1]); // the group has no state until it has delivered a record
        await("the share group delivers").atMost(Driver.START_TIMEOUT).until(() -> {
            poll(first -> {});
            return unconfirmed.get() > 0;
        });
        commit();
    }

    /** Each poll acknowledges the records of the previous one. */
    @Override
    void poll(Consumer<byte[]> handler) {
        ConsumerRecords<byte[], byte[]> records = consumer.poll(POLL_TIMEOUT);
        unconfirmed.addAndGet(records.count());
        records.forEach(received -> handler.accept(received.value()));
    }

    @Override
    void commit() {
        // A commit does not wait for the acknowledgements that a fetch has carried, but it runs their callbacks.
        await("the share group answers all acknowledgements")
                .pollDelay(Duration.ZERO)
                .atMost(Driver.START_TIMEOUT)
                .until(() -> {
                    var _ = consumer.commitSync(); // the callback gets the same results
                    return unconfirmed.get() == 0;
                });
        if (refusal != null) {
            throw new IllegalStateException("the share group has refused an acknowledgement", refusal);
        }
    }

    @Override
    public OptionalLong size() throws ExecutionException, InterruptedException {
        String group = partition.topic();
        SharePartitionOffsetInfo state = admin.listShareGroupOffsets(
                        Map.of(group, new ListShareGroupOffsetsSpec().topicPartitions(List.of(partition))))
                .partitionsToOffsetInfo(group)
                .get()
                .get(partition);
        if (state == null || state.lag().isEmpty()) {
            throw new IllegalStateException("the share group reports no lag: " + state);
        }
        return OptionalLong.of(state.lag().get());
    }
}

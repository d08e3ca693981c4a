package io.ngrid.itests.processes;

import static io.ngrid.itests.processes.OptionsFixture.key;
import static io.ngrid.itests.processes.OptionsFixture.receive;
import static io.ngrid.itests.processes.PlainCluster.LONG;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.ngrid.api.Codec;
import io.ngrid.api.CodecException;
import io.ngrid.api.Codecs;
import io.ngrid.api.ConsumerSettings;
import io.ngrid.api.Delivery;
import io.ngrid.api.DeliverySettings;
import io.ngrid.api.DistributedMap;
import io.ngrid.api.DistributedQueue;
import io.ngrid.api.ElementState;
import io.ngrid.api.NGridNode;
import io.ngrid.api.OverloadedException;
import io.ngrid.api.QueueAdmin;
import io.ngrid.api.QueueConsumer;
import io.ngrid.api.QueueElement;
import io.ngrid.api.QueueSettings;
import io.ngrid.spi.message.ClientRequest;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** The data that feature level 14 adds: delivery limits, stack traces, shared writes and a returned poll. It is also written twice. */
final class LimitsFixture {
    private final NGridNode node;
    private final String prefix;

    LimitsFixture(NGridNode node, String prefix) {
        this.node = node;
        this.prefix = prefix;
    }

    void write() throws InterruptedException {
        limits();
        stackTraces();
        sharedWrites();
    }

    /** Each queue has reached its limit, and holds back its second element. */
    private void limits() throws InterruptedException {
        DistributedQueue<String> bounded = queue("-bounded", DeliverySettings.UNSET.withOption("in.flight.max", "1"));
        bounded.addAll(List.of("in flight", "held back"));
        receive(bounded);

        DistributedQueue<String> rated = queue("-rated", DeliverySettings.UNSET.withOption("delivery.rate", "1/366d"));
        rated.addAll(List.of("granted", "held back"));
        receive(rated).ack();
    }

    private void stackTraces() throws InterruptedException {
        DistributedQueue<String> queue = queue("-traced", DeliverySettings.UNSET.withMaxDeliveries(1));
        queue.add("failed");
        QueueConsumer worker = queue.consume(ConsumerSettings.DEFAULT, element -> {
            throw new IllegalStateException("no \"Größe\"", new IOException("the root cause"));
        });
        try (worker) {
            await().atMost(LONG).until(() -> !queue.deadLetters(0, 1).isEmpty());
        }

        queue.add("undecodable");
        assertThat(node.queue(queue.name(), new Undecodable()).receive(Duration.ZERO, Delivery.MAX_LEASE))
                .isEmpty();
        await().atMost(LONG).until(() -> queue.deadLetters(0, 2).size() == 2);
    }

    private static final class Undecodable implements Codec<String> {
        @Override
        public String name() {
            return "string";
        }

        @Override
        public byte[] encode(String value) {
            return value.getBytes(UTF_8);
        }

        @Override
        public String decode(byte[] bytes) {
            throw new CodecException("this codec reads nothing");
        }
    }

    /** Each write is large and not batchable, so it becomes the only step of a shared batch. */
    private void sharedWrites() {
        byte[] large = new byte[ClientRequest.LARGE_BYTES];
        DistributedMap<String, byte[]> map = node.map(prefix + "-large", Codecs.string(), Codecs.bytes());
        map.putAll(Map.of("first", large, "second", large));
        node.atomically(node.queue(prefix + "-large", Codecs.bytes()).offering(large), map.putting("atomic", large));
    }

    /** Polls the shared bodies, and an element with options and an attempt. The batch must exceed a quarter of this heap. */
    static void returnPoll(NGridNode node, String name) throws InterruptedException {
        DistributedQueue<byte[]> queue = node.queue(name, Codecs.bytes());
        queue.offer(new byte[] {1}, key("returned").withPriority(9).withHeader("kept", "by a returned poll"));
        queue.receive(Duration.ZERO, Delivery.MAX_LEASE).orElseThrow().nack(Duration.ZERO, "failed once");
        await().atMost(LONG)
                .until(() -> queue.admin()
                        .list(ElementState.DELAYED, 0, 1)
                        .elements()
                        .isEmpty());
        int size = queue.size();

        assertThatThrownBy(() -> queue.pollBatchAsync(size).join()).hasCauseInstanceOf(OverloadedException.class);
        assertThat(queue.size()).isEqualTo(size);
    }

    List<String> probe() throws InterruptedException {
        List<String> lines = new ArrayList<>();
        for (String name : List.of(prefix + "-bounded", prefix + "-rated")) {
            QueueSettings settings = node.queues().stream()
                    .filter(queue -> queue.name().equals(name))
                    .findAny()
                    .orElseThrow();
            lines.add("limits " + name + " " + settings.deliveries().options());
            lines.add("in-flight " + name + " admits another: "
                    + node.queue(name, Codecs.string())
                            .receive(Duration.ZERO, Delivery.MAX_LEASE)
                            .isPresent());
        }
        String traced = prefix + "-traced";
        QueueAdmin<String> admin = node.queue(traced, Codecs.string()).admin();
        for (QueueElement<String> letter : admin.list(ElementState.DEAD, 0, 10).elements()) {
            String trace = NodeAccess.of(node).stackTrace(traced, letter.sequence());
            lines.add("stack-trace " + traced + " " + letter.element() + ": "
                    + trace.lines().findFirst().orElseThrow() + ", " + ClusterDump.text(trace.getBytes(UTF_8)));
        }
        return lines;
    }

    private DistributedQueue<String> queue(String suffix, DeliverySettings deliveries) {
        return node.queue(QueueSettings.of(prefix + suffix, "string").with(deliveries), Codecs.string());
    }
}

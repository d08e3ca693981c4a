package io.ngrid.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.api.Codecs;
import io.ngrid.api.DistributedQueue;
import io.ngrid.api.DistributedTopic;
import io.ngrid.api.HeaderFilter;
import io.ngrid.api.NGridNode;
import io.ngrid.api.OfferOptions;
import io.ngrid.testkit.Ports;
import io.ngrid.testkit.Timeouts;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A restarted node publishes before it has applied a subscription that was created during its downtime. */
class FirstPublicationsTest {
    enum Form {
        ASYNCHRONOUS,
        ASYNCHRONOUS_STEP,
        STEP
    }

    private final int[] ports = Ports.free(2);

    @TempDir
    Path directory;

    private NGridNode start(int number) {
        return NGridNodes.start(Timeouts.config()
                .nodeId("node-" + number)
                .port(ports[number])
                .peers("127.0.0.1:" + ports[0], "127.0.0.1:" + ports[1])
                .replicationQuorum(1)
                .dataDirectory(directory.resolve("node-" + number))
                .build());
    }

    private static void publish(NGridNode node, Form form, String element, String region) {
        DistributedTopic<String> topic = node.topic("orders", Codecs.string());
        OfferOptions options = OfferOptions.NONE.withHeader("region", region);
        var _ = switch (form) {
            case ASYNCHRONOUS -> topic.publishAsync(element, options);
            case ASYNCHRONOUS_STEP -> node.atomicallyAsync(List.of(topic.publishing(element, options)));
            case STEP -> node.atomically(topic.publishing(element, options));
        };
    }

    @ParameterizedTest
    @EnumSource(Form.class)
    void theyRespectItsSelectorAndKeepTheirOrder(Form form) {
        try (NGridNode other = start(1)) {
            try (NGridNode before = start(0)) {
                before.topic("orders", Codecs.string()).publish("creates the topic");
                before.catchUp();
            }
            DistributedQueue<String> europe =
                    other.topic("orders", Codecs.string()).subscribe("europe", HeaderFilter.selector("region = 'eu'"));

            try (NGridNode restarted = start(0)) {
                publish(restarted, form, "excluded", "us");
                publish(restarted, form, "first", "eu");
                restarted.queue("later", Codecs.string()).add("follows the earlier calls of this thread");
                publish(restarted, form, "second", "eu");

                assertThat(restarted.queue(europe.name(), Codecs.string())).containsExactly("first", "second");
            }
        }
    }
}

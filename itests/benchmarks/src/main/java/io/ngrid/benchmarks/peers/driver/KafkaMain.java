package io.ngrid.benchmarks.peers.driver;

import static org.awaitility.Awaitility.await;

import io.ngrid.benchmarks.cluster.CommandLoop;
import io.ngrid.benchmarks.processes.node.Endpoint;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.utils.internals.AppInfoParser;

/** An application with three Kafka topics, which have one partition each and the same leader. */
public final class KafkaMain {
    /** The topic that stays in the page cache. */
    public static final String CACHED = "cached";

    /** The topic that syncs every write. */
    public static final String SYNCED = "synced";

    /** The topic that stays in the page cache, and that a share group consumes. */
    public static final String SHARED = "shared";

    private static final List<Integer> BROKERS = List.of(0, 1, 2);

    private KafkaMain() {}

    /** Takes the comma-separated addresses of the brokers. */
    public static void main(String[] arguments) throws Exception {
        CommandLoop loop = new CommandLoop();
        Map<String, Object> common = Map.of("bootstrap.servers", arguments[0], "enable.metrics.push", false);
        Admin admin = Admin.create(common);
        await("all brokers have joined")
                .atMost(Driver.START_TIMEOUT)
                .ignoreExceptions()
                .until(() -> admin.describeCluster().nodes().get().size() == BROKERS.size());
        admin.createTopics(List.of(
                        new NewTopic(CACHED, Map.of(0, BROKERS)),
                        new NewTopic(SHARED, Map.of(0, BROKERS)),
                        new NewTopic(SYNCED, Map.of(0, BROKERS)).configs(Map.of("flush.messages", "1"))))
                .all()
                .get();
        Map<String, Endpoint> queues = Map.of(
                CACHED, new KafkaOffsetEndpoint(common, CACHED),
                SYNCED, new KafkaOffsetEndpoint(common, SYNCED),
                SHARED, new KafkaShareEndpoint(common, SHARED, admin));
        new Driver()
                .withQueues(name -> Objects.requireNonNull(queues.get(name)))
                .serve(
                        loop,
                        words -> "Kafka " + AppInfoParser.getVersion() + " with " + replicasInSync(admin)
                                + " replicas in sync");
    }

    private static int replicasInSync(Admin admin) throws Exception {
        return admin.describeTopics(List.of(CACHED, SYNCED, SHARED)).allTopicNames().get().values().stream()
                .mapToInt(topic -> topic.partitions().get(0).isr().size())
                .min()
                .orElseThrow();
    }
}

package io.ngrid.itests.processes;

import static io.ngrid.itests.processes.ShopContainer.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.demo.KarafCluster;
import io.ngrid.demo.KarafInstance;
import io.ngrid.itests.processes.QuotaServer.Call;
import io.ngrid.itests.quota.CallingWorker;
import io.ngrid.testkit.Ports;
import jakarta.jms.JMSContext;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.qpid.jms.JmsConnectionFactory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Workers and JMS listeners in three Karafs call an HTTP server for the elements of one queue with both limits, and the leader is killed [Q56]. The
 * server answers at once to test the rate, and holds calls open to test the in-flight limit.
 */
@Tag("faults")
class DeliveryLimitsIT {
    private static final String QUEUE = "calls";
    private static final int PER_SECOND = 10;
    private static final int IN_FLIGHT = 4;
    private static final int PHASE = 40;
    private static final List<String> ELEMENTS =
            IntStream.range(0, 5 * PHASE).mapToObj(Integer::toString).toList();

    @RegisterExtension
    final KarafNodes karafs = new KarafNodes();

    private final Map<KarafInstance, Integer> amqpPorts = new HashMap<>();
    private KarafCluster cluster;

    @Test
    void theServerSeesBothLimitsAcrossAKillOfTheLeader() throws IOException {
        try (QuotaServer server = new QuotaServer()) {
            start(server);
            long start = System.nanoTime();
            send(cluster.leader());

            answerAtOnce(server);
            answerAtTheLimit(server);

            KarafInstance leader = eventually().until(cluster::leader, found -> found != null);
            leader.kill();
            server.dropCallsOf(leader.nodeId());

            answerAtTheLimit(server);
            server.answerAtOnce(true);
            KarafInstance survivor = cluster.instances().stream()
                    .filter(KarafInstance::isAlive)
                    .findFirst()
                    .orElseThrow();
            eventually().until(() -> isEmpty(survivor));

            List<Call> calls = server.calls();
            assertThat(calls).extracting(Call::element).hasSameElementsAs(ELEMENTS);
            assertThat(calls).extracting(Call::kind).contains("worker", "jms");
            assertThat(calls).allSatisfy(call -> assertThat(call.concurrent()).isLessThanOrEqualTo(IN_FLIGHT));
            assertWithinTheRate(calls, start);
        }
    }

    /** No grant precedes the start by more than the tolerance of 20 ms, which is less than one interval. */
    private static void assertWithinTheRate(List<Call> calls, long startNanos) {
        for (int i = 0; i < calls.size(); i++) {
            long granted = 2 + (calls.get(i).nanos() - startNanos) * PER_SECOND / 1_000_000_000;
            assertThat(i + 1L).as("calls up to %s", calls.get(i)).isLessThanOrEqualTo(granted);
        }
    }

    private static void answerAtOnce(QuotaServer server) throws IOException {
        server.answerAtOnce(true);
        eventually().until(() -> server.calls().size() >= PHASE);
        server.answerAtOnce(false);
    }

    /**
     * Answers a call only if the queue can deliver no more. An element is also in flight before and after its call, so fewer
     * calls than the limit may be open.
     */
    private void answerAtTheLimit(QuotaServer server) throws IOException {
        for (int i = 0; i < PHASE / 2; i++) {
            eventually()
                    .pollInterval(Duration.ofMillis(20))
                    .until(() -> !server.openCalls().isEmpty() && isAtTheLimit());
            server.answerOldest();
        }
        eventually().until(this::isAtTheLimit);
    }

    private boolean isAtTheLimit() {
        return cluster.instances().stream()
                .filter(KarafInstance::isAlive)
                .map(instance -> cluster.probe(instance).queue(QUEUE, "LimitedBy"))
                .allMatch(queue -> queue != null && "in.flight.max".equals(queue.get("LimitedBy")));
    }

    private boolean isEmpty(KarafInstance instance) {
        Map<String, Object> queue = cluster.probe(instance).queue(QUEUE, "Size", "InFlight", "Delayed");
        return queue != null && queue.size() == 3 && queue.values().stream().allMatch(Long.valueOf(0)::equals);
    }

    private void start(QuotaServer server) throws IOException {
        cluster = karafs.assembly(QUEUE);
        for (KarafInstance instance : cluster.instances()) {
            amqpPorts.put(instance, Ports.free(1)[0]);
            instance.edit("io.ngrid.amqp.cfg", Map.of("port", "" + amqpPorts.get(instance)));
            instance.edit("io.ngrid.node.cfg", Map.of("handback", "off", "election.timeout", "3s"));
            instance.edit(
                    "io.ngrid.queue-" + QUEUE + ".cfg",
                    Map.of("delivery.rate", PER_SECOND + "/1s", "in.flight.max", "" + IN_FLIGHT));
            instance.edit("system.properties", Map.of("quota.url", server.url(), "quota.node", instance.nodeId()));
            instance.bootFeature("ngrid-jakarta-jms");
        }
        cluster.start();
        Path bundle = new TestBundle("quota").packageOf(CallingWorker.class).writeTo(karafs.directory());
        cluster.awaitLeader(up -> {});
        for (KarafInstance instance : cluster.instances()) {
            KarafNodes.awaitBoot(instance);
            new ShopContainer(instance).run("bundle:install -s " + bundle.toUri());
        }
        eventually().until(() -> {
            Map<String, Object> queue =
                    cluster.probe(cluster.instances().get(0)).queue(QUEUE, "ConsumerCount");
            return queue != null && Integer.valueOf(6).equals(queue.get("ConsumerCount"));
        });
    }

    private void send(KarafInstance instance) {
        try (JMSContext jms = new JmsConnectionFactory("amqp://127.0.0.1:" + amqpPorts.get(instance))
                .createContext("karaf", "karaf", JMSContext.SESSION_TRANSACTED)) {
            ELEMENTS.forEach(element -> jms.createProducer().send(jms.createQueue(QUEUE), element));
            jms.commit();
        }
    }
}

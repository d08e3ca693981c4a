package io.ngrid.itests.amqp;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import io.ngrid.amqp.AmqpConfig;
import io.ngrid.amqp.AmqpServer;
import io.ngrid.amqp.server.AmqpServers;
import io.ngrid.itests.amqp.Application.Broker;
import io.ngrid.jms.client.NGridConnectionFactory;
import io.ngrid.node.NGridNodes;
import io.ngrid.testkit.TestCluster;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.activemq.ActiveMQConnectionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/** Runs the same applications against ActiveMQ, with its own client, and against NGrid. The differences are the table of docs/jms/activemq.md. */
class ActiveMqComparisonTest {
    private static final List<Scenario> SCENARIOS = Stream.of(
                    FailureScenarios.ALL, CamelScenarios.ALL, SpringScenarios.ALL, ConventionScenarios.ALL)
            .flatMap(List::stream)
            .toList();

    /** The scenarios mostly wait for redeliveries and for containers to stop. */
    private static final int CONCURRENT_RUNS = 16;

    private final List<AutoCloseable> resources = new ArrayList<>();

    @AfterEach
    void stop() throws Exception {
        for (AutoCloseable resource : resources) {
            resource.close();
        }
    }

    @Test
    void theDifferencesAreExactlyTheRowsOfTheManual() throws IOException {
        String section = Example.page(Example.ACTIVEMQ).replaceAll("(?s).*\n## What differs\n(.*?)\n## .*", "$1");
        List<String> rows = Pattern.compile("(?m)^\\| (.+?) \\|")
                .matcher(section)
                .results()
                .skip(1)
                .map(row -> row.group(1))
                .toList();

        assertThat(SCENARIOS.stream()
                        .map(Scenario::row)
                        .filter(Objects::nonNull)
                        .distinct())
                .containsExactlyInAnyOrderElementsOf(rows);
        assertThat(SCENARIOS)
                .allMatch(scenario ->
                        (scenario.row() == null) == scenario.activeMq().equals(scenario.ngrid()));
    }

    @TestFactory
    @Tag("jms")
    List<DynamicTest> eachScenarioObservesWhatItStates(@TempDir Path directory) throws Exception {
        Broker activeMq = startActiveMq(directory.resolve("activemq"));
        Broker ngrid = startNGrid(directory);
        ExecutorService runs = Executors.newFixedThreadPool(CONCURRENT_RUNS);
        resources.add(0, runs::shutdownNow);
        List<DynamicTest> tests = new ArrayList<>();
        for (Scenario scenario : SCENARIOS) {
            String name = "scenario" + tests.size();
            Future<String> before = runs.submit(() -> observe(scenario, activeMq, name));
            Future<String> after = runs.submit(() -> observe(scenario, ngrid, name));
            String title = (scenario.row() == null ? "" : scenario.row() + ": ") + scenario.name();
            tests.add(dynamicTest(
                    title,
                    () -> assertThat(List.of(before.get(), after.get()))
                            .as("%s, in ActiveMQ and in NGrid", title)
                            .isEqualTo(List.of(scenario.activeMq(), scenario.ngrid()))));
        }
        return tests;
    }

    private static String observe(Scenario scenario, Broker broker, String name) throws Exception {
        try (Application application = new Application(broker, name)) {
            return String.valueOf(scenario.steps().observe(application));
        }
    }

    private Broker startActiveMq(Path directory) throws Exception {
        OldBroker broker = OldBroker.activeMq(directory);
        resources.add(0, broker);
        return new Broker(
                new ActiveMQConnectionFactory("tcp://127.0.0.1:" + broker.ownPort()), queue -> "ActiveMQ.DLQ");
    }

    private Broker startNGrid(Path directory) throws IOException {
        TestCluster cluster = new TestCluster(directory, 1, NGridNodes::start);
        resources.add(0, cluster);
        AmqpConfig config = AmqpConfig.builder()
                .port(0)
                .authenticator(Endpoints.LOGIN)
                .policy("*quick.*", Map.of("redelivery.delay", "10ms", "redelivery.delay.max", "10ms"))
                .policy("policy.*", policyOfTheManual())
                .build();
        AmqpServer server = AmqpServers.start(cluster.start().awaitReady().node(1), config);
        resources.add(0, server);
        return new Broker(
                new NGridConnectionFactory("amqp://127.0.0.1:" + server.port(), Endpoints.USER, Endpoints.PASSWORD),
                queue -> queue + ".dlq");
    }

    private static Map<String, String> policyOfTheManual() throws IOException {
        return Pattern.compile("(?m)^(?!pattern)([a-z.]+) *= (.+)$")
                .matcher(Example.blocks(Example.ACTIVEMQ, "properties").get(0))
                .results()
                .collect(Collectors.toMap(line -> line.group(1), line -> line.group(2)));
    }
}

package io.ngrid.felix;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ngrid.felix.app.Starter;
import io.ngrid.node.NGridNodes;
import io.ngrid.testkit.ComponentJar;
import io.ngrid.testkit.Observes;
import io.ngrid.testkit.TestCluster;
import io.ngrid.testkit.Timeouts;
import java.lang.reflect.Method;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.osgi.framework.Bundle;

/** Components whose activation fails. Each has its own bundle. The container's node is node-1, and node-2 runs in plain Java. */
@Tag("hosts")
class LateQuorumIT {
    private static final String NODE = "(objectClass=io.ngrid.api.NGridNode)";
    private static final String IMMEDIATE = "immediate='true'";
    private static final String QUEUE =
            "<reference name='queue' interface='io.ngrid.api.DistributedQueue' target='(ngrid.queue=orders)' bind='setQueue'/>";
    private static final String DIRECT = "<reference name='node' interface='io.ngrid.api.NGridNode' bind='setNode'/>";
    private static final String SERVICE = "<service><provide interface='java.lang.Runnable'/></service>";
    private static final String WRITTEN = "may have been applied";

    private final Map<String, Consumer<Queue<String>>> scripts = new ConcurrentHashMap<>();
    private final List<String> attempts = new CopyOnWriteArrayList<>();
    private final List<String> activated = new CopyOnWriteArrayList<>();

    @TempDir
    Path directory;

    private Container container;

    @BeforeEach
    void start() throws Exception {
        container = new Container(directory.resolve("cache"));
        BiConsumer<String, Queue<String>> script = (name, queue) -> {
            attempts.add(name);
            scripts.get(name).accept(queue);
            activated.add(name);
        };
        container
                .bundle("org.apache.felix.framework")
                .getBundleContext()
                .registerService(BiConsumer.class.getName(), script, null);
        container.configure("io.ngrid.queue~orders", Map.of("name", "orders", "codec", "string"));
        container.reference("(ngrid.queue=orders)");
    }

    @AfterEach
    void stop() throws Exception {
        container.close();
    }

    @Test
    @Observes(findings = "component-failed")
    void onlyComponentsThatLackedTheQuorumAreActivatedAgain() throws Exception {
        try (TestCluster nodes = new TestCluster(directory, 2, NGridNodes::start)
                .with(config -> config.electionTimeout(Timeouts.SHORT_ELECTION))) {
            container.configure(
                    "io.ngrid.node",
                    Map.of(
                            "port",
                            "" + nodes.config(1).port(),
                            "peers",
                            String.join(",", nodes.addresses(1, 2)),
                            "operation.timeout",
                            "1s",
                            "data.directory",
                            directory.resolve("node-1").toString()));
            container.reference(NODE);
            install("direct", IMMEDIATE, DIRECT, first("direct", queue -> queue.add("a")));
            install(
                    "wrapped",
                    IMMEDIATE,
                    QUEUE,
                    first(
                            "wrapped",
                            queue -> CompletableFuture.runAsync(() -> queue.add("b"))
                                    .join()));
            RuntimeException outage = exception("NoQuorumException");
            CompletableFuture<Boolean> quorum = new CompletableFuture<>();
            install("delayed", "", SERVICE + QUEUE, queue -> {
                if (!quorum.isDone()) {
                    throw outage;
                }
            });
            install(
                    "user",
                    IMMEDIATE,
                    "<reference name='r' interface='java.lang.Runnable' target='(component.name=delayed)' bind='setHelper'/>",
                    queue -> {});
            Bundle broken =
                    install("broken", IMMEDIATE, QUEUE, first("broken", throwing(new IllegalStateException("a bug"))));
            install("foreign", IMMEDIATE, "", throwing(outage));
            install("unknown", IMMEDIATE, QUEUE, throwing(exception("OperationTimeoutException")));
            install("hopeless", IMMEDIATE, QUEUE, throwing(outage));
            Bundle disabled = install("disabled", IMMEDIATE, QUEUE, throwing(outage));
            install("twins", IMMEDIATE + " configuration-policy='require'", QUEUE, throwing(outage));
            scripts.put("healthy", queue -> {});
            container.configure("twins~a", Map.of("script", "healthy"));
            container.configure("twins~b", Map.of());
            awaitFinding("twins", "other configurations");
            for (String name : List.of("direct", "wrapped", "delayed", "disabled")) {
                awaitFinding(name, "when the cluster can serve");
            }
            Object runtime = container.service("(objectClass=*.ServiceComponentRuntime)");
            call(runtime, "disableComponent", call(runtime, "getComponentDescriptionDTO", disabled, "disabled"));

            quorum.complete(true);
            nodes.start(2);
            await().untilAsserted(() ->
                    assertThat(activated).containsExactlyInAnyOrder("healthy", "direct", "wrapped", "delayed", "user"));
            awaitFinding("hopeless", "in vain");
            awaitFinding("unknown", WRITTEN);
            awaitFinding("broken", "IllegalStateException: a bug");
            assertThat(attempts).containsOnlyOnce("broken", "foreign", "unknown", "disabled", "twins", "healthy");

            broken.stop();
            broken.start();
            await().untilAsserted(() ->
                    assertThat(findings("component-failed")).hasSize(3).noneMatch(text -> text.contains("broken")));
        }
    }

    @Test
    void anActivationIsRepeatedOncePerQuorumUnlessItHasWritten() throws Exception {
        container.configure(
                "io.ngrid.node",
                Map.of(
                        "port",
                        "0",
                        "operation.timeout",
                        "2m",
                        "data.directory",
                        directory.resolve("data").toString()));
        container.reference("(objectClass=io.ngrid.api.ClusterReady)");
        // These failures arrive while the node serves, like one whose call has ended just before the quorum returned.
        Consumer<Queue<String>> outage = throwing(exception("NoQuorumException"));
        Consumer<Queue<String>> write = queue -> queue.add("once");
        install("writer", IMMEDIATE, QUEUE, write.andThen(outage));
        Bundle direct = install("direct", IMMEDIATE, DIRECT, write.andThen(outage));
        install("helper", IMMEDIATE, SERVICE + QUEUE, queue -> {});
        install("reader", IMMEDIATE, QUEUE, queue -> {
            assertThat(queue.size()).isPositive();
            outage.accept(queue);
        });
        awaitFinding("reader", "in vain");
        awaitFinding("direct", WRITTEN);
        direct.uninstall(); // the runtime itself would activate it for the next node
        assertThat(Collections.frequency(attempts, "reader")).isEqualTo(2);

        Runnable helper = (Runnable) container
                .bundle("helper")
                .getBundleContext()
                .getService(container.reference("(component.name=helper)"));
        install("indirect", IMMEDIATE, QUEUE + "<reference name='r' interface='java.lang.Runnable'/>", queue -> {
            helper.run();
            outage.accept(queue);
        });
        awaitFinding("indirect", WRITTEN);

        container.bundle("io.ngrid.node").stop();
        install("deferred", IMMEDIATE, QUEUE, queue -> {
            call(queue, "offerAsync", "when there is a node");
            outage.accept(queue);
        });
        container.bundle("io.ngrid.node").start();
        await().until(() -> Collections.frequency(attempts, "reader") == 3);
        awaitFinding("deferred", WRITTEN);
        awaitFinding("writer", WRITTEN);
        assertThat(attempts).containsOnlyOnce("writer", "direct", "indirect", "deferred");
    }

    /** Later attempts do nothing, so that a short timeout cannot fail them. */
    private Consumer<Queue<String>> first(String name, Consumer<Queue<String>> script) {
        return queue -> {
            if (Collections.frequency(attempts, name) == 1) {
                script.accept(queue);
            }
        };
    }

    private static Consumer<Queue<String>> throwing(RuntimeException failure) {
        return queue -> {
            throw failure;
        };
    }

    private RuntimeException exception(String type) throws ReflectiveOperationException {
        return (RuntimeException) container
                .bundle("io.ngrid.api")
                .loadClass("io.ngrid.api." + type)
                .getConstructor(String.class)
                .newInstance("planned");
    }

    private Bundle install(String name, String attributes, String elements, Consumer<Queue<String>> script)
            throws Exception {
        scripts.put(name, script);
        return container.install(
                ComponentJar.of(name, List.of(Starter.class), Map.of(name, """
                <scr:component xmlns:scr="http://www.osgi.org/xmlns/scr/v1.4.0" name="%s" %s>
                  <implementation class="io.ngrid.felix.app.Starter"/>
                  %s
                  <reference name="script" interface="java.util.function.BiConsumer" bind="setScript"/>
                </scr:component>""".formatted(name, attributes, elements))));
    }

    private void awaitFinding(String component, String text) {
        await().untilAsserted(() -> assertThat(findings("component-failed"))
                .anySatisfy(finding -> assertThat(finding).contains("component " + component + " of bundle", text)));
    }

    private List<String> findings(String code) {
        Object monitoring = call(container.service("(objectClass=io.ngrid.spi.admin.Management)"), "monitoring");
        return ((List<?>) call(monitoring, "findings"))
                .stream()
                        .filter(finding -> call(finding, "code").equals(code))
                        .map(finding -> (String) call(finding, "summary"))
                        .toList();
    }

    /** The container's classes are not those of the test. */
    private static Object call(Object target, String name, Object... arguments) {
        Method method = Stream.of(target.getClass().getMethods())
                .filter(each -> each.getName().equals(name) && each.getParameterCount() == arguments.length)
                .findFirst()
                .orElseThrow();
        method.setAccessible(true);
        try {
            return method.invoke(target, arguments);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(e);
        }
    }
}

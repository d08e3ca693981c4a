package io.ngrid.management.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ngrid.api.ConfigurationException;
import io.ngrid.api.Durability;
import io.ngrid.api.HeldLock;
import io.ngrid.api.MapSettings;
import io.ngrid.api.NGridNode;
import io.ngrid.api.NotExecutedException;
import io.ngrid.api.QueueSettings;
import io.ngrid.management.operations.MapService;
import io.ngrid.management.operations.QueueService;
import io.ngrid.management.operations.SettingsLock;
import io.ngrid.management.operations.SettingsText;
import io.ngrid.node.NGridNodes;
import io.ngrid.spi.admin.NodeAdmin;
import io.ngrid.spi.settings.Settings;
import io.ngrid.spi.view.Actor;
import io.ngrid.spi.view.Audit;
import io.ngrid.testkit.TestCluster;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiFunction;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Only {@code set} changes the settings of an existing queue or map. Runs on two real nodes. */
class CreateTest {
    private static final Audit AUDIT =
            new Audit((actor, action, target, succeeded, result) -> {}, new Actor("alice", Actor.Channel.HTTP));
    private static TestCluster nodes;

    private final QueueService queues = new QueueService(view(0), AUDIT);
    private final MapService maps = new MapService(view(0), AUDIT);

    @BeforeAll
    static void start(@TempDir Path directory) {
        nodes = new TestCluster(directory, 2, NGridNodes::start)
                .with(config -> config.durability(Durability.OS))
                .start()
                .awaitReady();
    }

    @AfterAll
    static void stop() {
        nodes.close();
    }

    /** The cluster would record the whole entry as a class name, which no file or codec could match. */
    @Test
    void refusesTheRenameSyntaxOfFiles() {
        queues.create("moved", Map.of("codec", "kryo", "classes", "a.Old"));
        List<ThrowingCallable> requests = List.of(
                () -> queues.create("renamed", Map.of("codec", "kryo", "classes", "a.Old = a.New")),
                () -> queues.set("moved", Map.of("classes", "a.Old=a.New")),
                () -> maps.create("renamed", Map.of("value.codec", "json", "value.classes", "a.B, a.Old = a.New")));

        requests.forEach(request -> assertThatThrownBy(request)
                .isInstanceOf(ConfigurationException.class)
                .hasMessageContainingAll("classes a.Old", "only files can declare a rename"));
        assertThat(queues.settings("moved")).containsEntry("classes", "a.Old");
        assertThat(nodes.node(1).queues()).noneMatch(queue -> queue.name().equals("renamed"));
    }

    @Test
    void changesAQueueForWhichARenameWasRecorded() {
        QueueSettings recorded = QueueSettings.of("q", "kryo").withClasses(List.of("a.Old = a.New"));
        Map<String, String> form = SettingsText.of(Settings.QUEUE, recorded);
        assertThat(SettingsText.apply(Settings.QUEUE, form, recorded).classes()).isEqualTo(recorded.classes());
    }

    @ParameterizedTest
    @CsvSource({
        "element.ttl, 1s, none",
        "max.deliveries, 1, 20",
        "order, strict, normal",
        "dedup.window, 1h, 5m",
        "capacity.bytes, 100, none",
        "capacity, 5, none",
        "full.policy, drop-oldest, reject",
        "codec, bytes, string",
        "classes, a.B, ''",
        "dead.letters, failed, q-dead.letters.dlq"
    })
    void listsTheDifferenceOfAQueue(String key, String requested, String existing) {
        String name = "q-" + key;
        queues.create(name, Map.of());
        QueueSettings before = queues.storedSettings(name);

        assertThatThrownBy(() -> queues.create(name, Map.of(key, requested)))
                .isInstanceOf(ConfigurationException.class)
                .hasMessage(
                        "queue " + name + " exists already with other settings, and was not changed: " + key + " is '"
                                + existing + "', not '" + requested + "'; to change it, an admin runs ngrid:queue-set");
        assertThat(queues.create(name, Map.of(key, existing)).text()).isEqualTo("exists already");
        assertThat(queues.storedSettings(name)).isEqualTo(before);
    }

    @Test
    void listsAllDifferencesOfAMap() {
        Map<String, String> settings = Map.of("value.codec", "kryo", "value.classes", "a.B$C, a.D");
        maps.create("m", settings);
        Map<String, String> before = maps.settings("m");

        assertThatThrownBy(() -> maps.create(
                        "m", Map.of("value.codec", "kryo", "value.classes", "a.B$C, a.D, a.E", "ttl", "1s")))
                .isInstanceOf(ConfigurationException.class)
                .hasMessageContaining("value.classes is 'a.B$C, a.D', not 'a.B$C, a.D, a.E'; ttl is 'none', not '1s';");
        assertThatThrownBy(() -> maps.create("m", Map.of()))
                .hasMessageContaining("value.codec is 'kryo', not 'string'");
        assertThat(maps.create("m", Map.of("value.codec", "kryo", "value.classes", "a.B.C"))
                        .text())
                .isEqualTo("exists already");
        assertThat(maps.settings("m")).isEqualTo(before);
    }

    @Test
    void omittedSettingsAreNoDifference() {
        queues.create("omitted", Map.of("element.ttl", "60m", "order", "strict"));

        assertThat(queues.create("omitted", Map.of()).text()).isEqualTo("exists already");
        assertThat(queues.create("omitted", Map.of("element.ttl", "1h")).text()).isEqualTo("exists already");
        assertThatThrownBy(() -> queues.create("omitted", Map.of("element.ttl", "none")))
                .hasMessageContaining("element.ttl is '1h', not 'none'");
    }

    @Test
    void oneOfConcurrentCreatesWins() throws Exception {
        List<Map<String, String>> requests = List.of(
                Map.of("element.ttl", "1h"),
                Map.of("max.deliveries", "1"),
                Map.of("order", "strict"),
                Map.of("dedup.window", "1h"));
        Map<String, String> defaults = SettingsText.of(Settings.QUEUE, QueueSettings.of("any", "string"));
        ExecutorService threads = Executors.newCachedThreadPool();
        try {
            for (String name : List.of("race-1", "race-2", "race-3")) {
                List<Callable<Map<String, String>>> calls = new ArrayList<>();
                for (Map<String, String> request : requests) {
                    QueueService service = new QueueService(view(calls.size() % 2), AUDIT);
                    calls.add(() -> {
                        try {
                            assertThat(service.create(name, request).text()).isEqualTo("created");
                            return request;
                        } catch (ConfigurationException e) {
                            return Map.of();
                        }
                    });
                }
                Map<String, String> won = new HashMap<>();
                for (Future<Map<String, String>> call : threads.invokeAll(calls)) {
                    won.putAll(call.get());
                }

                assertThat(won).hasSize(1);
                defaults.forEach(won::putIfAbsent);
                assertThat(SettingsText.of(Settings.QUEUE, queues.storedSettings(name)))
                        .isEqualTo(won);
            }
        } finally {
            threads.shutdownNow();
        }
    }

    @Test
    void createOnALaggingNodeSeesWhatExists() {
        NodeAdmin forQueue = lagging(3);
        NodeAdmin forMap = lagging(3);
        queues.create("unseen", Map.of());
        maps.create("unseen", Map.of());

        assertThatThrownBy(() -> new QueueService(forQueue, AUDIT).create("unseen", Map.of("element.ttl", "1s")))
                .isInstanceOf(ConfigurationException.class);
        assertThatThrownBy(() -> new MapService(forMap, AUDIT).create("unseen", Map.of("ttl", "1s")))
                .isInstanceOf(ConfigurationException.class);
        assertThat(queues.settings("unseen")).containsEntry("element.ttl", "none");
        assertThat(maps.settings("unseen")).containsEntry("ttl", "none");
    }

    @Test
    void setOnALaggingNodeKeepsAnEarlierChange() {
        queues.create("set", Map.of());
        maps.create("set", Map.of());
        NodeAdmin forQueue = lagging(3);
        NodeAdmin forMap = lagging(3);
        queues.set("set", Map.of("capacity", "5"));
        maps.set("set", Map.of("value.codec", "bytes"));

        new QueueService(forQueue, AUDIT).set("set", Map.of("order", "strict"));
        new MapService(forMap, AUDIT).set("set", Map.of("ttl", "1h"));

        assertThat(queues.settings("set")).containsEntry("capacity", "5").containsEntry("order", "strict");
        assertThat(maps.settings("set")).containsEntry("value.codec", "bytes").containsEntry("ttl", "1h");
    }

    @Test
    void readsAndWritesOnALaggingNodeRestoreNoRemovedSetting() {
        queues.create("stale", Map.of("element.ttl", "1h"));
        maps.create("stale", Map.of("ttl", "1h"));
        NodeAdmin lagging = lagging(Integer.MAX_VALUE);
        queues.set("stale", Map.of("element.ttl", "none"));
        maps.set("stale", Map.of("ttl", "none"));
        view(1).statusNow();

        new QueueService(lagging, AUDIT).peek("stale");
        new QueueService(lagging, AUDIT).offer("stale", "text");
        new MapService(lagging, AUDIT).get("stale", "key");
        new MapService(lagging, AUDIT).put("stale", "key", "value");

        assertThat(queues.settings("stale")).containsEntry("element.ttl", "none");
        assertThat(maps.settings("stale")).containsEntry("ttl", "none");
    }

    @Test
    void nothingRunsWithoutTheLockOrOnANodeThatKeepsLagging() {
        AtomicInteger runs = new AtomicInteger();

        assertThatThrownBy(() -> new SettingsLock(lagging(Integer.MAX_VALUE), Duration.ZERO).run(runs::incrementAndGet))
                .isInstanceOf(NotExecutedException.class)
                .hasMessageContaining("lags");
        try (HeldLock held = nodes.node(1)
                .lock(SettingsLock.NAME, Duration.ofHours(1))
                .tryAcquire()
                .orElseThrow()) {
            assertThatThrownBy(() -> new SettingsLock(view(1), Duration.ZERO).run(runs::incrementAndGet))
                    .isInstanceOf(NotExecutedException.class)
                    .hasMessageContaining(held.name());
        }
        assertThat(runs).hasValue(0);
    }

    private static NodeAdmin view(int node) {
        return (NodeAdmin) nodes.all().get(node);
    }

    /** The second node, which shows its current replica until it has been asked to catch up a number of times. */
    private static NodeAdmin lagging(int attempts) {
        NodeAdmin view = view(1);
        view.statusNow();
        List<QueueSettings> queues = view.node().queues();
        List<MapSettings> maps = view.node().maps();
        AtomicInteger asked = new AtomicInteger();
        BiFunction<String, Object[], @Nullable Object> replica = (method, args) -> asked.get() >= attempts
                ? null
                : switch (method) {
                    case "queues" -> queues;
                    case "maps" -> maps;
                    case "locks" -> List.of();
                    case "queueSettings" ->
                        queues.stream()
                                .filter(queue -> queue.name().equals(args[0]))
                                .findAny();
                    case "mapSettings" ->
                        maps.stream().filter(map -> map.name().equals(args[0])).findAny();
                    default -> null;
                };
        NGridNode node = overriding(NGridNode.class, view.managedNode(), replica);
        return overriding(NodeAdmin.class, view, (method, args) -> {
            asked.addAndGet(method.equals("statusNow") ? 1 : 0);
            return method.equals("managedNode") ? node : replica.apply(method, args);
        });
    }

    private static <T> T overriding(Class<T> type, T target, BiFunction<String, Object[], @Nullable Object> results) {
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, (self, method, args) -> {
            Object result = results.apply(method.getName(), args);
            try {
                return result != null ? result : method.invoke(target, args);
            } catch (InvocationTargetException e) {
                throw e.getCause();
            }
        }));
    }
}

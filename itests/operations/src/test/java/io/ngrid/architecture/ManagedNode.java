package io.ngrid.architecture;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ngrid.api.Codecs;
import io.ngrid.api.DeliverySettings;
import io.ngrid.api.DistributedLock;
import io.ngrid.api.DistributedQueue;
import io.ngrid.api.Durability;
import io.ngrid.api.ElementState;
import io.ngrid.api.HeldLock;
import io.ngrid.api.JobId;
import io.ngrid.api.MapSettings;
import io.ngrid.api.NGridNode;
import io.ngrid.api.OfferOptions;
import io.ngrid.api.QueueSettings;
import io.ngrid.api.Schedule;
import io.ngrid.api.ScheduleRegistration;
import io.ngrid.api.TemporaryQueue;
import io.ngrid.api.TopicSettings;
import io.ngrid.node.NGridBackups;
import io.ngrid.node.NGridNodes;
import io.ngrid.spi.admin.NodeAdmin;
import io.ngrid.spi.gateway.Policies;
import io.ngrid.spi.gateway.Policy;
import io.ngrid.spi.gateway.PolicyHolder;
import io.ngrid.spi.settings.ConfigFile;
import io.ngrid.spi.view.Schedules;
import io.ngrid.spi.view.Selection;
import io.ngrid.testkit.FakeGateway;
import io.ngrid.testkit.Ports;
import io.ngrid.testkit.Timeouts;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;

/** A real node with the queues {@code q} and {@code paused}, a temporary queue, the topic {@code t} with the subscription {@code t.s}, the topic {@code unused}, the maps {@code m} and {@code empty}, the lock {@code held} and a client. It reports what a call has changed. */
final class ManagedNode implements AutoCloseable {
    enum Effect {
        CONTENT,
        PAUSE,
        CREATION,
        FILE,
        SETTINGS,
        DELETION,
        LOCKS,
        /** Every restore raises the fencing tokens. */
        TOKENS,
        /** The caller has chosen a floor for the tokens. The effect is its audit event, which a floor that raises nothing leaves too. */
        TOKEN_FLOOR,
        CONNECTIONS,
        /** A single node refuses most of these changes, so the effect is that the request has reached it and is audited. */
        CLUSTER
    }

    private static final Set<String> CLUSTER_ACTIONS = Set.of(
            "leader-transfer",
            "node-promote",
            "node-remove",
            "quorum-set",
            "upgrade",
            "force-recover",
            "kept-files-delete");
    private static final Duration DAY = Duration.ofDays(1);

    /** Acquisitions raise the tokens too, but far less than this. */
    private static final long TOKEN_STEP = 1_000_000;

    private static final class GatewayWithPolicy extends FakeGateway implements PolicyHolder {
        @Override
        public Policies policies() {
            return Policies.NONE.with(Policy.read(new ConfigFile(Map.of("pattern", "*", "capacity", "100"))));
        }
    }

    private record State(Map<String, Map<Effect, Object>> objects, Map<Effect, Object> others) {}

    final NodeAdmin view;
    final FakeGateway gateway = new GatewayWithPolicy();
    private final NGridNode node;
    private final Path directory;
    private final List<Long> sequences = new ArrayList<>();
    private HeldLock held;
    private long version;
    private String connection = "";
    private final List<TemporaryQueue<String>> temporary = new ArrayList<>();
    private State before;

    ManagedNode(Path directory) throws IOException, InterruptedException {
        this.directory = directory;
        view = (NodeAdmin) NGridNodes.start(Timeouts.config()
                .nodeId("node-1")
                .port(Ports.free(1)[0])
                .durability(Durability.OS)
                .dataDirectory(directory.resolve("data"))
                .build());
        node = view.managedNode();
        await().until(node::canServe);
        node.queue(QueueSettings.of("q", "string").with(DeliverySettings.UNSET.withElementTtl(DAY)), Codecs.string())
                .add("saved");
        node.map(MapSettings.of("m", "string", "string").withTtl(DAY), Codecs.string(), Codecs.string())
                .put("saved", "saved");
        view.backup(directory.resolve("backup"), progress -> {});
        try (OutputStream out = Files.newOutputStream(directory.resolve("export"))) {
            assertThat(NGridBackups.export(
                            directory.resolve("backup"),
                            Selection.ALL,
                            getClass().getClassLoader(),
                            out,
                            note -> {}))
                    .isTrue();
        }
        held = acquire("held");
        before = reset();
    }

    /** Replaces the placeholders of a call. */
    String resolve(String argument) {
        return argument.replace("FLOOR", "" + (held.token() + 2 * TOKEN_STEP))
                .replace("DEAD", "" + sequences.get(0))
                .replace("READY", "" + sequences.get(1))
                .replace("DELAYED", "" + sequences.get(2))
                .replace("TEMPORARY", temporary.get(0).queue().name())
                .replace("VERSION", "" + version)
                .replace("CONNECTION", connection)
                .replace("DIR", directory.toString());
    }

    /** Returns the effects since the last call of this method, and undoes them. */
    Set<Effect> effects() throws IOException, InterruptedException {
        State after = state();
        Set<Effect> effects = differences(before.others(), after.others());
        before.objects().forEach((name, object) -> {
            Map<Effect, Object> now = after.objects().get(name);
            effects.addAll(now == null ? Set.of(Effect.DELETION) : differences(object, now));
        });
        if (!before.objects().keySet().containsAll(after.objects().keySet())) {
            effects.add(Effect.CREATION);
        }
        if (!effects.isEmpty()) {
            before = reset();
        }
        return effects;
    }

    private static Set<Effect> differences(Map<Effect, Object> before, Map<Effect, Object> after) {
        Set<Effect> effects = EnumSet.allOf(Effect.class);
        effects.removeIf(effect -> Objects.equals(before.get(effect), after.get(effect)));
        return effects;
    }

    private State reset() throws IOException, InterruptedException {
        view.statusNow();
        node.queues().stream()
                .filter(queue -> !queue.name().endsWith(".dlq"))
                .forEach(queue -> node.deleteQueue(queue.name(), true));
        node.topics().forEach(topic -> node.deleteTopic(topic.name(), true));
        maps().forEach(map -> node.deleteMap(map.name(), true));
        node.createQueue(QueueSettings.of("q", "string"));
        node.createQueue(QueueSettings.of("paused", "string").with(DeliverySettings.UNSET.withPolicy("*")));
        node.createTopic(TopicSettings.of("t", "string"));
        node.createQueue(QueueSettings.of("t.s", "string").with(DeliverySettings.UNSET.withTopic("t")));
        temporary.forEach(TemporaryQueue::close);
        temporary.clear();
        temporary.add(node.temporaryQueue(Codecs.string()));
        node.createMap(MapSettings.of("m", "string", "string"));
        DistributedQueue<String> queue = node.queue("q", Codecs.string());
        sequences.clear();
        sequences.add(queue.offer("dead", OfferOptions.NONE).sequence());
        queue.receive(Duration.ZERO, Duration.ofHours(1)).orElseThrow().reject("rejected");
        sequences.add(queue.offer("ready", OfferOptions.NONE).sequence());
        sequences.add(queue.offer("delayed", OfferOptions.NONE.withDelay(DAY).keeping(JobId.of("j")))
                .sequence());
        node.queue("paused", Codecs.string()).admin().pause();
        node.map("m", Codecs.string(), Codecs.string()).put("k", "old");
        version = node.map("m", Codecs.string(), Codecs.string())
                .getVersioned("k")
                .version();
        node.createMap(MapSettings.of("empty", "string", "string"));
        node.createTopic(TopicSettings.of("unused", "string"));
        resetSchedule("job", false);
        resetSchedule("paused", true);
        if (gateway.connections().isEmpty()) {
            connection = gateway.connect("client", FakeGateway.consumer("q"));
        }
        held.close();
        held = acquire("held");
        if (Files.exists(directory.resolve("new"))) {
            Files.move(
                    directory.resolve("new"),
                    directory.resolve(UUID.randomUUID().toString()));
        }
        return state();
    }

    /** The registration is closed, so that the schedule neither runs nor returns after a deletion. */
    private void resetSchedule(String name, boolean paused) {
        if (!hasSchedule(name)) {
            ScheduleRegistration registration = node.schedule(
                    Schedule.of(name, "0 0 29 2 *", ZoneId.of("UTC")),
                    node.queue("q", Codecs.string()).offering("job"));
            await().until(() -> hasSchedule(name));
            registration.close();
        }
        schedules().setPaused(name, paused);
    }

    private boolean hasSchedule(String name) {
        return schedules().list().stream().anyMatch(each -> each.name().equals(name));
    }

    private Schedules schedules() {
        return view.schedules();
    }

    private List<MapSettings> maps() {
        return node.maps().stream()
                .filter(map -> !map.name().equals(Schedules.MAP))
                .toList();
    }

    private HeldLock acquire(String name) {
        return node.lock(name, DistributedLock.MAX_LEASE).tryAcquire().orElseThrow();
    }

    private State state() {
        long tokens = view.raiseTokens(0) / TOKEN_STEP;
        view.statusNow();
        Map<String, Map<Effect, Object>> objects = new HashMap<>();
        for (QueueSettings settings : node.queues()) {
            DistributedQueue<String> queue = node.queue(settings, Codecs.string());
            List<String> content = new ArrayList<>();
            for (ElementState state : ElementState.values()) {
                queue.admin().list(state, 0, 10).elements().forEach(each -> content.add(state + " " + each.element()));
            }
            objects.put(
                    "queue " + settings.name(),
                    Map.of(
                            Effect.SETTINGS,
                            settings,
                            Effect.CONTENT,
                            content,
                            Effect.PAUSE,
                            queue.admin().isPaused()));
        }
        node.topics().forEach(topic -> objects.put("topic " + topic.name(), Map.of(Effect.SETTINGS, topic)));
        view.status().temporaryQueues().forEach(each -> objects.put(each.queue().name(), Map.of()));
        for (MapSettings settings : maps()) {
            Map<String, String> content = new TreeMap<>(node.map(settings, Codecs.string(), Codecs.string()));
            objects.put("map " + settings.name(), Map.of(Effect.SETTINGS, settings, Effect.CONTENT, content));
        }
        schedules().list().forEach(each -> objects.put("schedule " + each.name(), Map.of(Effect.PAUSE, each.paused())));
        List<String> locks = view.locks().stream()
                .map(lock -> lock.name() + " " + lock.token() + " " + lock.broken())
                .toList();
        return new State(
                objects,
                Map.of(
                        // This node has no damaged elements, so the effect is that their deletion is audited.
                        Effect.CONTENT,
                        view.events().stream()
                                .filter(event -> event.action().equals("element-delete-damaged"))
                                .toList(),
                        Effect.LOCKS,
                        locks,
                        Effect.TOKEN_FLOOR,
                        view.events().stream()
                                .filter(event -> event.action().equals("lock-floor") && event.succeeded())
                                .toList(),
                        Effect.TOKENS,
                        tokens,
                        Effect.CONNECTIONS,
                        gateway.connections().size(),
                        Effect.FILE,
                        Files.exists(directory.resolve("new")),
                        Effect.CLUSTER,
                        view.events().stream()
                                .filter(event -> CLUSTER_ACTIONS.contains(event.action()))
                                .toList()));
    }

    @Override
    public void close() {
        temporary.forEach(TemporaryQueue::close);
        held.close();
        view.node().close();
    }
}

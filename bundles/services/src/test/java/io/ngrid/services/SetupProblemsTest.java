package io.ngrid.services;

import static io.ngrid.services.QueueListenersTest.fake;
import static io.ngrid.services.TestFiles.file;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ngrid.api.Codecs;
import io.ngrid.api.MapSettings;
import io.ngrid.api.NGridNode;
import io.ngrid.api.QueueListener;
import io.ngrid.api.QueueSettings;
import io.ngrid.api.TopicSettings;
import io.ngrid.runtime.ContainerProblem;
import io.ngrid.testkit.Timeouts;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Hashtable;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.osgi.framework.BundleContext;
import org.osgi.framework.ServiceReference;
import org.osgi.framework.ServiceRegistration;

class SetupProblemsTest {
    private final List<Object> received = new CopyOnWriteArrayList<>();
    private final QueueListener<Object> listener = received::add;

    @SuppressWarnings("JdkObsolete") // OSGi requires a Dictionary
    private final ServiceReference<QueueListener<Object>> worker =
            QueueListenersTest.reference(new Hashtable<>(Map.of("ngrid.queue", "o")));

    private SingleNodeFixture fixture;
    private NGridNode node;
    private GridServices grid;
    private QueueListeners listeners;

    /** Separate from the node's instance, so that only the test sets its time. */
    private SetupProblems problems;

    private long now;

    @BeforeEach
    void start(@TempDir Path directory) throws Exception {
        fixture = new SingleNodeFixture(directory);
        node = fixture.node();
        ServiceReference<?> unused = fake(ServiceReference.class, (name, values) -> null);
        BundleContext context = fake(BundleContext.class, (method, args) -> switch (method) {
            case "getService" -> listener;
            case "registerService" ->
                fake(ServiceRegistration.class, (name, values) -> name.equals("getReference") ? unused : null);
            case "ungetService" -> true;
            default -> null;
        });
        grid = new GridServices(context);
        grid.bindNode(node, Map.of());
        listeners = new QueueListeners(context, grid);
        problems = new SetupProblems(List.of(grid.queues(), grid.topics(), grid.maps()), grid.codecs());
    }

    @AfterEach
    void stop() throws Exception {
        listeners.deactivate();
        grid.deactivate();
        fixture.close();
    }

    private List<String> lasting() {
        problems.listeners().clear();
        problems.listeners().putAll(grid.problems().listeners());
        problems.check(now);
        now += SetupProblems.GRACE_NANOS;
        return problems.check(now).stream()
                .map(problem -> problem.kind() + " " + problem.detail())
                .toList();
    }

    private static void eventually(Runnable assertion) {
        await().atMost(Timeouts.HANG).pollInterval(Duration.ofMillis(10)).untilAsserted(assertion::run);
    }

    private Runnable declare(QueueSettings settings) {
        Runnable retraction = grid.queues().declare(file(settings, "o.cfg"));
        eventually(() -> assertThat(grid.queues().object("o").clusterSettings()).isNotNull());
        return retraction;
    }

    @Test
    void aMissingCodecIsReportedOnlyWhileAWorkerWaitsForIt() {
        declare(QueueSettings.of("o", "json"));
        assertThat(lasting()).isEmpty();
        QueueListeners.Running running = listeners.addingService(worker);
        assertThat(lasting())
                .singleElement()
                .asString()
                .startsWith("CODEC_MISSING queue o cannot be used by listener ")
                .contains("com.acme.shop [12]", "install the feature ngrid-json")
                .endsWith("Available codecs: bytes, kryo, ngrid.amqp, string");

        grid.codecs().put(1, new CodecRegistry.Provider("json", 0, "test", classes -> Codecs.string()));
        assertThat(lasting()).isEmpty();
        grid.codecs().remove(1);
        assertThat(problems.check(now)).as("during an update of the codec").isEmpty();
        assertThat(lasting()).hasSize(1);
        listeners.removedService(worker, running);
        assertThat(lasting()).isEmpty();
    }

    @Test
    void theNamedCommandCorrectsAMisspeltCodec() {
        declare(QueueSettings.of("o", "kyro"));
        listeners.addingService(worker);
        String command = "ngrid:queue-set --codec kryo o";
        assertThat(lasting())
                .singleElement()
                .asString()
                .endsWith("If you meant kryo, correct o.cfg and run this while the queue is empty: " + command);

        declare(QueueSettings.of("o", "kryo"));
        assertThat(lasting()).hasSize(2).allMatch(text -> text.contains("codec = kryo (cluster: kyro)"));
        assertThat(lasting()).allMatch(text -> text.endsWith(command));

        node.changeQueue(QueueSettings.of("o", "kryo"));
        eventually(() -> assertThat(lasting()).isEmpty());
        node.queue("o", Codecs.kryo(getClass().getClassLoader())).offer("a");
        eventually(() -> assertThat(received).containsExactly("a"));
    }

    @Test
    void anUnusedCodecIsReportedOnlyIfItLooksMisspelt() {
        node.createQueue(QueueSettings.of("a", "bson"));
        node.createQueue(QueueSettings.of("b", "jsno"));
        eventually(() -> assertThat(lasting())
                .singleElement()
                .asString()
                .endsWith("If you meant json, run this while the queue is empty: ngrid:queue-set --codec json b"));
        assertThat(grid.codecs().similar("strin")).isEqualTo("string");
        assertThat(grid.codecs().similar("avro")).isNull();
    }

    @Test
    void typingErrorsAreDistinguishedFromRelatedCodecs() {
        grid.codecs().put(1, new CodecRegistry.Provider("order-v12", 0, "test", classes -> Codecs.string()));
        List<String> related = List.of("avro", "gson", "hjson", "json", "json5", "jsonb", "order-v13", "order-v21");
        List<String> misspelt = List.of("byte", "jason", "jsn", "jsonn", "krio", "oder-v12", "sjon", "strng");
        related.forEach(codec -> node.createQueue(QueueSettings.of(codec, codec)));
        misspelt.forEach(codec -> node.createQueue(QueueSettings.of(codec, codec)));
        eventually(() -> assertThat(grid.queues().object("strng").known()).isNotNull());
        assertThat(lasting()).map(text -> text.split(" ", -1)[2]).isEqualTo(misspelt);
    }

    @Test
    void aMisspeltCodecIsReportedAtOnceAfterStartUp() {
        assertThat(lasting()).isEmpty();
        node.createQueue(QueueSettings.of("o", "jsno"));
        node.createTopic(TopicSettings.of("t", "jsno"));
        node.createMap(MapSettings.of("m", "string", "jsno"));
        eventually(() -> assertThat(List.of(
                        grid.queues().object("o"),
                        grid.topics().object("t"),
                        grid.maps().object("m")))
                .allMatch(object -> object.known() != null));
        assertThat(problems.check(now)).map(ContainerProblem::name).containsExactly("o", "t", "m");

        problems.listeners().put(worker, new SetupProblems.Listener("queue", "o", "test", false));
        assertThat(problems.check(now)).as("when a worker starts").hasSize(3);
    }

    @Test
    void aCodecWithASimilarNameCanStartLateAndBeUpdated() {
        declare(QueueSettings.of("o", "jsno"));
        assertThat(problems.check(now)).isEmpty();
        grid.codecs().put(1, new CodecRegistry.Provider("jsno", 0, "test", classes -> Codecs.string()));
        assertThat(lasting()).isEmpty();
        grid.codecs().remove(1);
        assertThat(lasting()).isEmpty();
    }

    @Test
    void aDifferenceEndsWithItsFile() {
        declare(QueueSettings.of("o", "string"));
        Runnable retraction = declare(QueueSettings.of("o", "bytes"));
        assertThat(lasting())
                .singleElement()
                .asString()
                .startsWith(ContainerProblem.Kind.FILE_DIFFERS + " o.cfg differs")
                .contains("codec = bytes (cluster: string)")
                .endsWith("ngrid:queue-set --codec bytes o");
        retraction.run();
        assertThat(lasting()).isEmpty();
    }

    @Test
    void recognizesNamesThatOnlyResembleADeclaration() {
        assertThat(List.of("io.ngrid.queue.dotted", "io.ngrid.queues", "io.ngrid.Topic", "io.ngrid.map_a"))
                .map(IgnoredFiles::intendedKind)
                .containsExactly("queue", "queue", "topic", "map");
        assertThat(List.of("io.ngrid.shedule", "io.ngrid.qeueu", "io.ngrid.topik", "io.ngrid.mpa"))
                .map(IgnoredFiles::intendedKind)
                .containsExactly("schedule", "queue", "topic", "map");
        assertThat(List.of("io.ngrid.schedule", "io.ngrid.amqp", "io.ngrid.jms", "io.ngrid.", "com.shop.queues"))
                .map(IgnoredFiles::intendedKind)
                .containsOnlyNulls();
        assertThat(List.of("io.ngrid.queue", "io.ngrid.map", "io.ngrid.topic", "io.ngrid.node", "io.ngrid.metrics"))
                .map(IgnoredFiles::intendedKind)
                .containsOnlyNulls();
    }
}

package io.ngrid.camel;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ngrid.api.Codecs;
import io.ngrid.api.DistributedMap;
import io.ngrid.api.NGridException;
import io.ngrid.api.NGridNode;
import io.ngrid.node.NGridNodes;
import io.ngrid.testkit.TestCluster;
import io.ngrid.testkit.Timeouts;
import java.io.IOException;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.apache.camel.CamelContext;
import org.apache.camel.Exchange;
import org.apache.camel.Processor;
import org.apache.camel.RoutesBuilder;
import org.apache.camel.builder.RouteBuilder;
import org.apache.camel.impl.DefaultCamelContext;
import org.apache.camel.support.service.ServiceHelper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Interrupts the file routes of docs/java/camel.md in the middle of a poll's files. */
@Tag("hosts")
class FileRecipesTest {
    private static final String NAMESPACE = "imports";
    private static final List<String> FILES = List.of("a", "b", "c", "d", "e");

    enum Recipe {
        POLICY,
        MASTER,
        FILES_STAY
    }

    private final List<CamelContext> contexts = new ArrayList<>();
    private final List<String> imported = new CopyOnWriteArrayList<>();
    private final AtomicInteger begun = new AtomicInteger();
    private final AtomicInteger withoutLock = new AtomicInteger();

    /** The second exchange waits for it, and fails with it. */
    private final CompletableFuture<Void> gate = new CompletableFuture<>();

    @TempDir
    private Path directory;

    @TempDir
    private Path inbox;

    private TestCluster cluster;
    private URLClassLoader example;

    @BeforeEach
    void startCluster() {
        cluster = new TestCluster(directory, 3, NGridNodes::start)
                .with(config -> config.electionTimeout(Timeouts.SHORT_ELECTION).operationTimeout(Duration.ofSeconds(2)))
                .start()
                .awaitReady();
    }

    @AfterEach
    void stop() throws IOException {
        gate.complete(null);
        try (TestCluster nodes = cluster;
                URLClassLoader classes = example) {
            contexts.forEach(CamelContext::stop);
        }
    }

    static Stream<Arguments> cases() {
        return Stream.of(Recipe.values())
                .flatMap(recipe -> Stream.of(Event.values()).map(event -> Arguments.of(recipe, event)));
    }

    @ParameterizedTest
    @MethodSource("cases")
    void noFileIsSkipped(Recipe recipe, Event event) throws Exception {
        example = Page.JAVA.compile(directory, source -> adapt(source, recipe), "ImportRoute");
        for (String name : FILES) {
            deliver(name, name, Instant.EPOCH.plusSeconds(1));
        }
        CamelContext camel = start(recipe, cluster.node(1));
        await().until(() -> begun.get() == 2);
        long stored = await().ignoreExceptionsInstanceOf(
                        NGridException.class) // an election can exceed the short timeout
                .until(() -> completed(cluster.node(1)), size -> true);
        assertThat(stored)
                .as("the IDs that another node would skip after a crash")
                .isLessThanOrEqualTo(imported.size());

        switch (event) {
            case CAMEL_STOPS -> {
                start(recipe, cluster.node(2));
                finishDuring(camel::stop, camel, recipe);
            }
            case NODE_RESTARTS -> {
                finishDuring(() -> cluster.stop(1), camel, recipe);
                camel.stop();
                start(recipe, cluster.start(1));
            }
            case QUORUM_IS_LOST -> failWithoutAQuorum(camel, recipe);
        }

        await().untilAsserted(() -> assertThat(imported).containsAll(FILES));
        if (recipe != Recipe.FILES_STAY) {
            await().untilAsserted(() -> assertThat(inbox).isEmptyDirectory());
        }
        deliver("a", "z", Instant.EPOCH.plusSeconds(2));
        await().untilAsserted(() ->
                assertThat(imported).as("a new file with an old name and size").contains("z"));
        assertThat(withoutLock).hasValue(0);
    }

    private void finishDuring(Runnable stop, CamelContext camel, Recipe recipe) {
        CompletableFuture<Void> stopped = CompletableFuture.runAsync(stop);
        awaitStopping(camel, recipe);
        gate.complete(null);
        assertThat(stopped).succeedsWithin(Timeouts.HANG);
    }

    private void failWithoutAQuorum(CamelContext camel, Recipe recipe) {
        cluster.stop(2);
        cluster.stop(3);
        awaitStopping(camel, recipe);
        gate.completeExceptionally(new IOException("the import needs the cluster"));
        await().until(() -> service(camel).heldLock(NAMESPACE).isEmpty());
        assertThat(begun).as("exchanges until the quorum returns").hasValue(2);
        cluster.start(2);
        cluster.start(3);
    }

    /** The consumer of a master route stays started, and hides the one that it stops. */
    private static void awaitStopping(CamelContext camel, Recipe recipe) {
        await().until(() -> recipe == Recipe.MASTER
                ? camel.isStopping() || !service(camel).isLeader(NAMESPACE)
                : !ServiceHelper.isStarted(camel.getRoutes().get(0).getConsumer()));
    }

    private String adapt(String source, Recipe recipe) {
        String adapted = source.replace(".log(\"Imported ${file:name}\")", ".process(\"import\")")
                .replace("file:inbox", (recipe == Recipe.MASTER ? "master:imports:" : "") + "file:" + inbox);
        return recipe == Recipe.MASTER ? adapted.replaceAll("\\.routePolicy.*", "") : adapted;
    }

    private CamelContext start(Recipe recipe, NGridNode node) throws Exception {
        CamelContext camel = new DefaultCamelContext();
        contexts.add(camel);
        NGridClusterService service = new NGridClusterService(node);
        service.setLease(Duration.ofSeconds(recipe == Recipe.MASTER ? 10 : 5)); // the page requires 10 s for master:
        camel.addService(service);
        camel.getShutdownStrategy().setTimeout(Timeouts.HANG.toSeconds());
        camel.getRegistry().bind("import", (Processor) this::importFile);
        DistributedMap<String, String> ids = ids(node);
        if (recipe == Recipe.FILES_STAY) {
            camel.getRegistry().bind("imported", new NGridIdempotentRepository(ids, Duration.ofDays(7)));
            String uri = Page.filesStay(inbox);
            RouteBuilder.addRoutes(
                    camel,
                    routes -> Site.Style.POLICY.from(routes, NAMESPACE, uri).process("import"));
        } else {
            camel.addRoutes((RoutesBuilder) example.loadClass("com.example.imports.ImportRoute")
                    .getConstructor(DistributedMap.class)
                    .newInstance(ids));
        }
        camel.start();
        return camel;
    }

    private void importFile(Exchange exchange) {
        if (service(exchange.getContext()).heldLock(NAMESPACE).isEmpty()) {
            withoutLock.incrementAndGet();
        }
        String content = exchange.getMessage().getBody(String.class);
        if (begun.incrementAndGet() == 2) {
            gate.join();
        }
        imported.add(content);
    }

    private void deliver(String name, String content, Instant modified) throws IOException {
        Path hidden = Files.writeString(inbox.resolve("." + name), content);
        Files.setLastModifiedTime(hidden, FileTime.from(modified));
        Files.move(hidden, inbox.resolve(name), StandardCopyOption.ATOMIC_MOVE);
    }

    private static DistributedMap<String, String> ids(NGridNode node) {
        return node.map("imported", Codecs.string(), Codecs.string());
    }

    private static long completed(NGridNode node) {
        return ids(node).values().stream().filter(Claims::isCompleted).count();
    }

    private static NGridClusterService service(CamelContext camel) {
        return camel.hasService(NGridClusterService.class);
    }
}

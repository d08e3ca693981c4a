package io.ngrid.services;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ngrid.api.Codec;
import io.ngrid.api.NGridNode;
import io.ngrid.node.NGridBackups;
import io.ngrid.services.CallbackKind.RunsOn;
import io.ngrid.spi.view.NodeView;
import io.ngrid.testkit.Timeouts;
import io.ngrid.testlog.LogCapture;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Tests every kind of callback against every kind of misbehaviour, in plain Java and through the services. All kinds
 * run concurrently on one real node, so that their waits overlap.
 */
@Timeout(value = 600, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Tag("hosts")
class CallbackMisbehaviourTest {
    private static final Duration TIMEOUT = Timeouts.HANG;

    enum Misbehaviour {
        BLOCKS,
        /** Ignores interrupts, and is still running when the node closes. */
        HANGS,
        THROWS_EXCEPTION,
        THROWS_ERROR,
        THROWS_INTERRUPTED,
        SETS_INTERRUPT_FLAG,
        CALLS_NGRID,
        CLOSES_ITSELF
    }

    @TempDir
    Path directory;

    @AutoClose
    private final LogCapture log = LogCapture.start();

    private final CompletableFuture<Boolean> release = new CompletableFuture<>();

    @AfterEach
    void restore() {
        release.complete(true);
    }

    @ParameterizedTest
    @EnumSource
    void misbehaviourIsContained(Misbehaviour misbehaviour) throws Exception {
        Set<Thread> before = Thread.getAllStackTraces().keySet();
        List<Cell> cells = new ArrayList<>();
        try (SingleNodeFixture grid = new SingleNodeFixture(directory.resolve("data"))) {
            for (CallbackKind kind : CallbackKind.values()) {
                cells.add(new Cell(grid, kind, false, misbehaviour));
                if (kind.existsAsService()) {
                    cells.add(new Cell(grid, kind, true, misbehaviour));
                }
            }
            concurrently(cells, Cell::misbehave);
            assertOtherCallersContinue(grid);
            concurrently(cells, Cell::assertReported);
            if (misbehaviour != Misbehaviour.HANGS) {
                release.complete(true);
                concurrently(cells, Cell::assertRecoversUntilClosed);
                assertOtherCallersContinue(grid);
            }
        }
        release.complete(true);
        concurrently(cells, cell -> cell.installed.get().registration().close());
        await().atMost(TIMEOUT)
                .untilAsserted(() -> assertThat(Thread.getAllStackTraces().keySet())
                        .noneMatch(thread -> thread.getName().startsWith("ngrid-") && !before.contains(thread)));
        assertThat(cells).as("called after close").noneMatch(cell -> cell.calledAfterClose);
    }

    private static void assertOtherCallersContinue(SingleNodeFixture grid) throws Exception {
        String name = "bystander";
        assertThat(grid.queueService(name).offerAsync("element").get()).isTrue();
        assertThat(grid.queue(name).poll()).isEqualTo("element");
        CompletableFuture<String> change = new CompletableFuture<>();
        var subscription = grid.map(name).addListener((key, value, index) -> change.complete(value));
        grid.map(name).put("key", "value");
        assertThat(change.get()).isEqualTo("value");
        subscription.close();
        grid.node().lock(name).acquire().close();
        CompletableFuture<NGridNode> notified = new CompletableFuture<>();
        grid.node().addListener(notified::complete);
        assertThat(notified.get()).isSameAs(grid.node());
    }

    private interface Step {
        void run(Cell cell) throws Exception;
    }

    private static void concurrently(List<Cell> cells, Step step) {
        List<CompletableFuture<String>> outcomes =
                cells.stream().map(cell -> fork(cell, step)).toList();
        assertThat(outcomes.stream().map(CompletableFuture::join).filter(failure -> !failure.isEmpty()))
                .isEmpty();
    }

    /** Completes with the failure and its causes, or with an empty string. */
    private static CompletableFuture<String> fork(Cell cell, Step step) {
        CompletableFuture<String> outcome = new CompletableFuture<>();
        Thread thread = new Thread(
                () -> {
                    try {
                        step.run(cell);
                        outcome.complete("");
                    } catch (Throwable e) {
                        outcome.complete(cell + ": " + e + ", caused by " + e.getCause());
                    }
                },
                "caller");
        thread.setDaemon(true);
        thread.setContextClassLoader(ClassLoader.getPlatformClassLoader());
        thread.start();
        return outcome;
    }

    /** A callback that misbehaves in its first call. */
    private final class Cell {
        final SingleNodeFixture grid;
        final CallbackKind kind;
        final boolean service;
        final Misbehaviour misbehaviour;
        final String name;
        final AtomicInteger calls = new AtomicInteger();
        final CompletableFuture<CallbackKind.Installed> installed = new CompletableFuture<>();
        final CompletableFuture<String> threadName = new CompletableFuture<>();
        final CompletableFuture<Boolean> returned = new CompletableFuture<>();
        CompletableFuture<String> firstOutcome = new CompletableFuture<>();
        volatile boolean foreignLoader;
        volatile boolean closed;
        volatile boolean calledAfterClose;

        Cell(SingleNodeFixture grid, CallbackKind kind, boolean service, Misbehaviour misbehaviour) {
            this.grid = grid;
            this.kind = kind;
            this.service = service;
            this.misbehaviour = misbehaviour;
            this.name = (service ? "service-" : "plain-") + kind + "-cell";
        }

        void misbehave() throws Exception {
            installed.complete(kind.install(grid, service, name, directory, this::callback));
            firstOutcome = fork(this, Cell::fire);
            until(
                    "it is called",
                    () -> threadName.isDone() || !firstOutcome.getNow("").isEmpty());
            assertThat(threadName).as(firstOutcome.getNow("")).isDone();
            assertThat(threadName.get())
                    .matches(
                            switch (kind.runsOn) {
                                case CALLER -> "caller";
                                case CALLBACK_THREAD -> "ngrid-node-1-callback" + (service ? "-consumer" : "");
                                case SHARED_THREAD -> service ? "ngrid-services-callback" : "ngrid-node-1-callback";
                                case DEDICATED_THREAD -> "ngrid-.*(listener-node|listener-temporary|" + name + ").*";
                            });
        }

        void fire() throws Exception {
            installed.get().trigger().fire();
        }

        void callback() {
            calledAfterClose |= closed;
            foreignLoader |= Thread.currentThread().getContextClassLoader() != CallbackKind.class.getClassLoader();
            if (calls.incrementAndGet() > 1) {
                return;
            }
            threadName.complete(Thread.currentThread().getName());
            try {
                act();
                returned.complete(true);
            } catch (Throwable e) {
                returned.completeExceptionally(e);
                CallbackMisbehaviourTest.<RuntimeException>rethrow(e);
            }
        }

        void act() throws Exception {
            switch (misbehaviour) {
                case BLOCKS -> release.get();
                case HANGS -> {
                    Thread.currentThread().setName("ngrid-hung-" + name); // identifies the cell in the log
                    release.join();
                }
                case THROWS_EXCEPTION -> throw new IllegalStateException("thrown by " + name);
                case THROWS_ERROR -> throw new AssertionError("thrown by " + name);
                case THROWS_INTERRUPTED -> throw new InterruptedException("thrown by " + name);
                case SETS_INTERRUPT_FLAG -> Thread.currentThread().interrupt();
                case CALLS_NGRID -> {
                    assertThat(grid.queue("nested").offerAsync("element").join())
                            .isTrue();
                    assertThat(grid.queue("nested").poll()).isEqualTo("element");
                }
                case CLOSES_ITSELF -> close();
            }
        }

        void close() throws Exception {
            installed.join().registration().close();
            closed = kind.runsOn == RunsOn.DEDICATED_THREAD;
        }

        /** A failure is reported to the caller if there is one, and to the log otherwise. */
        void assertReported() throws Exception {
            switch (misbehaviour) {
                case THROWS_EXCEPTION, THROWS_ERROR, THROWS_INTERRUPTED -> {
                    if (kind.runsOn == RunsOn.DEDICATED_THREAD || kind.runsOn == RunsOn.SHARED_THREAD) {
                        until("the failure is logged", () -> log.text().contains("thrown by " + name));
                    } else {
                        assertThat(firstOutcome.get()).contains("thrown by " + name);
                    }
                }
                case HANGS -> {
                    if (kind.runsOn != RunsOn.CALLER) {
                        until("the hang is logged", () -> log.text().contains("ngrid-hung-" + name));
                    }
                }
                case CALLS_NGRID, CLOSES_ITSELF, SETS_INTERRUPT_FLAG ->
                    assertThat(returned).succeedsWithin(TIMEOUT);
                case BLOCKS -> {} // released before the hang would be logged
            }
        }

        void assertRecoversUntilClosed() throws Exception {
            firstOutcome.get();
            if (!closed) {
                int before = calls.get();
                fire();
                until("it is called again", () -> calls.get() > before);
                close();
            }
            if (kind.runsOn == RunsOn.DEDICATED_THREAD) {
                assertThat(foreignLoader)
                        .as("ran with a foreign context class loader")
                        .isFalse();
                fire();
            }
        }

        @Override
        public String toString() {
            return name;
        }
    }

    private static void until(String what, Callable<Boolean> condition) {
        await(what)
                .dontCatchUncaughtExceptions()
                .pollInSameThread()
                .atMost(TIMEOUT)
                .until(condition);
    }

    @SuppressWarnings("unchecked")
    private static <T extends Throwable> void rethrow(Throwable thrown) throws T {
        throw (T) thrown;
    }

    /** Every interface that the API declares or accepts needs a row, unless it is listed here. */
    @Test
    void coversEveryCallbackKind() throws Exception {
        Set<String> implementedByNGrid = Set.of(
                "AtomicPart",
                "ClusterReady",
                "ClientConnection",
                "ClientGateway",
                "Delivery",
                "DistributedLock",
                "DistributedMap",
                "DistributedQueue",
                "DistributedTopic",
                "HeldEntry",
                "HeldLock",
                "MapEvent",
                "ScheduleRegistration",
                "MapSubscription",
                "NGridNode",
                "NodeView",
                "QueueAdmin",
                "QueueConsumer",
                "QueueElement",
                "QueueScan",
                "SingletonRegistration",
                "TemporaryQueue");
        // A stage that an application passes in is only a signal. The futures that NGrid returns are a kind.
        Set<String> data = Set.of("Collection", "List", "Map", "Set", "Path", "CompletionStage");
        Set<Class<?>> found = new HashSet<>();
        for (Class<?> type : apiTypes()) {
            found.add(type);
            Stream.of(type.getConstructors())
                    .forEach(constructor -> found.addAll(List.of(constructor.getParameterTypes())));
            for (Method method : type.getMethods()) {
                found.addAll(List.of(method.getParameterTypes()));
                if (CompletionStage.class.isAssignableFrom(method.getReturnType())) {
                    found.add(method.getReturnType());
                }
            }
        }
        found.removeIf(type -> !type.isInterface() && !CompletionStage.class.isAssignableFrom(type));
        // An update is a step of its codec, and runs only on the thread that has called the map.
        found.removeIf(type -> type.isAnnotation() || type.getSimpleName().equals("ValueUpdate"));
        found.removeIf(
                type -> implementedByNGrid.contains(type.getSimpleName()) || data.contains(type.getSimpleName()));

        assertThat(found)
                .hasSameElementsAs(Stream.of(CallbackKind.values())
                        .<Class<?>>map(kind -> kind.type)
                        .toList());
    }

    private static List<Class<?>> apiTypes() throws Exception {
        List<Class<?>> types = new ArrayList<>(List.of(NodeView.class, NGridBackups.class));
        Path source = Path.of(
                Codec.class.getProtectionDomain().getCodeSource().getLocation().toURI());
        try (FileSystem jar = Files.isDirectory(source) ? null : FileSystems.newFileSystem(source);
                var files = Files.newDirectoryStream(
                        (jar == null ? source : jar.getPath("/")).resolve("io/ngrid/api"), "*.class")) {
            for (Path file : files) {
                types.add(Class.forName(
                        "io.ngrid.api." + file.getFileName().toString().replace(".class", "")));
            }
        }
        types.removeIf(type -> !Modifier.isPublic(type.getModifiers()));
        return types;
    }
}

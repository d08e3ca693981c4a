package io.ngrid.node.client.session;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.util.concurrent.DefaultEventExecutor;
import io.ngrid.api.Codecs;
import io.ngrid.api.NodeId;
import io.ngrid.api.QueueSettings;
import io.ngrid.node.client.ClusterCalls;
import io.ngrid.node.client.GridClient;
import io.ngrid.node.client.GridClient.WriteResult;
import io.ngrid.node.client.Operation;
import io.ngrid.node.command.CatalogAction;
import io.ngrid.node.command.QueueAction;
import io.ngrid.node.command.Result;
import io.ngrid.spi.callback.CallbackExecutor;
import io.vertx.core.Vertx;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadInfo;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import reactor.core.scheduler.Scheduler;
import reactor.core.scheduler.Schedulers;

/** Which threads the backlog blocks, when they continue, and what their wait does to other calls [R8]. */
class BlockedCallersTest {
    private static final long HOUR = TimeUnit.HOURS.toNanos(1);
    private static final int LIMIT = 100_000;
    private static final WriteResult OK = new WriteResult(new Result.Flag(true), List.of());

    private record Threads(Executor executor, Runnable stop) implements AutoCloseable {
        @Override
        public void close() {
            stop.run();
        }
    }

    /** A task on a thread, which the test can watch. */
    private record Caller(Thread thread, CompletableFuture<Void> done) {
        static Caller on(Executor executor, Runnable calls) {
            CompletableFuture<Thread> thread = new CompletableFuture<>();
            CompletableFuture<Void> done = CompletableFuture.runAsync(
                    () -> {
                        thread.complete(Thread.currentThread());
                        calls.run();
                    },
                    executor);
            return new Caller(thread.join(), done);
        }

        static Caller start(Runnable calls) {
            return on(task -> new Thread(task).start(), calls);
        }

        /** Returns whether it waits in a call, or false once its task has ended. */
        boolean blocks() {
            await().until(() -> thread.getState() == Thread.State.TIMED_WAITING || done.isDone());
            return !done.isDone();
        }
    }

    private final RecordingInbox inbox = new RecordingInbox();

    @AutoClose
    private final CallbackExecutor callbacks = new CallbackExecutor("callbacks");

    private final EventLoopClient client =
            new EventLoopClient(new NodeId("n1"), inbox, System::nanoTime, System::nanoTime, callbacks);
    private final ClusterCalls queue = new ClusterCalls(
            client, new CatalogAction.CreateQueue(QueueSettings.of("q", "bytes")), HOUR, Codecs.bytes());

    BlockedCallersTest() {
        inbox.backlogLimit.set(LIMIT);
    }

    private Operation<WriteResult, WriteResult> offer(int bytes) {
        return queue.writeAsync(new QueueAction.Offer("q", List.of(new byte[bytes])), result -> result);
    }

    /** Leaves two completed calls in the inbox. */
    private void createQueue() {
        var _ = offer(1);
        completeCreation();
        inbox.write(1).succeed(OK);
    }

    private void fillBacklog() {
        assertThat(offer(LIMIT)).isNotDone();
    }

    /** As in a node, a thread that never blocks sends the calls that have waited for the creation. */
    private void completeCreation() {
        Caller.on(task -> callbacks.execute(0, 0, task), () -> inbox.write(0).succeed(OK))
                .done()
                .join();
    }

    private static Named<Supplier<Threads>> netty(String name, Supplier<EventLoopGroup> factory) {
        return Named.of(name, () -> {
            EventLoopGroup group = factory.get();
            return new Threads(group, () -> group.shutdownGracefully(0, 0, TimeUnit.SECONDS));
        });
    }

    private static Named<Supplier<Threads>> reactor(String name, Supplier<Scheduler> factory) {
        return Named.of(name, () -> {
            Scheduler scheduler = factory.get();
            return new Threads(scheduler::schedule, scheduler::dispose);
        });
    }

    static Stream<Named<Supplier<Threads>>> eventLoops() {
        return Stream.of(
                netty("Netty", () -> new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory())),
                netty(
                        "Netty on plain threads",
                        () -> new MultiThreadIoEventLoopGroup(
                                1, Executors.defaultThreadFactory(), NioIoHandler.newFactory())),
                reactor("Reactor, parallel", () -> Schedulers.newParallel("parallel", 1)),
                reactor("Reactor, single", () -> Schedulers.newSingle("single")),
                Named.of("Vert.x", () -> {
                    Vertx vertx = Vertx.vertx();
                    return new Threads(task -> vertx.runOnContext(none -> task.run()), vertx::close);
                }));
    }

    static Stream<Named<Supplier<Threads>>> workerPools() {
        return Stream.of(
                Named.of("Netty", () -> {
                    DefaultEventExecutor executor = new DefaultEventExecutor();
                    return new Threads(executor, () -> executor.shutdownGracefully(0, 0, TimeUnit.SECONDS));
                }),
                reactor("Reactor", () -> Schedulers.newBoundedElastic(1, 10, "elastic")),
                Named.of("Vert.x", () -> {
                    Vertx vertx = Vertx.vertx();
                    return new Threads(task -> vertx.executeBlocking(Executors.callable(task)), vertx::close);
                }));
    }

    @ParameterizedTest
    @MethodSource("eventLoops")
    void eventLoopCreatesAPartWithoutWaitingForItsQueue(Supplier<Threads> factory) {
        try (Threads loop = factory.get()) {
            Caller caller = Caller.on(loop.executor(), () -> {
                var _ = queue.encodeForPart(false, level -> new byte[1]);
            });

            assertThat(caller.blocks()).isFalse();
        }
    }

    @ParameterizedTest
    @MethodSource("eventLoops")
    void eventLoopBlocksOnlyAtTheFixedLimits(Supplier<Threads> factory) {
        try (Threads loop = factory.get()) {
            fillBacklog();
            assertThat(Caller.on(loop.executor(), () -> offer(1)).blocks()).isFalse();
            completeCreation();
            fillBacklog();
            assertThat(Caller.on(loop.executor(), () -> offer(1)).blocks()).isFalse();
            assertThat(inbox.size()).isEqualTo(5);

            int quarter = (int) GridClient.MAX_PENDING_BYTES / 4;
            Caller beyond = Caller.on(loop.executor(), () -> {
                for (int i = 0; i < 4; i++) {
                    assertThat(offer(quarter)).isNotDone();
                }
            });
            assertThat(beyond.blocks()).isTrue();
            assertThat(inbox.size()).isEqualTo(8);
            inbox.write(5).succeed(OK);
            beyond.done().join();
            assertThat(inbox.size()).isEqualTo(9);
        }
    }

    @ParameterizedTest
    @MethodSource("workerPools")
    void workerThreadOfTheSameLibraryWaitsForTheBacklog(Supplier<Threads> factory) {
        try (Threads pool = factory.get()) {
            createQueue();
            fillBacklog();

            Caller worker = Caller.on(pool.executor(), () -> offer(1));

            assertThat(worker.blocks()).isTrue();
            inbox.write(2).succeed(OK);
            worker.done().join();
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void blockedCallersHoldNoMonitorAndContinueWhenTheLimitIsLifted(boolean created) {
        if (created) {
            createQueue();
        }
        fillBacklog();
        List<Caller> callers = Stream.generate(
                        () -> Caller.start(() -> assertThat(offer(LIMIT)).isNotDone()))
                .limit(3)
                .toList();
        assertThat(callers).allMatch(Caller::blocks);
        for (Caller caller : callers) {
            ThreadInfo info = ManagementFactory.getThreadMXBean()
                    .getThreadInfo(new long[] {caller.thread().threadId()}, true, false)[0];
            assertThat(info.getLockedMonitors()).isEmpty();
            assertThat(info.getStackTrace()[0].getMethodName()).isNotEqualTo("wait");
        }

        inbox.backlogLimit.set(Long.MAX_VALUE);

        callers.forEach(caller -> caller.done().join());
    }

    @Test
    void callThatIsWithdrawnWhileItIsBeingSentIsCancelledByTheNode() {
        inbox.backlogLimit.set(Long.MAX_VALUE);
        var _ = offer(LIMIT);
        Operation<WriteResult, WriteResult> second = offer(1);
        inbox.backlogLimit.set(LIMIT);
        Caller sender = Caller.start(() -> inbox.write(0).succeed(OK));
        assertThat(sender.blocks()).isTrue();

        second.withdraw();

        assertThat(second).isNotDone();
        inbox.write(1).succeed(OK);
        sender.done().join();
        assertThat(inbox.cancelled).containsExactly(inbox.write(2));
    }

    @Test
    void callsOfABlockedCallerSucceedAlthoughTheirCallbacksNeedItsLock() {
        createQueue();
        Object lock = new Object();
        AtomicInteger started = new AtomicInteger();
        List<CompletableFuture<?>> calls = new ArrayList<>();
        Caller caller = Caller.start(() -> {
            synchronized (lock) {
                for (int i = 0; i < 103; i++) {
                    calls.add(offer(i == 100 ? LIMIT : 1).thenRun(() -> {
                        started.incrementAndGet();
                        synchronized (lock) {
                            started.decrementAndGet();
                        }
                    }));
                }
            }
        });
        assertThat(caller.blocks()).isTrue();
        for (int i = 2; i < 102; i++) {
            inbox.write(i).succeed(OK);
        }
        await().until(() -> started.get() > CallbackExecutor.MAX_THREADS);
        // The watchdog replaces the blocked thread of a later call only after it has examined the last of those.
        CompletableFuture<Void> gate = new CompletableFuture<>();
        callbacks.execute(-1, 0, gate::join);
        callbacks.execute(-2, 0, () -> gate.complete(null));
        gate.join();

        inbox.write(102).succeed(OK);
        caller.done().join();

        assertThat(inbox.size()).isEqualTo(105);
        inbox.write(103).succeed(OK);
        inbox.write(104).succeed(OK);
        calls.forEach(CompletableFuture::join);
    }
}

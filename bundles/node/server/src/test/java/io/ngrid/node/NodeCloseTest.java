package io.ngrid.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ngrid.api.NGridConfig;
import io.ngrid.api.NodeClosedException;
import io.ngrid.api.NodeState;
import io.ngrid.api.OutcomeUnknownException;
import io.ngrid.election.CoreElectionFactory;
import io.ngrid.node.client.GridClient;
import io.ngrid.node.client.session.EventLoopClient;
import io.ngrid.node.command.QueueAction;
import io.ngrid.node.loop.NodeDependencies;
import io.ngrid.node.loop.NodeEngine;
import io.ngrid.node.loop.lanes.ThreadLanes;
import io.ngrid.replication.CoreReplicationFactory;
import io.ngrid.spi.storage.Disk;
import io.ngrid.spi.storage.DiskFile;
import io.ngrid.storage.NqueueStorageFactory;
import io.ngrid.testkit.MemoryDisk;
import io.ngrid.testkit.TestCluster;
import io.ngrid.testkit.Timeouts;
import io.ngrid.transport.NettyTransportFactory;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Test;

/** Closing a node that has many pending calls, or a file that fails to close. */
class NodeCloseTest {
    private final AtomicBoolean closingFails = new AtomicBoolean();

    /** These tests start only a node's engine, on a disk in memory, so the cluster supplies only the settings. */
    private static TestCluster cluster(int size) {
        return new TestCluster(Path.of("unused"), size, NGridNodes::start);
    }

    private static NodeEngine start(Disk disk, NGridConfig config) {
        NodeEngine engine = new NodeEngine(
                config,
                new NodeDependencies(
                        new NettyTransportFactory(),
                        new CoreElectionFactory(),
                        new CoreReplicationFactory(),
                        new NqueueStorageFactory(),
                        () -> disk,
                        new ThreadLanes(config.nodeId()),
                        new Random(1)),
                () -> {});
        CompletableFuture<RuntimeException> started = new CompletableFuture<>();
        engine.start(started::complete);
        assertThat(started.join()).isNull();
        return engine;
    }

    /** Uses many more calls than a lane runs in one turn. */
    @Test
    void closeCompletesAllPendingCalls() {
        NodeEngine engine = start(new MemoryDisk(1), cluster(3).config(1));
        GridClient client = new EventLoopClient(engine, System::nanoTime);
        List<CompletableFuture<?>> calls = new ArrayList<>();
        for (int i = 0; i < 5_000; i++) {
            CompletableFuture<?> call = write(client);
            calls.add(call);
            call.whenComplete((result, failure) -> LockSupport.parkNanos(200_000)); // simulates a slow callback
        }
        engine.close();
        assertThat(calls).allMatch(CompletableFuture::isDone);
    }

    /**
     * As in a bundle update under load: calls in flight get their response, and the rest can be retried on the next
     * node.
     */
    @Test
    void closeLeavesNoUnknownOutcomeWhenClusterResponds() throws InterruptedException {
        NodeEngine engine = start(new MemoryDisk(1), cluster(1).config(1));
        GridClient client = new EventLoopClient(engine, System::nanoTime);
        Queue<Throwable> failures = new ConcurrentLinkedQueue<>();
        CountDownLatch running = new CountDownLatch(1_000);
        List<Thread> callers = new ArrayList<>();
        for (int i = 0; i < 16; i++) {
            Thread caller = new Thread(() -> {
                try {
                    while (true) {
                        write(client).join();
                        running.countDown();
                    }
                } catch (CompletionException e) {
                    failures.add(e.getCause());
                }
            });
            caller.start();
            callers.add(caller);
        }
        assertThat(running.await(2, TimeUnit.MINUTES)).isTrue();
        long startNanos = System.nanoTime();
        engine.close();
        // A closing node waits 2 s for responses. Only a machine that stalls for longer may leave an outcome unknown.
        boolean stalled = System.nanoTime() - startNanos >= TimeUnit.SECONDS.toNanos(2);
        for (Thread caller : callers) {
            caller.join();
        }
        assertThat(failures)
                .hasSize(16)
                .allMatch(failure -> failure instanceof NodeClosedException
                        || (stalled && failure instanceof OutcomeUnknownException));
    }

    @Test
    void closeDoesNotWaitIndefinitelyForResponses() {
        TestCluster two = cluster(2);
        NodeEngine engine = start(new MemoryDisk(1), two.config(1));
        NodeEngine other = start(new MemoryDisk(2), two.config(2));
        GridClient client = new EventLoopClient(engine, System::nanoTime);
        write(client).join();
        other.close();
        CompletableFuture<?> call = write(client);
        assertThat(CompletableFuture.runAsync(engine::close)).succeedsWithin(Timeouts.HANG);
        assertThat(call).isCompletedExceptionally();
    }

    /** Network file systems report failed writes on close. */
    @Test
    void closeSucceedsWhenFileFailsToClose() {
        NodeEngine engine =
                start(failing(Disk.class, new MemoryDisk(1)), cluster(1).config(1));
        await().until(() -> engine.status() != null && engine.status().state() == NodeState.LEADER);
        closingFails.set(true);
        assertThat(CompletableFuture.runAsync(engine::close)).succeedsWithin(Timeouts.HANG);
    }

    private static CompletableFuture<?> write(GridClient client) {
        return client.write(
                new QueueAction.Offer("orders", List.of(new byte[1])),
                Duration.ofHours(1).toNanos());
    }

    private <T> T failing(Class<T> type, T real) {
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, (self, method, args) -> {
            try {
                Object result = method.invoke(real, args);
                if (real instanceof DiskFile && method.getName().equals("close") && closingFails.get()) {
                    throw new IOException("Input/output error");
                }
                return result instanceof DiskFile file ? failing(DiskFile.class, file) : result;
            } catch (InvocationTargetException e) {
                throw e.getCause();
            }
        }));
    }
}

package io.ngrid.amqp.checker;

import static org.awaitility.Awaitility.await;

import io.ngrid.api.NGridException;
import io.ngrid.api.NGridNode;
import io.ngrid.node.NGridNodes;
import io.ngrid.spi.FeatureLevel;
import io.ngrid.testkit.TestCluster;
import io.ngrid.testkit.Timeouts;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;

/** The nodes that all scenarios share, and their faults. */
final class Cluster implements AutoCloseable {
    static final int SIZE = 3;
    static final int PAUSES = 5;
    static final Duration REDELIVERY_DELAY = Duration.ofMillis(40);

    /** It also limits the wait of a commit for a full queue. */
    static final Duration TRANSACTION_TIMEOUT = Duration.ofSeconds(2);

    /** After this time, a frozen node refuses new connections, so that a connection per message does not wait for each message. */
    private static final Duration FREEZE = Duration.ofSeconds(10);

    private static final Duration PAUSE = Duration.ofSeconds(5);
    private static final Duration SHORT_PAUSE = Duration.ofMillis(1200);
    private static final Duration BETWEEN_PAUSES = Duration.ofMillis(400);

    private static final Duration WITHOUT_QUORUM = Duration.ofSeconds(7);

    private static final Duration TICK = Duration.ofMillis(100);

    final BlackHole blackHole = new BlackHole();

    private final List<Host> hosts;
    private final ExecutorService threads = Executors.newCachedThreadPool(task -> {
        Thread thread = new Thread(task, "checker");
        thread.setDaemon(true);
        return thread;
    });

    private final AtomicLong ticks = new AtomicLong();
    private volatile int victim = 1;
    private volatile Fault planned = Fault.NONE;
    private volatile Fault fault = Fault.NONE;
    private volatile long faultNanos;

    Cluster(Path directory) {
        TestCluster layout = new TestCluster(directory, SIZE, NGridNodes::start);
        hosts = IntStream.rangeClosed(1, SIZE)
                .mapToObj(node -> new Host(layout.builder(node)))
                .toList();
        awaitReady();
        threads.execute(this::tick);
    }

    private void tick() {
        while (!threads.isShutdown()) {
            try {
                soundNode().catchUp();
            } catch (NGridException e) {
                // The cluster has no leader for the moment.
            }
            LockSupport.parkNanos(TICK.toNanos());
            ticks.incrementAndGet();
        }
    }

    /** Reads a clock that stands still during a call to the cluster, so a busy machine slows it down like the scenarios. */
    Duration clock() {
        return TICK.multipliedBy(ticks.get());
    }

    void execute(Runnable task) {
        threads.execute(task);
    }

    CompletableFuture<?> background(Runnable task) {
        return CompletableFuture.runAsync(task, threads);
    }

    /** Measures the length of a fault. */
    static CompletableFuture<?> after(Duration time) {
        return new CompletableFuture<>().completeOnTimeout(time, time.toNanos(), TimeUnit.NANOSECONDS);
    }

    /** Prepares the next fault. Call this while no scenario runs. */
    void plan(Fault next, int nextVictim) {
        planned = next;
        victim = nextVictim;
        for (int node = 1; node <= SIZE; node++) {
            host(node).use(next.timing(node == victim));
            awaitReady();
        }
    }

    private Host host(int node) {
        return hosts.get(node - 1);
    }

    /** Returns the number of a node that the next fault spares. */
    int sound() {
        return victim % SIZE + 1;
    }

    NGridNode soundNode() {
        return host(sound()).node();
    }

    int port(int node) {
        return host(node).port;
    }

    boolean isFaulty(int node) {
        return fault.mayEndConnections(node == victim);
    }

    boolean isAway(int node) {
        return node == victim && fault.isLasting();
    }

    /** Whether the leases of a node can end although their connections live. */
    boolean mayLoseLeases(int node) {
        return planned.pauses(node == victim);
    }

    boolean isFrozen(int node) {
        return node == victim && fault == Fault.FREEZE && System.nanoTime() - faultNanos < FREEZE.toNanos();
    }

    /** A node that is not restarted at once stays away until {@link #heal}. */
    void strike(List<Run> runs, CompletableFuture<?> running) {
        faultNanos = System.nanoTime();
        fault = planned;
        if (fault == Fault.KILL || fault == Fault.FREEZE) {
            host(victim).unbind();
        }
        runs.forEach(run -> run.strike(victim, fault));
        switch (fault) {
            case NONE -> {}
            case RESTART_SERVER -> host(victim).restartServer();
            case RESTART_NODE -> restartNode(runs);
            case STOP, KILL, FREEZE -> host(victim).stop();
            case SLOW_DISKS -> hosts.forEach(host -> host.disk.isSlow = true);
            case PAUSE -> pause(PAUSE, runs);
            case LOST_QUORUM -> pause(WITHOUT_QUORUM, runs);
            case REPEATED_PAUSES -> {
                for (int count = 0; count < PAUSES && !running.isDone(); count++) {
                    pause(SHORT_PAUSE, runs);
                    after(BETWEEN_PAUSES).join();
                }
            }
        }
    }

    /** A stopped node renews no lease, and on a busy machine its restart can outlast one. */
    private void restartNode(List<Run> runs) {
        Trigger lapse = new Trigger(() -> runs.stream()
                .flatMap(run -> run.history.wires.stream())
                .filter(wire -> wire.node == victim)
                .forEach(wire -> wire.mayLoseLeases = true));
        var _ = after(Host.Timing.NORMAL.lease().dividedBy(2)).thenRun(lapse::fire);
        host(victim).restartNode();
        awaitReady();
        lapse.disarm();
    }

    private void pause(Duration length, List<Run> runs) {
        CompletableFuture<?> end = after(length);
        IntStream.rangeClosed(1, SIZE)
                .filter(node -> fault.pauses(node == victim))
                .forEach(node -> host(node).pauseUntil(end));
        end.join();
        runs.forEach(run -> run.history.log("checker", "ends a pause of " + length.toMillis() + " ms"));
    }

    void heal() {
        hosts.forEach(host -> host.disk.isSlow = false);
        if (fault.isLasting()) {
            host(victim).restart();
        }
        fault = Fault.NONE;
        awaitReady();
    }

    private void awaitReady() {
        await().atMost(Timeouts.HANG)
                .pollDelay(Duration.ZERO)
                .until(() -> hosts.stream()
                        .map(Host::node)
                        .allMatch(node -> node.canServe() && node.featureLevel() == FeatureLevel.LATEST));
    }

    @Override
    public void close() {
        threads.shutdownNow();
        hosts.forEach(Host::stop);
        blackHole.close();
    }
}

package io.ngrid.itests.sizes;

import static org.awaitility.Awaitility.await;

import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * No call within the documented limits fails, or takes a node out of service. See "Sizes" in {@code docs/internals/testing.md}.
 *
 * <p>Each call must return the right result or the documented exception. No node may be degraded or suspended, or log
 * an error.
 *
 * <p>Each step runs one {@link Scenario}, on the leader and on a follower in alternate rounds, and then deletes its data. In some steps
 * another follower restarts, recovers that data from its own files or a snapshot, and becomes the leader. A run always includes every
 * common scenario, so it takes longer on a slow machine. Longer runs also fill the limits of map memory, locks and subscriptions, renew
 * more held keys than fit into a frame, and request more answers than the heap holds.
 */
@Tag("faults")
class SizesTest {
    private static final long SEED = Long.parseLong(System.getProperty("ngrid.sizes.seed", "1"));
    private static final long SECONDS = Long.parseLong(System.getProperty("ngrid.sizes.seconds", "60"));
    private static final int FIRST_STEP = Integer.parseInt(System.getProperty("ngrid.sizes.step", "0"));

    /** A slow machine takes longer, instead of leaving out scenarios. */
    private static final int MIN_STEPS = Scenario.COMMON.size();

    private static final Duration STEP_TIMEOUT = Duration.ofMinutes(10);

    @TempDir
    private Path directory;

    @Test
    @Timeout(value = 365, unit = TimeUnit.DAYS) // The duration is a parameter, so each step has a timeout instead.
    void everyCallSucceedsOrIsRefusedAndEveryNodeKeepsServing() {
        try (WatchedCluster cluster = new WatchedCluster(directory)) {
            long startNanos = System.nanoTime();
            long seconds = 0;
            int steps = 0;
            while (seconds < SECONDS || steps < MIN_STEPS) {
                Plan plan = Plan.of(SEED, FIRST_STEP + steps++);
                System.out.println("sizes: " + plan + " seconds=" + seconds);
                run(cluster, plan, directory);
                seconds = TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - startNanos);
            }
            System.out.println("sizes: PASS seed=" + SEED + " steps=" + steps + " seconds=" + seconds);
        }
    }

    /** Watches the nodes while another thread runs the step, so that a failed node is reported before the timeouts that it causes. */
    static void run(WatchedCluster cluster, Plan plan, Path directory) {
        FutureTask<Void> step = new FutureTask<>(() -> {
            new Step(cluster, plan, directory).run();
            return null;
        });
        Thread thread = new Thread(step, "step-" + plan.number());
        thread.setDaemon(true);
        thread.start();
        try {
            await().atMost(STEP_TIMEOUT).failFast(cluster::assertHealthy).until(step::isDone);
            cluster.assertHealthy();
            cluster.clearLog();
            step.get();
        } catch (Exception | AssertionError e) {
            AssertionError failure =
                    new AssertionError("sizes: FAIL " + plan, e instanceof ExecutionException ? e.getCause() : e);
            if (!step.isDone()) {
                Exception position = new Exception("the step's call in progress");
                position.setStackTrace(thread.getStackTrace());
                failure.addSuppressed(position);
                step.cancel(true);
            }
            throw failure;
        }
    }
}

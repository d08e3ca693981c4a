package io.ngrid.node;

import io.ngrid.api.ClusterSingleton;
import io.ngrid.api.Codecs;
import io.ngrid.api.ConsumerSettings;
import io.ngrid.api.DistributedQueue;
import io.ngrid.api.HeldLock;
import io.ngrid.api.NGridConfig;
import io.ngrid.api.NGridException;
import io.ngrid.api.NGridNode;
import io.ngrid.api.QueueConsumer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Runs nodes with a singleton, a lock and a worker, and keeps the heap full for longer than their leases. It ends only
 * if all of them recover. The arguments are a directory and the ports.
 */
public final class FullHeapProgram {
    static final Duration LEASE = Duration.ofSeconds(2);
    private static final long FULL_NANOS = TimeUnit.SECONDS.toNanos(3);

    private static volatile Object @Nullable [] leak;

    private FullHeapProgram() {}

    /** Its stop allocates, as that of an application does. */
    private record Instance(Semaphore starts, Semaphore stops) implements ClusterSingleton {
        @Override
        public void start(HeldLock lock) {
            starts.release();
        }

        @Override
        public void stop() {
            stops.release(new byte[1 << 20].length >> 20);
        }
    }

    public static void main(String[] arguments) throws Exception {
        List<String> ports = Arrays.asList(arguments).subList(1, arguments.length);
        List<NGridNode> nodes = new ArrayList<>();
        for (String port : ports) {
            nodes.add(NGridNodes.start(NGridConfig.builder()
                    .nodeId("node-" + port)
                    .port(Integer.parseInt(port))
                    .peers(ports.stream().map(each -> "127.0.0.1:" + each).toArray(String[]::new))
                    .dataDirectory(Path.of(arguments[0], port))
                    .build()));
        }
        NGridNode node = nodes.get(0);
        DistributedQueue<String> jobs = node.queue("jobs", Codecs.string());
        offer(jobs, "before");
        Semaphore processed = new Semaphore(0);
        QueueConsumer.start(jobs, ConsumerSettings.DEFAULT.withLease(LEASE), job -> {
            if (job.equals("after")) {
                processed.release();
            }
        });
        Instance instance = new Instance(new Semaphore(0), new Semaphore(0));
        node.singleton("scheduler", LEASE, instance);
        instance.starts.acquire();
        CountDownLatch lost = new CountDownLatch(1);
        node.lock("report", LEASE).acquire().onLost(lost::countDown);
        List<CompletableFuture<?>> calls = new ArrayList<>();
        for (int i = 0; i < 1_000; i++) {
            calls.add(
                    nodes.get(i % nodes.size()).queue("events", Codecs.string()).offerAsync("event"));
        }

        fillHeap(() -> {});

        step("every call completes");
        calls.forEach(call -> call.handle((result, error) -> true).join());
        step("onLost runs");
        lost.await();
        step("the singleton stops and starts again");
        instance.stops.acquire();
        instance.starts.acquire();
        for (NGridNode each : nodes) {
            step(each.id() + " accepts an offer, and the worker processes it");
            offer(each.queue("jobs", Codecs.string()), "after");
            processed.acquire();
        }
        step("the nodes close");
        nodes.forEach(NGridNode::close);
    }

    private static void step(String expectation) {
        System.out.println("waiting until " + expectation);
    }

    private static void offer(DistributedQueue<String> queue, String element) throws InterruptedException {
        while (true) {
            try {
                queue.put(element);
                return;
            } catch (NGridException e) {
                System.out.println(e.getMessage());
                TimeUnit.MILLISECONDS.sleep(200); // limits the output of a node that does not recover
            }
        }
    }

    /** Keeps the heap full for longer than a lease. The callback runs whenever not even a small object fits, and must not allocate. */
    static void fillHeap(Runnable whenFull) {
        int size = 64 << 10;
        long start = System.nanoTime();
        while (size > 16 || System.nanoTime() - start < FULL_NANOS) {
            try {
                leak = new Object[] {leak, new byte[size]};
            } catch (OutOfMemoryError e) {
                if (size == 16) {
                    whenFull.run();
                }
                start = size > 16 ? System.nanoTime() : start;
                size = 16;
            }
        }
        leak = null;
    }
}

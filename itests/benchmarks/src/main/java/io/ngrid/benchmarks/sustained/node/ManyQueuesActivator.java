package io.ngrid.benchmarks.sustained.node;

import io.ngrid.api.Codecs;
import io.ngrid.api.DistributedQueue;
import io.ngrid.api.NGridNode;
import io.ngrid.api.OutcomeUnknownException;
import io.ngrid.api.OverloadedException;
import io.ngrid.api.QueueSettings;
import io.ngrid.benchmarks.cluster.CommandLoop;
import io.ngrid.spi.view.NodeStatus.QueueView;
import io.ngrid.spi.view.NodeView;
import java.lang.management.ManagementFactory;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import javax.management.MBeanServer;
import javax.management.ObjectName;
import org.osgi.framework.Bundle;
import org.osgi.framework.BundleActivator;
import org.osgi.framework.BundleContext;
import org.osgi.framework.FrameworkUtil;

/**
 * The application of the benchmark of many queues. It is not a component, because it must outlive a restart of the node.
 * Each reply is a list of numbers.
 */
public final class ManyQueuesActivator implements BundleActivator {
    private static final long LIMIT_NANOS = TimeUnit.MINUTES.toNanos(5);
    private static final long PAUSE_MILLIS = 50;
    private static final List<byte[]> MEBIBYTE = Collections.nCopies(16, new byte[64 << 10]);

    private final BundleContext context = FrameworkUtil.getBundle(getClass()).getBundleContext();

    /** Executes commands until the container's input closes, and then stops it. */
    @Override
    public void start(BundleContext unused) {
        new Thread(this::run, "bench").start();
    }

    @Override
    public void stop(BundleContext unused) {}

    private void run() {
        try {
            new CommandLoop().run(command -> execute(command[0], Integer.parseInt(command[1])));
        } catch (Exception e) {
            throw new IllegalStateException(e); // CommandLoop prints it and exits
        }
        System.exit(0);
    }

    private String execute(String command, int queues) throws Exception {
        switch (command) {
            case "await" -> awaitAvailable(queues);
            case "offer" -> offerToEach(queues);
            case "restart" -> restartNode();
            case "checkpoint" -> {
                return callDuringCheckpoint();
            }
            case "heap" -> {
                ManagementFactory.getMemoryMXBean().gc();
                return ""
                        + ManagementFactory.getMemoryMXBean()
                                .getHeapMemoryUsage()
                                .getUsed();
            }
            case "elements" -> {
                return ""
                        + view().statusNow().queues().stream()
                                .mapToLong(QueueView::size)
                                .sum();
            }
            default -> throw new IllegalArgumentException(command);
        }
        return "0";
    }

    private NodeView view() throws Exception {
        await("the node", () -> context.getServiceReference(NodeView.class) != null);
        return context.getService(context.getServiceReference(NodeView.class));
    }

    /** Waits until the node serves calls, and each queue has its MBean and its service. */
    private void awaitAvailable(int queues) throws Exception {
        NGridNode node = view().node();
        await("a leader", node::canServe);
        node.queue("busy", Codecs.bytes()).sizeAsLong(); // returns once the node has applied its whole log
        MBeanServer server = ManagementFactory.getPlatformMBeanServer();
        for (int i = 0; i < queues; i++) {
            ObjectName name = new ObjectName("io.ngrid:type=Queue,node=" + node.id() + ",name=tenant-" + i);
            await("an MBean", () -> server.isRegistered(name));
        }
        List<QueueSettings> all = node.queues();
        // Counting is expensive enough to distort the CPU time, so it waits for the service that is registered last.
        String last = "(ngrid.queue=" + all.get(all.size() - 1).name() + ")";
        await("a service", () -> context.getAllServiceReferences(DistributedQueue.class.getName(), last) != null);
        await(
                "the services",
                () -> context.getServiceReferences(DistributedQueue.class, null).size() >= all.size());
    }

    private void offerToEach(int queues) throws Exception {
        NGridNode node = view().node();
        for (int first = 0; first < queues; first += 1_000) {
            IntStream.range(first, Math.min(queues, first + 1_000))
                    .mapToObj(i -> node.queue("tenant-" + i, Codecs.string()).offerAsync("x"))
                    .toList()
                    .forEach(CompletableFuture::join);
        }
    }

    /**
     * Offers up to 20 MiB/s to one queue until a checkpoint includes all earlier changes.
     *
     * @return the nanoseconds of the longest call, and the number of calls that timed out
     */
    private String callDuringCheckpoint() throws Exception {
        NodeView view = view();
        DistributedQueue<byte[]> busy = view.node().queue("busy", Codecs.bytes());
        long index = view.statusNow().applied().index();
        long[] longestAndFailed = new long[2];
        await("a checkpoint", () -> {
            long start = System.nanoTime();
            try {
                busy.offerAll(MEBIBYTE);
            } catch (OverloadedException | OutcomeUnknownException e) {
                longestAndFailed[1]++;
            }
            longestAndFailed[0] = Math.max(longestAndFailed[0], System.nanoTime() - start);
            return view.status().applied().checkpointIndex() >= index;
        });
        busy.clear();
        return longestAndFailed[0] + " " + longestAndFailed[1];
    }

    private void restartNode() throws Exception {
        Bundle node = Arrays.stream(context.getBundles())
                .filter(bundle -> "io.ngrid.node".equals(bundle.getSymbolicName()))
                .findAny()
                .orElseThrow();
        node.stop();
        node.start();
    }

    private static void await(String what, Callable<Boolean> condition) throws Exception {
        long start = System.nanoTime();
        while (!condition.call()) {
            if (System.nanoTime() - start > LIMIT_NANOS) {
                throw new IllegalStateException("timed out waiting for " + what);
            }
            Thread.sleep(PAUSE_MILLIS);
        }
    }
}

package io.ngrid.benchmarks.scale;

import io.ngrid.api.DistributedQueue;
import io.ngrid.api.NGridConfig;
import io.ngrid.api.NGridNode;
import io.ngrid.benchmarks.LoadGenerator;
import io.ngrid.benchmarks.cluster.CommandLoop;
import io.ngrid.benchmarks.processes.node.Memory;
import io.ngrid.node.NGridNodes;
import io.ngrid.testkit.Ports;
import java.nio.file.Path;
import java.time.Duration;
import org.HdrHistogram.Histogram;

/** The process that {@link ScaleBench} measures: one node with default settings. Each reply is a list of numbers. */
public final class ScaleNode {
    private final Goal goal;
    private final int size;
    private final NGridConfig config;
    private NGridNode node;
    private long probes;

    private ScaleNode(Goal goal, int size, Path directory) {
        this.goal = goal;
        this.size = size;
        this.config = NGridConfig.builder()
                .port(Ports.free(1)[0])
                .dataDirectory(directory)
                .build();
        this.node = NGridNodes.start(config);
    }

    /**
     * Runs the node.
     *
     * @param arguments goal, size, data directory
     * @throws Exception if a call fails
     */
    public static void main(String[] arguments) throws Exception {
        CommandLoop commands = new CommandLoop();
        ScaleNode process =
                new ScaleNode(Goal.valueOf(arguments[0]), Integer.parseInt(arguments[1]), Path.of(arguments[2]));
        commands.run(process::execute);
        process.node.close();
    }

    private String execute(String[] command) throws Exception {
        return switch (command[0]) {
            case "add" -> add(Integer.parseInt(command[1]), Integer.parseInt(command[2]));
            case "probe" -> probe(Duration.ofMillis(Long.parseLong(command[1])));
            case "heap" -> Long.toString(Memory.retainedHeap());
            case "restart" -> restart();
            default -> throw new IllegalArgumentException(command[0]);
        };
    }

    private String add(int from, int to) throws Exception {
        long start = System.nanoTime();
        goal.add(node, from, to, size);
        return Long.toString(System.nanoTime() - start);
    }

    private String probe(Duration duration) throws Exception {
        DistributedQueue<String> queue = goal.queue(node, size);
        Histogram nanos = new LoadGenerator(1, duration)
                .run((thread, number) -> goal.offerReceiveAndAck(queue, probes++))
                .latencies();
        return nanos.getValueAtPercentile(50) + " " + nanos.getValueAtPercentile(99) + " " + nanos.getMaxValue();
    }

    private String restart() {
        long start = System.nanoTime();
        node.close();
        // An application that restarts its node may still refer to the closed one, so this does too.
        node = NGridNodes.start(config);
        goal.queue(node, size).sizeAsLong();
        long nanos = System.nanoTime() - start;
        goal.verify(node, size);
        return Long.toString(nanos);
    }
}

package io.ngrid.benchmarks.peers.driver;

import io.ngrid.api.Codecs;
import io.ngrid.api.DistributedLock;
import io.ngrid.api.NGridNode;
import io.ngrid.api.SharedMap;
import io.ngrid.benchmarks.cluster.CommandLoop;
import io.ngrid.benchmarks.processes.node.NodeMain;
import org.jspecify.annotations.Nullable;

/** An NGrid node with default settings, and its application. */
public final class NGridMain implements Grid {
    private final SharedMap<String, byte[]> values;
    private final SharedMap<String, String> counters;
    private final DistributedLock lock;

    /** The application, which also runs on a client. */
    NGridMain(io.ngrid.api.Grid grid) {
        values = grid.map("values", Codecs.string(), Codecs.bytes());
        counters = grid.map("counters", Codecs.string(), Codecs.string());
        lock = grid.lock("lock");
    }

    /** Takes the same arguments as {@link NodeMain} for NGrid. */
    public static void main(String[] arguments) throws Exception {
        CommandLoop loop = new CommandLoop();
        NGridNode node = NodeMain.startNode(arguments);
        new Driver()
                .withGrid(new NGridMain(node))
                .withQueues(name -> {
                    node.queue(name, Codecs.bytes())
                            .add(new byte[1]); // creates the queue with this codec, also for JMS
                    return NodeMain.endpoint(node, name);
                })
                .serve(loop, NodeMain.commands(node));
    }

    @Override
    public void put(String key, byte[] value) {
        values.put(key, value);
    }

    @Override
    public byte @Nullable [] get(String key) {
        return values.get(key);
    }

    @Override
    public long increment() {
        return counters.addAndGet("counter", 1);
    }

    @Override
    public AutoCloseable lock(int thread) throws Exception {
        return lock.acquire();
    }
}

package io.ngrid.simulation;

import io.ngrid.node.client.GridClient;
import io.ngrid.node.client.remote.Dialer;
import io.ngrid.node.client.remote.RemoteEngine;
import io.ngrid.node.client.session.EventLoopClient;
import io.ngrid.node.client.session.FlowLimits;
import io.ngrid.node.loop.lanes.Lane;
import io.ngrid.node.rpc.Request;
import io.ngrid.node.state.lock.Locks;
import io.ngrid.spi.gateway.ClientRights;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;

/** The real engine of a client, on virtual time and virtual sockets. */
final class SimulatedClient implements Dialer, RemoteEngine.Host, VirtualSocket.Owner {
    static final ClientRights ALL = (_, _) -> true;

    final RemoteEngine engine;
    final GridClient calls;

    /** The locks that it follows. */
    Locks locks = Locks.NONE;

    private final SimulatedCluster cluster;
    private final SplittableRandom random;
    private final String user;
    private final List<SimulatedNode> relays;
    private final VirtualLanes lanes;
    private final Lane loop;
    private final Lane completions;
    private ClientRights rights = ALL;
    private @Nullable VirtualSocket socket;
    private long cutOffUntil;

    /** @param relays its addresses */
    SimulatedClient(SimulatedCluster cluster, String user, NodeClock clock, List<SimulatedNode> relays) {
        this.cluster = cluster;
        this.user = user;
        this.relays = relays;
        random = cluster.time().random().split();
        lanes = new VirtualLanes(cluster.time(), clock, 20_000, (_, e) -> {
            StackTraceElement[] stack = e.getStackTrace();
            cluster.monitor()
                    .fail("[K3]", "a client of " + user + " fails: " + e + (stack.length > 0 ? " at " + stack[0] : ""));
        });
        FlowLimits flow = FlowLimits.ofClient(Duration.ofSeconds(10), cluster.limits);
        engine = new RemoteEngine(user, this, cluster.limits, flow, random.split(), this);
        loop = lanes.start("loop", engine::tick, _ -> {});
        completions = lanes.start("completion", _ -> Long.MAX_VALUE, _ -> {});
        EventLoopClient client = new EventLoopClient(engine, lanes::nanoTime, cluster::caller);
        client.enterCallbackThread(); // the only thread must never block on backpressure
        calls = client;
    }

    /** Ends its process. If the machine goes down too, the relay sees only silence. */
    void kill(boolean closesSocket) {
        lanes.crash();
        if (socket != null && closesSocket) {
            socket.close();
        }
    }

    void pause() {
        lanes.pause();
    }

    void resume() {
        lanes.resume();
    }

    void cutOff(long nanos) {
        cutOffUntil = cluster.time().now() + nanos;
    }

    void setRights(ClientRights changed) {
        rights = changed;
        if (socket != null) {
            socket.setRights(changed);
        }
    }

    SimulatedNode relay() {
        return Objects.requireNonNull(socket).node();
    }

    @Override
    public List<String> addresses() {
        return relays.stream().map(SimulatedNode::address).toList();
    }

    @Override
    public Dialer.Connection dial(String address, Dialer.Events events) {
        socket = new VirtualSocket(
                cluster.time(), random, this, relays.get(addresses().indexOf(address)), events);
        return socket;
    }

    @Override
    public boolean execute(Runnable task) {
        return loop.execute(task);
    }

    @Override
    public void complete(Runnable batch) {
        completions.execute(batch);
    }

    @Override
    public long nanoTime() {
        return lanes.nanoTime();
    }

    @Override
    public void locksChanged(Locks changed) {
        locks = changed;
    }

    @Override
    public void probe() {
        var _ = calls.write(Request.Write.PROBE, 10 * SimulatedCluster.SECOND);
    }

    @Override
    public String user() {
        return user;
    }

    @Override
    public ClientRights rights() {
        return rights;
    }

    @Override
    public boolean isFrozen() {
        return lanes.isPaused();
    }

    @Override
    public boolean isCutOff() {
        return cluster.time().now() < cutOffUntil;
    }

    @Override
    public String toString() {
        return engine.self().node().value();
    }
}

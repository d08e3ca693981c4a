package io.ngrid.simulation;

import io.ngrid.api.NodeId;
import io.ngrid.spi.Member;
import io.ngrid.spi.message.CallMessage;
import io.ngrid.spi.message.ClientRequest;
import io.ngrid.spi.message.Message;
import io.ngrid.spi.message.StorageHistories;
import io.ngrid.spi.transport.TransportFactory;
import io.ngrid.spi.transport.TransportOptions;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * A network on virtual time that gives exactly the guarantees of the real transport. Within a connection, messages stay
 * in order and are lost only when it ends. A cut link holds messages back, as TCP does. Each end notices a broken
 * connection independently, possibly only by idle timeout. A new connection may replace one that an end still considers
 * open.
 *
 * <p>A lossy link also drops and duplicates messages within a connection, except client messages. TCP never does that,
 * but the protocol claims to tolerate it. Client requests are duplicated only after they are settled.
 */
final class VirtualNetwork {
    private static final long MILLI = 1_000_000;

    /** Observes every message as it is sent. */
    interface Observer {
        void sent(Member from, NodeId to, Message message);
    }

    private record Port(Bandwidth out, Bandwidth in) {}

    final VirtualTime time;
    final Trace trace;
    final Observer observer;
    final long electionTimeoutNanos;

    /** Limit of the outbound buffer per direction, in bytes. Until the faults end it may be smaller than a batch. */
    private long maxOutboundBytes;

    final FetchResponseDelayer fetchDelayer;

    /** The messages that a scenario withholds from all receivers. */
    Predicate<Message> dropped = message -> false;

    /** Replaces the messages of a sender, for a scenario that needs a fault which the nodes cannot produce. */
    BiFunction<NodeId, Message, Message> altered = (from, message) -> message;

    /** The unit in which a link with limited bandwidth transmits messages. */
    int segmentBytes = 8 << 10;

    /** What the operating system buffers for one direction of a connection on such a link. */
    int socketBufferBytes = 256 << 10;

    private final TreeMap<NodeId, Port> ports = new TreeMap<>();
    private @Nullable SettledRequests settledRequests;

    private final TreeMap<NodeId, Endpoint> endpoints = new TreeMap<>();
    private final TreeMap<NodeId, TreeMap<NodeId, Link>> links = new TreeMap<>();

    VirtualNetwork(VirtualTime time, Trace trace, Observer observer, long electionTimeoutNanos, long maxOutboundBytes) {
        this.time = time;
        this.trace = trace;
        this.observer = observer;
        this.electionTimeoutNanos = electionTimeoutNanos;
        this.maxOutboundBytes = maxOutboundBytes;
        // shorter than the idle timeout of a connection
        this.fetchDelayer = new FetchResponseDelayer(this, 7 * electionTimeoutNanos / 2);
    }

    List<NodeId> nodes() {
        return List.copyOf(links.keySet());
    }

    /** Adds a node, with links to all existing nodes and a task that maintains each connection. */
    void add(NodeId node, long minDelayNanos, long maxDelayNanos) {
        TreeMap<NodeId, Link> outgoing = new TreeMap<>();
        for (NodeId other : List.copyOf(links.keySet())) {
            outgoing.put(other, new Link(minDelayNanos, maxDelayNanos, port(node).out, port(other).in));
            linksFrom(other).put(node, new Link(minDelayNanos, maxDelayNanos, port(other).out, port(node).in));
            time.after(0, 20 * MILLI, () -> maintain(other, node));
        }
        links.put(node, outgoing);
    }

    private Port port(NodeId node) {
        return ports.computeIfAbsent(node, added -> new Port(new Bandwidth(), new Bandwidth()));
    }

    /** Limits each direction of a node's port, which all its links share. */
    void limitPort(NodeId node, long bytesPerSecond) {
        port(node).out.bytesPerSecond = bytesPerSecond;
        port(node).in.bytesPerSecond = bytesPerSecond;
    }

    void limitPorts(long bytesPerSecond) {
        nodes().forEach(node -> limitPort(node, bytesPerSecond));
    }

    private TreeMap<NodeId, Link> linksFrom(NodeId from) {
        TreeMap<NodeId, Link> outgoing = links.get(from);
        if (outgoing == null) {
            throw new IllegalArgumentException("no node " + from);
        }
        return outgoing;
    }

    Link link(NodeId from, NodeId to) {
        Link link = linksFrom(from).get(to);
        if (link == null) {
            throw new IllegalArgumentException("no link " + from + " to " + to);
        }
        return link;
    }

    List<Link> links() {
        List<Link> all = new ArrayList<>();
        links.values().forEach(outgoing -> all.addAll(outgoing.values()));
        return all;
    }

    TransportFactory factory(VirtualLanes lanes) {
        return (options, listener) -> new Endpoint(this, lanes, options, listener);
    }

    void started(Endpoint endpoint) {
        endpoints.put(endpoint.node(), endpoint);
    }

    void ended(Endpoint endpoint) {
        endpoints.remove(endpoint.node(), endpoint);
    }

    List<Endpoint> endpoints() {
        return List.copyOf(endpoints.values());
    }

    /**
     * Disconnects a crashed node. After a kill, its operating system closes the connections. After a power cut, peers
     * notice only by idle timeout.
     */
    void crash(NodeId node, boolean notifyPeers) {
        Endpoint endpoint = endpoints.get(node);
        if (endpoint != null) {
            endpoint.die(notifyPeers);
        }
    }

    /** Breaks the connection between two nodes, if there is one. */
    void sever(NodeId one, NodeId other) {
        Endpoint endpoint = endpoints.get(one);
        Connection open = endpoint == null ? null : endpoint.connection(other);
        if (open != null) {
            open.sever("severed");
        }
    }

    /** Resumes the delivery of the messages that a cut link held back. */
    void healed(NodeId from, NodeId to) {
        Endpoint endpoint = endpoints.get(from);
        Connection open = endpoint == null ? null : endpoint.connection(to);
        if (open != null) {
            open.pump();
        }
    }

    boolean hasRoom(long outboundBytes) {
        return outboundBytes <= maxOutboundBytes;
    }

    /** Restores normal latency, including for messages in flight, unlimited ports, and the production buffer limit. */
    void restoreLatency() {
        limitPorts(Bandwidth.UNLIMITED);
        maxOutboundBytes = TransportOptions.DEFAULT_MAX_OUTBOUND_BYTES;
        for (NodeId one : nodes()) {
            Endpoint endpoint = endpoints.get(one);
            for (NodeId other : links.headMap(one).keySet()) {
                Connection open = endpoint == null ? null : endpoint.connection(other);
                if (open != null) {
                    open.restoreLatency();
                }
            }
        }
    }

    boolean areConnected(NodeId one, NodeId other) {
        Endpoint a = endpoints.get(one);
        Endpoint b = endpoints.get(other);
        Connection open = a == null ? null : a.connection(other);
        return open != null && b != null && open == b.connection(one) && open.isOpen();
    }

    /** Enables the replay of settled client requests. */
    void repeatSettledRequests(SettledRequests requests) {
        settledRequests = requests;
    }

    @Nullable
    ClientRequest replayAfter(ClientRequest request) {
        return settledRequests == null ? null : settledRequests.replayAfter(request);
    }

    /**
     * Elections and replication must tolerate loss and reordering. Storage histories are exempt: a late one looks like
     * a rollback [M8].
     */
    static boolean mayBeLost(Message message) {
        return !(message instanceof CallMessage || message instanceof StorageHistories);
    }

    /** Closes idle connections, connects the two nodes if possible, and reschedules itself. */
    private void maintain(NodeId one, NodeId other) {
        Endpoint a = endpoints.get(one);
        Endpoint b = endpoints.get(other);
        if (a != null) {
            a.closeIfIdle(other);
        }
        if (b != null) {
            b.closeIfIdle(one);
        }
        boolean connected = areConnected(one, other);
        if (!connected && a != null && b != null) {
            boolean reachable = a.isResponsive()
                    && b.isResponsive()
                    && !link(one, other).isCut()
                    && !link(other, one).isCut();
            if (reachable) {
                Connection.open(a, b);
            }
        }
        long wait = connected ? 250 * MILLI : Math.max(20 * MILLI, electionTimeoutNanos / 2);
        time.after(connected ? wait / 2 : 5 * MILLI, wait, () -> maintain(one, other));
    }

    @Nullable
    Endpoint endpoint(NodeId node) {
        return endpoints.get(node);
    }
}

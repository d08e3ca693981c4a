package io.ngrid.replication.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.api.NodeId;
import io.ngrid.api.NodeInfo;
import io.ngrid.api.PeerAddress;
import io.ngrid.spi.ClusterId;
import io.ngrid.spi.Configuration;
import io.ngrid.spi.FeatureLevel;
import io.ngrid.spi.LogEntry;
import io.ngrid.spi.Member;
import io.ngrid.spi.ReplayLevels;
import io.ngrid.spi.StorageId;
import io.ngrid.spi.message.FormationNotice;
import io.ngrid.spi.replication.FormationEffect;
import io.ngrid.spi.replication.FormationEvent;
import io.ngrid.spi.replication.FormationOptions;
import io.ngrid.spi.transport.AddressKind;
import io.ngrid.spi.transport.Peer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Simulates formation cores with a disk each, connections opened by a handshake, and crashes between any two effects.
 * Transport events wait in a node's inbox, as on the event loop. Messages leave on the current connection, even if the
 * sender has not processed its Connected event yet.
 */
final class FormationSim {
    static final long RETRY = 500_000_000L;

    /** The cluster that a node founds from its restore. */
    static final ClusterId RESTORED = new ClusterId(new UUID(7, 7));

    final List<Node> nodes = new ArrayList<>();
    final Random random;
    long now;
    private final Map<Set<Node>, Link> links = new HashMap<>();
    private long nextUuid;
    /** The number of effects until the next crash, or negative for none. */
    private int crashAfter = -1;
    /** Whether nodes process their inboxes only in {@link #work}. */
    private boolean busy;

    FormationSim(Random random) {
        this.random = random;
    }

    /** Creates nodes 1 to {@code count}, each configured with all other addresses and the given replication quorum. */
    static FormationSim of(int count, int replicationQuorum, Random random) {
        FormationSim sim = new FormationSim(random);
        for (int i = 1; i <= count; i++) {
            int self = i;
            List<PeerAddress> others = new ArrayList<>();
            for (int j = 1; j <= count; j++) {
                if (j != self) {
                    others.add(address(j));
                }
            }
            sim.add(i, others, replicationQuorum);
        }
        return sim;
    }

    static PeerAddress address(int number) {
        return new PeerAddress(null, "host-" + number, 7400);
    }

    Node add(int number, List<PeerAddress> peers, int replicationQuorum) {
        Node node = new Node(number, peers, replicationQuorum);
        nodes.add(node);
        return node;
    }

    Node node(int number) {
        return nodes.get(number - 1);
    }

    void start(Node node) {
        node.up = true;
        node.excluded = null;
        node.inbox.clear();
        node.core = new FormationCore(
                new FormationOptions(
                        node.member(),
                        node.peers,
                        node.replicationQuorum,
                        FeatureLevel.LATEST,
                        node.entry,
                        node.restore,
                        RETRY),
                random,
                now);
        handle(node, new FormationEvent.Tick());
        if (RESTORED.equals(node.cluster())) {
            handle(node, new FormationEvent.Admits(FeatureLevel.LATEST));
        }
    }

    void startAll() {
        nodes.forEach(this::start);
    }

    /** Makes nodes lag behind their transports from now on. */
    void makeNodesBusy() {
        busy = true;
    }

    /** Processes the next event in a node's inbox. */
    void work(Node node) {
        FormationEvent event = node.inbox.poll();
        if (event != null) {
            handle(node, event);
        }
    }

    private void enqueue(Node node, FormationEvent event) {
        node.inbox.add(event);
        while (!busy && !node.inbox.isEmpty()) {
            work(node);
        }
    }

    void crash(Node node) {
        node.up = false;
        for (Node other : nodes) {
            disconnect(node, other);
        }
    }

    void wipe(Node node) {
        node.entry = null;
        node.storage = new StorageId(new UUID(1, ++nextUuid));
    }

    /** Crashes whichever node is running after the given number of further effects. */
    void crashAfterEffects(int effects) {
        crashAfter = effects;
    }

    boolean connected(Node a, Node b) {
        return links.containsKey(Set.of(a, b));
    }

    void connect(Node a, Node b) {
        if (a == b) {
            if (a.up) {
                resolve(a, a);
            }
            return;
        }
        if (!a.up || !b.up || connected(a, b)) {
            return;
        }
        ClusterId presented = a.peer().cluster();
        if ((a.restore != null || b.restore != null)
                && presented != null
                && b.peer().cluster() != null
                && !presented.equals(b.peer().cluster())) {
            return; // the handshake refuses them
        }
        if (a.entry != null && b.entry != null) {
            assertThat(a.cluster()).as("%s and %s meet", a, b).isEqualTo(b.cluster());
        }
        links.put(Set.of(a, b), new Link(a, b));
        Peer peerA = a.peer();
        Peer peerB = b.peer();
        enqueue(a, new FormationEvent.Connected(peerB));
        if (connected(a, b)) {
            enqueue(b, new FormationEvent.Connected(peerA));
        }
        resolve(a, b);
        resolve(b, a);
    }

    private void resolve(Node node, Node at) {
        PeerAddress address = address(at.number);
        if (node.up && at.up && node.peers.contains(address)) {
            enqueue(node, new FormationEvent.Resolved(address, at.member(), AddressKind.EXACT));
        }
    }

    void connectAll() {
        for (Node a : nodes) {
            nodes.forEach(b -> connect(a, b));
        }
    }

    /** Delivers a random prefix of the messages in flight, then notifies both nodes of the disconnect. */
    void disconnect(Node a, Node b) {
        if (a == b || !connected(a, b)) {
            return;
        }
        Link link = links.get(Set.of(a, b));
        int more = random.nextInt(3);
        while (more-- > 0 && links.get(Set.of(a, b)) == link && deliver(link, random.nextBoolean() ? a : b)) {}
        if (links.remove(Set.of(a, b), link)) {
            if (a.up) {
                enqueue(a, new FormationEvent.Disconnected(link.memberOf(b)));
            }
            if (b.up) {
                enqueue(b, new FormationEvent.Disconnected(link.memberOf(a)));
            }
        }
    }

    /** Delivers the next message on a connection, and returns whether there was one. */
    boolean deliver(Node a, Node to) {
        return a != to && connected(a, to) && deliver(links.get(Set.of(a, to)), to);
    }

    private boolean deliver(Link link, Node to) {
        FormationNotice notice = link.queueTo(to).poll();
        if (notice == null || !to.up) {
            return false;
        }
        enqueue(to, new FormationEvent.Received(link.memberOf(link.other(to)), notice));
        return true;
    }

    /** Connects, delivers and ticks without faults for long enough to converge. */
    void settle() {
        crashAfter = -1;
        busy = false;
        for (Node node : nodes) {
            while (!node.inbox.isEmpty()) {
                work(node);
            }
        }
        for (int i = 0; i < 12; i++) {
            connectAll();
            boolean progressed = true;
            while (progressed) {
                progressed = false;
                for (Link link : List.copyOf(links.values())) {
                    progressed |= links.containsValue(link) && deliver(link, link.a);
                    progressed |= links.containsValue(link) && deliver(link, link.b);
                }
            }
            tick(RETRY);
        }
    }

    void tick(long nanos) {
        now += nanos;
        for (Node node : nodes) {
            if (node.up && node.core.nextTickNanos() <= now) {
                handle(node, new FormationEvent.Tick());
            }
        }
    }

    void handle(Node node, FormationEvent event) {
        if (!node.up) {
            return;
        }
        for (FormationEffect effect : node.core.handle(event, now)) {
            if (crashAfter == 0) {
                crashAfter = -1;
                crash(node);
                return;
            }
            crashAfter--;
            perform(node, effect);
            if (!node.up) {
                return;
            }
        }
    }

    private void perform(Node node, FormationEffect effect) {
        if (effect instanceof FormationEffect.Send send) {
            if (send.notice().entry() != null) {
                assertThat(node.entry).as("%s sends only a durable entry", node).isNotNull();
            }
            for (Link link : links.values()) {
                if (link.has(node) && link.other(node).id().equals(send.to())) {
                    link.queueTo(link.other(node)).add(send.notice());
                }
            }
        } else if (effect instanceof FormationEffect.Adopt adopt) {
            assertThat(node.entry).as("%s adopts once", node).isNull();
            node.entry = adopt.entry();
            assertThat(node.restore).as("%s joins without a restore", node).isNull();
            assertThat(RESTORED.equals(node.cluster())
                            || Configuration.decode(adopt.entry().payload()).isVoter(node.member()))
                    .isTrue();
            assertAtMostOneCluster();
        } else if (effect instanceof FormationEffect.Found) {
            assertThat(nodes).as("%s is the only founder", node).allMatch(other -> other.entry == null);
            node.entry =
                    FormationEntry.write(new Configuration(RESTORED, List.of(node.member()), 0, FeatureLevel.LATEST));
            restartWithoutRestore(node);
        } else if (effect instanceof FormationEffect.Discard) {
            assertThat(nodes)
                    .as("another node keeps the data of %s", node)
                    .anyMatch(other -> other != node
                            && (Objects.equals(other.restore, node.restore) || RESTORED.equals(other.cluster())));
            wipe(node);
            restartWithoutRestore(node);
        } else if (effect instanceof FormationEffect.Excluded excluded) {
            assertThat(node.entry).isNull();
            node.excluded = excluded.reason();
        }
    }

    private void restartWithoutRestore(Node node) {
        node.restore = null;
        crash(node);
        start(node);
    }

    private void assertAtMostOneCluster() {
        Set<ClusterId> clusters = new HashSet<>();
        nodes.stream().filter(node -> node.entry != null).forEach(node -> clusters.add(node.cluster()));
        assertThat(clusters).as("one cluster at any time").hasSizeLessThanOrEqualTo(1);
    }

    static final class Node {
        final int number;
        final List<PeerAddress> peers;
        final int replicationQuorum;
        FormationCore core;
        StorageId storage;

        @Nullable
        LogEntry entry;

        final Deque<FormationEvent> inbox = new ArrayDeque<>();

        @Nullable
        String excluded;

        @Nullable
        ClusterId restore;

        boolean up;

        Node(int number, List<PeerAddress> peers, int replicationQuorum) {
            this.number = number;
            this.peers = peers;
            this.replicationQuorum = replicationQuorum;
            this.storage = new StorageId(new UUID(0, number));
        }

        NodeId id() {
            return new NodeId("node-" + number);
        }

        Member member() {
            return new Member(id(), storage);
        }

        @Nullable
        ClusterId cluster() {
            return entry == null ? null : Configuration.decode(entry.payload()).cluster();
        }

        Peer peer() {
            return new Peer(
                    new NodeInfo(id(), "host-" + number, 7400),
                    storage,
                    entry == null ? restore : cluster(),
                    ReplayLevels.FIRST);
        }

        @Override
        public String toString() {
            return "node-" + number;
        }
    }

    private static final class Link {
        private final Node a;
        private final Node b;
        private final Member memberA;
        private final Member memberB;
        private final Deque<FormationNotice> toA = new ArrayDeque<>();
        private final Deque<FormationNotice> toB = new ArrayDeque<>();

        Link(Node a, Node b) {
            this.a = a;
            this.b = b;
            memberA = a.member();
            memberB = b.member();
        }

        boolean has(Node node) {
            return node == a || node == b;
        }

        Node other(Node node) {
            return node == a ? b : a;
        }

        Member memberOf(Node node) {
            return node == a ? memberA : memberB;
        }

        Deque<FormationNotice> queueTo(Node node) {
            return node == a ? toA : toB;
        }
    }
}

package io.ngrid.simulation;

import io.ngrid.node.rpc.ClientCodec;
import io.ngrid.node.rpc.RelayCodec;
import io.ngrid.spi.Member;
import io.ngrid.spi.message.CallMessage;
import io.ngrid.spi.message.ClientRequest;
import io.ngrid.spi.message.ClientResponse;
import io.ngrid.spi.message.LogEntries;
import io.ngrid.spi.message.Message;
import io.ngrid.spi.message.Relayed;
import io.ngrid.spi.message.ReplicationRequest;
import io.ngrid.spi.message.SnapshotAck;
import io.ngrid.spi.message.SnapshotChunk;
import io.ngrid.spi.transport.Peer;
import io.ngrid.spi.transport.Refusal;
import io.ngrid.spi.transport.TransportListener;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** A connection between two node incarnations, with the state of both ends. */
final class Connection {
    private static final int OVERHEAD = 64;

    /** A message, or with size 0 a segment that does not complete it. */
    private record Packet(Message message, long departs, long arrives, int size) {}

    /** One end of the connection: its node's view of it, and the messages that it has in flight. */
    final class End {
        final Endpoint owner;
        final Peer peer;
        private final Link link;
        private final Deque<Packet> outgoing = new ArrayDeque<>();
        private final Transmitter transmitter;
        private final Transmitter snapshotTransmitter;
        private long outgoingBytes;
        private long lastArrival;
        private long lastSnapshotArrival;
        private long diedAt = Long.MAX_VALUE;
        private long pumpAt = Long.MAX_VALUE;

        boolean established;
        boolean closed;
        long lastRead;

        End(Endpoint owner, Endpoint other) {
            this.owner = owner;
            this.peer = other.asPeer();
            this.link = owner.network.link(owner.node(), other.node());
            this.lastRead = owner.network.time.now();
            BooleanSupplier paused = () -> owner.isPaused() || other.isPaused();
            VirtualTime time = owner.network.time;
            transmitter = new Transmitter(
                    owner.network,
                    link,
                    paused,
                    (message, complete) -> propagate(message, time.now(), complete ? size(message) : 0));
            snapshotTransmitter = new Transmitter(owner.network, link, paused, (message, complete) -> {
                if (complete) {
                    sendOnSnapshotChannel(message, time.now());
                }
            });
        }

        End other() {
            return this == first ? second : first;
        }

        Connection connection() {
            return Connection.this;
        }

        boolean send(Message message, long departs) {
            boolean isSnapshot = message instanceof SnapshotChunk || message instanceof SnapshotAck;
            Transmitter limited = isSnapshot ? snapshotTransmitter : transmitter;
            if (limited.isInUse()) {
                return broken || limited.offer(message, departs);
            }
            if (isSnapshot) {
                sendOnSnapshotChannel(message, departs);
                return true;
            }
            int size = size(message);
            if (!network.hasRoom(outgoingBytes + size) && !outgoing.isEmpty()) {
                return false;
            }
            propagate(message, departs, size);
            return true;
        }

        private void propagate(Message message, long departs, int size) {
            long arrives = Math.max(lastArrival + 1, departs + delay());
            lastArrival = arrives;
            outgoing.add(new Packet(message, departs, arrives, size));
            outgoingBytes += size;
            pump();
        }

        private List<Transmitter> transmitters() {
            return List.of(transmitter, snapshotTransmitter);
        }

        /**
         * Snapshots use a separate connection. Its messages are ordered only among themselves, and a cut link drops
         * them.
         */
        private void sendOnSnapshotChannel(Message message, long departs) {
            lastSnapshotArrival = Math.max(lastSnapshotArrival + 1, departs + delay());
            network.time.at(lastSnapshotArrival, () -> {
                if (!broken && !link.isCut() && other().established && departs <= diedAt) {
                    deliver(message);
                }
            });
        }

        long delay() {
            return network.time.random().nextLong(link.minDelayNanos, link.maxDelayNanos + 1);
        }

        private void pump() {
            Packet head = outgoing.peek();
            if (head != null && !broken && !link.isCut() && pumpAt == Long.MAX_VALUE) {
                pumpAt = Math.max(head.arrives, network.time.now());
                network.time.at(pumpAt, this::arrive);
            }
        }

        /**
         * Restores normal latency: messages sent while the link was slow arrive no later than if they were sent now.
         */
        private void restoreLatency() {
            List<Packet> late = List.copyOf(outgoing);
            outgoing.clear();
            lastArrival = network.time.now();
            for (Packet packet : late) {
                lastArrival = Math.min(Math.max(packet.arrives, lastArrival + 1), Math.max(lastArrival + 1, soon()));
                outgoing.add(new Packet(packet.message, packet.departs, lastArrival, packet.size));
            }
            pumpAt = Long.MAX_VALUE;
            pump();
            network.time.at(soon(), this::establish);
        }

        private long soon() {
            return network.time.now() + delay();
        }

        private void arrive() {
            if (network.time.now() != pumpAt) {
                return; // stale timer: the message was rescheduled
            }
            pumpAt = Long.MAX_VALUE;
            if (broken || link.isCut()) {
                return; // held back by the cut, or lost with the connection
            }
            if (!other().established) {
                pumpAt = network.time.now() + 100_000;
                network.time.at(pumpAt, this::arrive);
                return;
            }
            Packet head = outgoing.peek();
            if (head != null && head.size == 0) {
                outgoing.remove();
                dispatch(listener -> listener.receiving(other().peer.member()));
                pump();
                return;
            }
            if (head != null
                    && head.message instanceof LogEntries response
                    && network.fetchDelayer.intercept(
                            owner.node(), other().owner.node(), response)) {
                return;
            }
            Packet packet = outgoing.poll();
            if (packet == null) {
                return; // the sender died before the message left
            }
            outgoingBytes -= packet.size;
            boolean mayDrop = VirtualNetwork.mayBeLost(packet.message);
            if (!mayDrop || !happens(link.dropsPerMillion)) {
                deliver(packet.message);
            }
            ClientRequest duplicate =
                    packet.message instanceof ClientRequest request ? network.replayAfter(request) : null;
            if (duplicate != null) {
                deliver(duplicate);
            }
            if (mayDrop && happens(link.duplicatesPerMillion)) {
                network.time.after(0, 20_000_000, () -> {
                    if (!broken) {
                        deliver(packet.message);
                    }
                });
            }
            pump();
        }

        private boolean happens(int perMillion) {
            return perMillion > 0 && network.time.random().nextInt(1_000_000) < perMillion;
        }

        private void deliver(Message message) {
            End to = other();
            Member from = to.peer.member();
            network.trace.detail(
                    to.owner.number() * 31L + owner.number(),
                    () -> from.node() + " -> " + to.owner.node() + " " + describe(message));
            dispatch(listener -> listener.received(from, message));
        }

        private void dispatch(Consumer<TransportListener> event) {
            End to = other();
            to.owner.dispatch(() -> {
                if (!to.closed) {
                    to.lastRead = network.time.now();
                    event.accept(to.owner.listener);
                }
            });
        }

        /** Keeps the messages that left before the node died, and drops those that it was about to send. */
        void dropUnsent(long now) {
            diedAt = now;
            transmitters().forEach(Transmitter::clear);
            outgoing.removeIf(packet -> packet.departs > diedAt);
        }

        /** Notifies this end's node that the connection is open. */
        void establish() {
            if (!broken && !established && owner.isAlive()) {
                established = true;
                End previous = owner.ends.put(peer.info().id(), this);
                if (previous != null) {
                    previous.close(); // the node had not noticed yet that the old connection was broken
                }
                owner.resolve(peer);
                owner.dispatch(() -> owner.listener.connected(peer));
            }
        }

        /** Notifies this end's node that the connection is closed. */
        void close() {
            if (!closed) {
                closed = true;
                owner.ends.remove(peer.info().id(), this);
                if (established && owner.isAlive()) {
                    Member gone = peer.member();
                    owner.dispatch(() -> owner.listener.disconnected(gone));
                }
            }
        }
    }

    private final VirtualNetwork network;
    final End first;
    final End second;
    private boolean broken;

    private Connection(Endpoint one, Endpoint other) {
        this.network = one.network;
        this.first = new End(one, other);
        this.second = new End(other, one);
    }

    /** Performs the handshake. If either node refuses, both are notified of the reason. */
    static void open(Endpoint one, Endpoint other) {
        Refusal atOne = Handshakes.refusal(one, other);
        Refusal atOther = Handshakes.refusal(other, one);
        if (atOne != null || atOther != null) {
            reportRefusal(one, atOne, atOther, other);
            reportRefusal(other, atOther, atOne, one);
            return;
        }
        Connection connection = new Connection(one, other);
        one.opening(other.node(), connection);
        other.opening(one.node(), connection);
        VirtualTime time = one.network.time;
        long start = time.now() + connection.first.delay() + connection.second.delay();
        time.at(start, connection.first::establish);
        time.at(start + connection.first.delay(), connection.second::establish);
        one.network.trace.note("connected " + one.node() + " " + other.node());
    }

    End endOf(Endpoint owner) {
        return owner == first.owner ? first : second;
    }

    boolean isOpen() {
        return !broken && !first.closed && !second.closed;
    }

    void pump() {
        first.pump();
        second.pump();
        resumeTransmission();
    }

    void resumeTransmission() {
        first.transmitters().forEach(Transmitter::resume);
        second.transmitters().forEach(Transmitter::resume);
    }

    void restoreLatency() {
        if (!broken) {
            first.restoreLatency();
            second.restoreLatency();
            resumeTransmission();
        }
    }

    /** Breaks the connection. Each end notices shortly afterwards, or by idle timeout if the link to it is cut. */
    void sever(String reason) {
        markBroken("connection " + first.owner.node() + " " + second.owner.node() + " " + reason);
        scheduleClose(first);
        scheduleClose(second);
    }

    /** Closes the connection from one end. */
    void close(End by, String reason) {
        markBroken(
                by.owner.node() + " closes the connection to " + by.peer.info().id() + ": " + reason);
        by.close();
        scheduleClose(by.other());
    }

    /** Handles the death of one end's node. The peer is notified only if the operating system survived. */
    void died(End dead, boolean notifyPeer) {
        if (!broken) {
            dead.dropUnsent(network.time.now());
            if (notifyPeer) {
                // Messages in flight still arrive, followed by the end of the stream.
                long last = dead.outgoing.isEmpty() ? network.time.now() : dead.outgoing.getLast().arrives;
                network.time.at(last + dead.delay(), () -> {
                    if (!broken) {
                        markBroken("connection of dead " + dead.owner.node() + " to "
                                + dead.peer.info().id());
                        scheduleClose(dead.other());
                    }
                });
            } else {
                markBroken("connection of powered-off " + dead.owner.node() + " to "
                        + dead.peer.info().id());
                // The other end notices only by idle timeout; see Endpoint.closeIfIdle.
            }
        }
        dead.closed = true;
    }

    private void markBroken(String description) {
        if (!broken) {
            broken = true;
            first.outgoing.clear();
            second.outgoing.clear();
            first.transmitters().forEach(Transmitter::clear);
            second.transmitters().forEach(Transmitter::clear);
            network.trace.note(description);
        }
    }

    private void scheduleClose(End end) {
        if (!end.other().link.isCut()) {
            network.time.after(50_000, 2_000_000, end::close);
        }
    }

    private static String describe(Message message) {
        if (message instanceof ClientRequest request) {
            return withoutAddresses(ClientCodec.decodeRequests(request.body()));
        }
        if (message instanceof ClientResponse response) {
            return withoutAddresses(ClientCodec.decodeResponses(response.body()));
        }
        return message instanceof Relayed relayed
                ? withoutAddresses(RelayCodec.decode(relayed.body()))
                : message.toString();
    }

    /** Strips the identity hash codes of arrays, which differ from run to run. */
    private static String withoutAddresses(List<?> parts) {
        String text = parts.stream().map(Object::toString).collect(Collectors.joining(", "));
        return text.replaceAll("\\[[BI]@[0-9a-f]+", "bytes");
    }

    static int size(Message message) {
        int size = OVERHEAD;
        if (message instanceof ReplicationRequest request) {
            for (var entry : request.entries()) {
                size += entry.size();
            }
        } else if (message instanceof CallMessage call) {
            size += call.body().length;
        } else if (message instanceof LogEntries fetched) {
            for (var entry : fetched.entries()) {
                size += entry.size();
            }
        } else if (message instanceof SnapshotChunk chunk) {
            size += chunk.bytes().length;
        }
        return size;
    }

    /** An end that did not refuse gets the other end's reason. A removal is reported only to the removed node [M5]. */
    private static void reportRefusal(Endpoint end, @Nullable Refusal own, @Nullable Refusal others, Endpoint other) {
        Refusal refusal = own != null && own.kind() != Refusal.Kind.REMOVED ? own : others;
        if (refusal != null) {
            end.refused(refusal, other);
        }
    }
}

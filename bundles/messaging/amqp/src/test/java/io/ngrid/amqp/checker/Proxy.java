package io.ngrid.amqp.checker;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.ngrid.amqp.checker.Client.Difference;
import io.ngrid.amqp.checker.Disturbance.Network;
import io.ngrid.amqp.checker.History.End;
import io.ngrid.amqp.checker.History.Wire;
import io.ngrid.amqp.checker.Scenario.Cut;
import java.io.BufferedInputStream;
import java.io.Closeable;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.qpid.proton.amqp.transport.Close;

/** Relays the connections of one process to all nodes, frame by frame, and cuts or delays them. Thread-safe. */
final class Proxy implements AutoCloseable {
    private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();
    private static final int OUTAGE_ROUNDS = 33;
    private static final boolean LOGS_FRAMES = Boolean.getBoolean("ngrid.checker.frames");

    /** A SASL header, and a frame that offers only an unknown mechanism. After that, Qpid JMS does not connect again. */
    private static final byte[] FINAL_REFUSAL =
            "AMQP\3\1\0\0\0\0\0\24\2\1\0\0\0\123\100\300\7\1\243\4NONE".getBytes(ISO_8859_1);

    private final String name;
    private final Run run;
    private final Queue<Cut> cuts;
    private final List<ServerSocket> listeners = new ArrayList<>();
    private final List<Relay> relays = new ArrayList<>();
    private final List<Network> outages = new ArrayList<>();
    private final List<Runnable> beforeRequest = new ArrayList<>();
    private int matches;
    private int refusalsLeft;
    private long outageEnd;
    private boolean dead;

    /** @param cuts is consumed, so that the next process gets those that are left */
    Proxy(String name, Run run, int firstNode, Queue<Cut> cuts) {
        this.name = name;
        this.run = run;
        this.cuts = cuts;
        for (int index = 0; index < Cluster.SIZE; index++) {
            int node = (firstNode - 1 + index) % Cluster.SIZE + 1;
            try {
                ServerSocket listener = new ServerSocket(0, 0, LOOPBACK);
                listeners.add(listener);
                run.cluster.execute(() -> accept(listener, node));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    String addresses() {
        List<Integer> ports = new ArrayList<>(
                listeners.stream().map(ServerSocket::getLocalPort).toList());
        if (run.scenario.mishaps().blackHole() > 0) {
            ports.add(run.scenario.mishaps().blackHole() - 1, run.cluster.blackHole.port());
        }
        return ports.stream().map(port -> "amqp://127.0.0.1:" + port).collect(Collectors.joining(","));
    }

    synchronized void beforeNextRequest(Runnable action) {
        beforeRequest.add(action);
    }

    synchronized boolean hasLateBytes() {
        return relays.stream().anyMatch(relay -> relay.requests.isHolding() || relay.answers.isHolding());
    }

    /** Puts all connections and addresses into a state, and returns the action that restores the addresses. */
    synchronized Runnable isolate(Network state) {
        outages.add(state);
        switch (state) {
            case UP -> {}
            case REFUSING -> relays.forEach(relay -> relay.cut(End.CUT, "by an outage"));
            case SILENT -> relays.forEach(Relay::silence);
        }
        return () -> {
            synchronized (this) {
                outages.remove(state);
            }
        };
    }

    private void later(int millis, Runnable action) {
        var _ = Cluster.after(Duration.ofMillis(millis))
                .thenRunAsync(
                        () -> {
                            synchronized (this) {
                                action.run();
                            }
                        },
                        run.cluster::execute);
    }

    private void accept(ServerSocket listener, int node) {
        while (!listener.isClosed()) {
            try {
                admit(listener.accept(), node);
            } catch (IOException e) {
                // The listener or the new connection has been closed.
            }
        }
    }

    private synchronized void admit(Socket client, int node) throws IOException {
        if (dead) {
            client.getOutputStream().write(FINAL_REFUSAL);
            run.cluster.execute(() -> ignore(client));
        } else if (outages.contains(Network.REFUSING) || (refusalsLeft-- > 0 && System.nanoTime() - outageEnd < 0)) {
            client.close();
        } else if (run.client.has(Difference.LOCAL_SERVER) && run.cluster.isAway(node)) {
            admit(client, run.cluster.sound()); // which stands in for the restarted server
        } else if (run.cluster.isFrozen(node) || outages.contains(Network.SILENT)) {
            run.history.log(name, "connects to the silent node " + node);
            run.cluster.execute(() -> ignore(client));
        } else {
            try {
                relays.add(new Relay(client, new Socket(LOOPBACK, run.cluster.port(node)), node));
            } catch (IOException e) {
                client.close();
            }
        }
    }

    private static void ignore(Socket client) {
        try (client) {
            client.getInputStream().transferTo(OutputStream.nullOutputStream());
        } catch (IOException e) {
            // The client has given up.
        }
    }

    /** Imitates the death of the process: its connections end, and it cannot open others. */
    synchronized void kill() {
        dead = true;
        relays.forEach(relay -> relay.cut(End.CRASH, ""));
    }

    /** Applies a fault to the connections of its nodes. Those that it does not touch are left to the server. */
    synchronized void strike(Fault fault) {
        for (Relay relay : relays) {
            if (run.cluster.isFaulty(relay.node) && relay.wire.end == null) {
                relay.isStruck = true;
                if (fault == Fault.KILL || (fault == Fault.FREEZE && run.client.has(Difference.LOCAL_SERVER))) {
                    relay.cut(End.NODE_FAULT, "");
                } else if (fault == Fault.FREEZE) {
                    relay.end(End.NODE_FAULT, "frozen");
                    relay.isFrozen = true;
                }
            }
        }
    }

    @Override
    public synchronized void close() {
        dead = true;
        listeners.forEach(Proxy::closeQuietly);
        for (Relay relay : relays) {
            relay.end(End.CLOSED, "");
            closeQuietly(relay.client);
            closeQuietly(relay.server);
        }
    }

    static void closeQuietly(Closeable socket) {
        try {
            socket.close();
        } catch (IOException e) {
            // It is not needed anymore.
        }
    }

    /** One connection. Its state belongs to the proxy's lock. The frames are too small to fill a socket, so writes do not block. */
    private final class Relay {
        final Socket client;
        final Socket server;
        final int node;
        final Wire wire;
        final Tap tap;
        final DelayLine requests = new DelayLine();
        final DelayLine answers = new DelayLine();
        boolean isCut;
        boolean isFrozen;
        boolean isStruck;

        Relay(Socket client, Socket server, int node) throws IOException {
            this.client = client;
            this.server = server;
            this.node = node;
            wire = new Wire(name + "/" + (relays.size() + 1), node, run.cluster.mayLoseLeases(node));
            tap = new Tap(run.history, wire);
            isStruck = run.cluster.isFaulty(node);
            client.setTcpNoDelay(true);
            server.setTcpNoDelay(true);
            run.history.wires.add(wire);
            run.history.log(wire.name, "connects to node " + node);
            run.cluster.execute(() -> pump(client, true));
            run.cluster.execute(() -> pump(server, false));
        }

        private void pump(Socket from, boolean toServer) {
            try (from) {
                DataInputStream in = new DataInputStream(new BufferedInputStream(from.getInputStream()));
                while (true) {
                    Frame frame = Frame.read(in, toServer);
                    synchronized (Proxy.this) {
                        pass(frame);
                    }
                }
            } catch (IOException e) {
                synchronized (Proxy.this) {
                    if (toServer || !isFrozen) {
                        line(toServer)
                                .pass(() -> cut(
                                        toServer ? leftByClient() : unplanned(),
                                        "by the " + (toServer ? "client" : "server")));
                    }
                }
            }
        }

        /** A server also repairs the buffers of stock Qpid JMS on a node that has had a fault. */
        private static boolean isRepair(Close close) {
            return String.valueOf(close.getError().getDescription()).startsWith("A transacted session");
        }

        /** A server holds the client ID of an abandoned connection until the end of that connection reaches it. */
        private boolean isClientIdHeld(Close close) {
            return (run.scenario.mishaps().shortTimeouts()
                            || run.history.wires.stream().anyMatch(History.Wire::isLost))
                    && String.valueOf(close.getError()).contains("is in use by another connection");
        }

        private DelayLine line(boolean toServer) {
            return toServer ? requests : answers;
        }

        private End leftByClient() {
            return !isStruck && (!wire.hasAttached || run.scenario.mishaps().shortTimeouts())
                    ? End.ABANDONED
                    : unplanned();
        }

        private End unplanned() {
            return isStruck ? End.NODE_FAULT : End.UNPROVOKED;
        }

        private void pass(Frame frame) {
            if (!frame.toServer) {
                tap.fromServer(frame);
            }
            if (isCut || isFrozen) {
                return;
            }
            if (frame.toServer && frame.body != null) {
                beforeRequest.forEach(Runnable::run);
                beforeRequest.clear();
            }
            Cut cut = cuts.peek();
            if (cut != null && cut.at().matches(frame) && ++matches >= cut.number()) {
                matches = 0;
                apply(cuts.remove(), frame);
            }
            line(frame.toServer).pass(() -> forward(frame));
        }

        private void apply(Cut cut, Frame frame) {
            String detail = cut + ": " + frame;
            if (cut.kind().delays(true) || cut.kind().delays(false)) {
                run.history.log(wire.name, detail);
                Stream.of(true, false)
                        .filter(cut.kind()::delays)
                        .map(this::line)
                        .forEach(line -> {
                            line.hold();
                            later(cut.millis(), line::release);
                        });
                return;
            }
            end(End.CUT, detail);
            if (cut.kind() == Cut.Kind.AFTER) {
                line(frame.toServer).pass(() -> forward(frame));
            }
            switch (cut.kind()) {
                case SILENCE -> silence();
                case OUTAGE -> {
                    refusalsLeft = OUTAGE_ROUNDS * Cluster.SIZE;
                    outageEnd = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(cut.millis());
                    relays.forEach(relay -> relay.cut(End.CUT, "by an outage"));
                }
                default -> cut(End.CUT, "");
            }
        }

        void silence() {
            end(End.CUT, "by silence");
            isFrozen = true;
            closeQuietly(server::shutdownOutput);
        }

        private void forward(Frame frame) {
            if (isCut || isFrozen) {
                return;
            }
            if (LOGS_FRAMES) {
                run.history.log(wire.name, frame.toString());
            }
            if (frame.toServer) {
                tap.toServer(frame);
            }
            if (frame.body instanceof Close close && (!frame.toServer || close.getError() != null)) {
                End loss = frame.toServer ? leftByClient() : isClientIdHeld(close) ? End.CUT : unplanned();
                end(
                        close.getError() == null ? End.CLOSED : isRepair(close) ? End.UNPROVOKED : loss,
                        close.getError() == null ? "" : frame.toString());
            }
            try {
                if (run.plant.passes(name, frame)) {
                    (frame.toServer ? server : client).getOutputStream().write(frame.bytes);
                }
            } catch (IOException e) {
                // The reader of that socket notices it too.
            }
        }

        void end(End how, String detail) {
            if (wire.end == null) {
                wire.endedAt = System.nanoTime();
                wire.end = how;
                run.history.log(wire.name, how + " " + detail);
            }
        }

        /** Only shuts down the output, because a reset could discard frames that count as delivered. */
        void cut(End how, String detail) {
            end(how, detail);
            isCut = true;
            closeQuietly(client::shutdownOutput);
            closeQuietly(server::shutdownOutput);
        }
    }
}

package io.ngrid.amqp.checker;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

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
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.stream.Collectors;
import org.apache.qpid.proton.amqp.transport.Close;

/** Relays the connections of one process to all nodes, frame by frame, and cuts them. Thread-safe. */
final class Proxy implements AutoCloseable {
    private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();
    private static final boolean LOGS_FRAMES = Boolean.getBoolean("ngrid.checker.frames");

    /** A SASL header, and a frame that offers only an unknown mechanism. After that, Qpid JMS does not connect again. */
    private static final byte[] FINAL_REFUSAL =
            "AMQP\3\1\0\0\0\0\0\24\2\1\0\0\0\123\100\300\7\1\243\4NONE".getBytes(ISO_8859_1);

    private final String name;
    private final Run run;
    private final Queue<Cut> cuts;
    private final List<ServerSocket> listeners = new ArrayList<>();
    private final List<Relay> relays = new ArrayList<>();
    private int matches;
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
        return listeners.stream()
                .map(listener -> "amqp://127.0.0.1:" + listener.getLocalPort())
                .collect(Collectors.joining(","));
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
        } else if (run.cluster.isFrozen(node)) {
            run.history.log(name, "connects to the frozen node " + node);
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

    /** Applies a fault to the connections of its node. Those that it does not touch are left to the server. */
    synchronized void strike(int node, Cluster.Fault fault) {
        for (Relay relay : relays) {
            if (relay.node == node && relay.wire.end == null) {
                relay.isStruck = true;
                if (fault == Cluster.Fault.KILL) {
                    relay.cut(End.NODE_FAULT, "");
                } else if (fault == Cluster.Fault.FREEZE) {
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

    private static void closeQuietly(Closeable socket) {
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
        final Wire wire = new Wire(name + "/" + (relays.size() + 1));
        final Tap tap = new Tap(run.history, wire);
        boolean isCut;
        boolean isFrozen;
        boolean isStruck;

        Relay(Socket client, Socket server, int node) throws IOException {
            this.client = client;
            this.server = server;
            this.node = node;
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
                        boolean isAttempt = toServer && !wire.hasAttached && !isStruck;
                        cut(isAttempt ? End.ABANDONED : unplanned(), "by the " + (toServer ? "client" : "server"));
                    }
                }
            }
        }

        /** A server also repairs the buffers of stock Qpid JMS on a node that has had a fault. */
        private static boolean isRepair(Close close) {
            return String.valueOf(close.getError().getDescription()).startsWith("A transacted session");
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
            Cut cut = cuts.peek();
            if (cut == null || !cut.at().matches(frame) || ++matches < cut.number()) {
                forward(frame);
                return;
            }
            cuts.remove();
            matches = 0;
            end(End.CUT, cut.kind() + " " + frame);
            if (cut.kind() == Cut.Kind.AFTER) {
                forward(frame);
            }
            if (cut.kind() == Cut.Kind.SILENCE) {
                isFrozen = true;
                closeQuietly(server::shutdownOutput);
            } else {
                cut(End.CUT, "");
            }
        }

        private void forward(Frame frame) {
            if (LOGS_FRAMES) {
                run.history.log(wire.name, frame.toString());
            }
            if (frame.toServer) {
                tap.toServer(frame);
            }
            if (frame.body instanceof Close close && (!frame.toServer || close.getError() != null)) {
                end(
                        close.getError() == null ? End.CLOSED : isRepair(close) ? End.UNPROVOKED : unplanned(),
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

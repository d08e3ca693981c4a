package io.ngrid.contracts;

import io.ngrid.api.NGridNode;
import io.ngrid.node.client.remote.Dialer;
import io.ngrid.spi.gateway.GatewayHost;
import io.ngrid.spi.gateway.RelayConnection;
import io.ngrid.spi.gateway.RelaySocket;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Connects a client to the relay of a node in this process, with all permissions. The tests of ngrid-client cover the sockets and the login. */
record DirectDialer(Supplier<NGridNode> node) implements Dialer {
    @Override
    public List<String> addresses() {
        return List.of("this process");
    }

    @Override
    public Connection dial(String address, Events events) {
        Pipe pipe = new Pipe(events);
        RelayConnection relay = ((GatewayHost) node.get()).gateway().relay("contracts", (_, _) -> true, pipe);
        pipe.connect(relay);
        events.loggedIn();
        return new Connection() {
            @Override
            public void write(byte[] bytes) {
                pipe.add(bytes);
            }

            @Override
            public void close() {
                relay.close("the client has closed");
            }
        };
    }

    private static final class Pipe implements RelaySocket {
        private final Events events;
        private final Deque<byte[]> unread = new ArrayDeque<>();
        private @Nullable RelayConnection relay;
        private boolean isWanted;

        Pipe(Events events) {
            this.events = events;
        }

        synchronized void connect(RelayConnection connection) {
            relay = connection;
        }

        synchronized void add(byte[] bytes) {
            for (int from = 0; from < bytes.length; from += MAX_CHUNK) {
                unread.add(Arrays.copyOfRange(bytes, from, Math.min(bytes.length, from + MAX_CHUNK)));
            }
            pass();
        }

        @Override
        public synchronized void read() {
            isWanted = true;
            pass();
        }

        private void pass() {
            if (isWanted && relay != null && !unread.isEmpty()) {
                isWanted = false;
                relay.received(unread.remove());
            }
        }

        @Override
        public void write(byte[] bytes, Runnable written) {
            events.received(bytes);
            written.run();
        }

        @Override
        public void close(String reason) {
            events.closed(reason, false);
        }
    }
}

package io.ngrid.fuzz;

import io.ngrid.node.client.remote.ClientFrame;
import io.ngrid.node.client.remote.FrameAssembler;
import io.ngrid.node.client.remote.FrameCodec;
import io.ngrid.node.client.remote.Release;
import io.ngrid.node.command.Action;
import io.ngrid.node.command.Query;
import io.ngrid.node.rpc.ClientCodec;
import io.ngrid.node.rpc.Request;
import io.ngrid.spi.FeatureLevel;
import io.ngrid.spi.gateway.GatewayHost;
import io.ngrid.spi.gateway.RelayConnection;
import io.ngrid.spi.gateway.RelaySocket;
import io.ngrid.testkit.Timeouts;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Fuzzes a relay with the frames of a client that has logged in: meaningless requests in valid frames, mutated requests, and mutated frames. The
 * user may use everything except the objects of the well-behaved caller.
 */
final class RelayTarget implements Target {
    private static final String HONEST = "honest";

    private final NodePair pair;

    RelayTarget(NodePair pair) {
        this.pair = pair;
    }

    @Override
    public void attempt(SplittableRandom random) throws Exception {
        Socket socket = new Socket();
        RelayConnection relay = ((GatewayHost) pair.clientNode())
                .gateway()
                .relay("fuzz", (_, name) -> !name.startsWith(HONEST), socket);
        try {
            socket.send(
                    relay,
                    FrameCodec.encode(new ClientFrame.Hello(
                            Release.CURRENT,
                            FeatureLevel.LATEST,
                            new UUID(5, random.nextInt(1_000)),
                            System.nanoTime())));
            long link = socket.link.get(Timeouts.HANG.toNanos(), TimeUnit.NANOSECONDS);
            RecordGenerator values = new RecordGenerator(random, Request.Batch.class);
            UUID session = new UUID(random.nextLong(), random.nextLong());
            socket.send(relay, calls(link, ClientCodec.encode(new Request.Open(session, 0))));
            for (int sequence = 1, count = 1 + random.nextInt(20); sequence <= count; sequence++) {
                socket.send(relay, frame(random, values, link, session, sequence));
            }
            socket.send(relay, calls(link, ClientCodec.encode(new Request.Close(session))));
        } finally {
            relay.close("the attempt has ended");
        }
    }

    private static byte[] frame(
            SplittableRandom random, RecordGenerator values, long link, UUID session, int sequence) {
        Request.Write write =
                new Request.Write(session, sequence, 1, List.of(), random.nextBoolean(), 0, values.of(Action.class));
        return switch (random.nextInt(12)) {
            case 0 -> Mutator.mutate(calls(link, ClientCodec.encode(write)), random);
            case 1 -> calls(link, Mutator.mutate(ClientCodec.encode(write), random));
            case 2 -> calls(link, ClientCodec.encode(values.of(Request.class)));
            case 3 -> FrameCodec.encode(values.of(ClientFrame.Follow.class));
            case 4, 5 ->
                calls(link, ClientCodec.encode(new Request.Read(session, sequence, 0, 100, values.of(Query.class))));
            default -> calls(link, ClientCodec.encode(write));
        };
    }

    private static byte[] calls(long link, byte[] body) {
        return FrameCodec.encode(new ClientFrame.Calls(link, body));
    }

    /** Decodes all that the relay sends, which must be valid whatever it has received. */
    private static final class Socket implements RelaySocket {
        final CompletableFuture<Long> link = new CompletableFuture<>();
        private final Semaphore reads = new Semaphore(0);
        private final FrameAssembler frames = new FrameAssembler(Integer.MAX_VALUE);

        void send(RelayConnection relay, byte[] bytes) throws InterruptedException, TimeoutException {
            for (int from = 0; from < bytes.length; from += MAX_CHUNK) {
                if (!reads.tryAcquire(Timeouts.HANG.toNanos(), TimeUnit.NANOSECONDS)) {
                    throw new TimeoutException("the relay neither reads nor closes its client");
                }
                relay.received(Arrays.copyOfRange(bytes, from, Math.min(bytes.length, from + MAX_CHUNK)));
            }
        }

        @Override
        public void read() {
            reads.release();
        }

        @Override
        public void write(byte[] bytes, Runnable written) {
            frames.add(bytes);
            for (byte[] frame = frames.next(); frame != null; frame = frames.next()) {
                if (FrameCodec.decodeDown(frame) instanceof ClientFrame.Status status) {
                    link.complete(status.link());
                }
            }
            written.run();
        }

        @Override
        public void close(String reason) {
            link.complete(0L);
            reads.release(1 << 20);
        }
    }
}

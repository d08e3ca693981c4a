package io.ngrid.amqp.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.amqp.AmqpCluster;
import io.ngrid.api.ClientGateway.Counter;
import io.ngrid.api.Durability;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.apache.qpid.protonj2.buffer.ProtonBufferAllocator;
import org.apache.qpid.protonj2.codec.CodecFactory;
import org.apache.qpid.protonj2.codec.Decoder;
import org.apache.qpid.protonj2.types.messaging.Accepted;
import org.apache.qpid.protonj2.types.messaging.Rejected;
import org.apache.qpid.protonj2.types.transport.AmqpError;
import org.apache.qpid.protonj2.types.transport.Attach;
import org.apache.qpid.protonj2.types.transport.Close;
import org.apache.qpid.protonj2.types.transport.Detach;
import org.apache.qpid.protonj2.types.transport.Disposition;
import org.apache.qpid.protonj2.types.transport.End;
import org.apache.qpid.protonj2.types.transport.ErrorCondition;
import org.apache.qpid.protonj2.types.transport.Flow;
import org.apache.qpid.protonj2.types.transport.Open;
import org.apache.qpid.protonj2.types.transport.Role;
import org.apache.qpid.protonj2.types.transport.Transfer;
import org.jspecify.annotations.Nullable;

/**
 * Replays recorded conversations to a node and server in this process, each with one mutation. The server must end each
 * connection, explain each error, blame itself for none, and keep no memory.
 */
final class ListenerFuzzer {
    private static final int THREADS = 8;

    /** The SASL header, the login and the AMQP header precede the open frame. */
    private static final int OPEN = 3;

    /** A replay continues without an answer after this time. That makes a case less deep, and never fails it. */
    private static final int PATIENCE_MILLIS = 200;

    private static final int[] CODES = {0, 0x40, 0x43, 0x45, 0x70, 0x7f, 0x80, 0xa1, 0xb0, 0xc0, 0xd1, 0xf0, 0xff};
    private static final Map<String, Integer> OUTCOMES = new ConcurrentSkipListMap<>();

    private final Random random;
    private final Socket socket;
    private final RawClient client;
    private final List<Object> unmatched = new ArrayList<>();
    private boolean closed;

    private ListenerFuzzer(long seed, int port) throws IOException {
        random = new Random(new SplittableRandom(seed).nextLong());
        socket = new Socket(InetAddress.getLoopbackAddress(), port);
        client = new RawClient(socket);
    }

    public static void main(String[] arguments) {
        try {
            run(Path.of(arguments[0]), Long.parseLong(arguments[1]), Integer.parseInt(arguments[2]));
            System.exit(0);
        } catch (Throwable e) {
            e.printStackTrace();
            System.exit(1);
        }
    }

    private static void run(Path directory, long firstSeed, int cases) throws Exception {
        try (AmqpCluster cluster = AmqpCluster.start(
                directory,
                1,
                server -> server.settings(Map.of("buffer.max", "32M")),
                node -> node.durability(Durability.OS))) {
            List<List<byte[]>> conversations = Conversation.recordAll(cluster);
            ExecutorService pool = Executors.newFixedThreadPool(THREADS);
            List<Future<?>> runs = new ArrayList<>();
            for (int i = 0; i < THREADS; i++) {
                int lane = i;
                runs.add(pool.submit(() -> {
                    for (long seed = firstSeed + lane; seed < firstSeed + cases; seed += THREADS) {
                        try {
                            List<byte[]> frames = conversations.get(Math.floorMod(seed, conversations.size()));
                            new ListenerFuzzer(seed, cluster.port(1)).replay(rename(frames, lane, seed));
                        } catch (Exception | AssertionError e) {
                            throw new AssertionError("Seed " + seed + " has failed", e);
                        }
                    }
                }));
            }
            for (Future<?> run : runs) {
                run.get();
            }
            RunningServer server = (RunningServer) cluster.server(1);
            ScriptedServer.eventually(() -> server.context().connections().isEmpty());
            // A connection leaves the list before it answers a close, and releases its memory when its socket has
            // closed.
            ScriptedServer.eventually(() -> server.context().memory().used() == 0);
            assertThat(server.context().events().failures()).isZero();
            ServerTest.roundTrip(cluster.jms(1).createSession(), "afterwards");
            System.out.println("Outcomes: " + OUTCOMES + ", commits: " + server.count(Counter.COMMITS));
            assertThat(OUTCOMES).containsKeys("amqp:decode-error", "amqp:not-allowed", "accepted", "before login");
        }
    }

    private static List<byte[]> rename(List<byte[]> frames, int lane, long seed) throws IOException {
        List<byte[]> renamed = new ArrayList<>();
        for (byte[] frame : frames) {
            renamed.add(new String(frame, StandardCharsets.ISO_8859_1)
                    .replace(Conversation.NAME, Conversation.NAME.replace('0', (char) ('0' + lane)))
                    .getBytes(StandardCharsets.ISO_8859_1));
        }
        Open open = (Open) decode(frames.get(OPEN));
        renamed.set(OPEN, Frames.encode(FrameReader.AMQP, open.setContainerId("seed-" + seed)));
        return renamed;
    }

    private static Object decode(byte[] frame) {
        Decoder decoder = CodecFactory.getDecoder();
        return frame.length == 8
                ? "heartbeat"
                : decoder.readObject(
                        ProtonBufferAllocator.defaultAllocator().copy(frame, 8, frame.length - 8),
                        decoder.newDecoderState());
    }

    private void replay(List<byte[]> frames) throws IOException {
        try (client) {
            if (random.nextInt(10) == 0) {
                int victim = random.nextInt(OPEN);
                ByteArrayOutputStream all = new ByteArrayOutputStream();
                for (int i = 0; i <= OPEN; i++) {
                    all.writeBytes(i == victim ? mutate(frames.get(i), frames) : frames.get(i));
                }
                client.write(all.toByteArray());
                assertThat(client.finish()).startsWith(RawClient.SASL_HEADER);
                OUTCOMES.merge("before login", 1, Integer::sum);
            } else {
                client.login();
                converse(frames, OPEN + random.nextInt(frames.size() - OPEN - 1));
            }
        }
    }

    private void converse(List<byte[]> frames, int victim) throws IOException {
        boolean inStep = true;
        for (int i = OPEN; i < frames.size() && !closed; i++) {
            byte[] frame = i == victim ? mutate(frames.get(i), frames) : frames.get(i);
            Object original = decode(frames.get(i));
            if (inStep && original instanceof Disposition) {
                inStep = receive(Transfer.class) || i < victim;
            }
            client.write(frame);
            if (!isFramed(frame)) {
                // The server may be waiting for the rest of a frame, so it need not send a close.
                socket.shutdownOutput();
                try {
                    awaitClose();
                } catch (EOFException e) {
                    OUTCOMES.merge("incomplete", 1, Integer::sum);
                }
                return;
            }
            inStep = inStep && (awaitAnswer(original) || i < victim);
        }
        awaitClose();
    }

    private static boolean isFramed(byte[] frames) {
        ByteBuffer bytes = ByteBuffer.wrap(frames);
        int offset = 0;
        while (offset <= frames.length - 8 && bytes.getInt(offset) >= 8 && bytes.getInt(offset) <= frames.length) {
            offset += bytes.getInt(offset);
        }
        return offset == frames.length;
    }

    private boolean awaitAnswer(Object sent) throws IOException {
        if (sent instanceof Attach attach) {
            return receive(Attach.class) && (attach.getRole() == Role.RECEIVER || receive(Flow.class));
        }
        if (sent instanceof Transfer transfer && !transfer.getSettled()) {
            return receive(Disposition.class);
        }
        return !(sent instanceof Detach) || receive(Detach.class);
    }

    private boolean receive(Class<?> type) throws IOException {
        while (!closed && unmatched.stream().noneMatch(type::isInstance)) {
            if (!client.awaitInput(PATIENCE_MILLIS)) {
                return false;
            }
            read();
        }
        return unmatched.removeIf(type::isInstance);
    }

    private void awaitClose() throws IOException {
        while (!closed) {
            read();
        }
    }

    private void read() throws IOException {
        Object frame = client.read();
        if (frame instanceof Close close) {
            closed = true;
            check(close.getError());
        } else if (frame instanceof Detach detach) {
            check(detach.getError());
        } else if (frame instanceof End end) {
            check(end.getError());
        } else if (frame instanceof Disposition outcome && outcome.getState() instanceof Rejected rejected) {
            check(Objects.requireNonNull(rejected.getError()));
        } else if (frame instanceof Disposition outcome && outcome.getState() instanceof Accepted) {
            OUTCOMES.merge("accepted", 1, Integer::sum);
        }
        if (frame != null) {
            unmatched.add(frame);
        }
    }

    private static void check(@Nullable ErrorCondition error) {
        if (error != null) {
            assertThat(error.getCondition()).as(error.getDescription()).isNotEqualTo(AmqpError.INTERNAL_ERROR);
            assertThat(error.getDescription()).isNotBlank().doesNotEndWith(": null");
            OUTCOMES.merge(error.getCondition().toString(), 1, Integer::sum);
        }
    }

    private byte[] mutate(byte[] original, List<byte[]> others) {
        byte[] frame = original.clone();
        if (frame.length == 8) {
            frame[random.nextInt(8)] = (byte) random.nextInt();
            return frame;
        }
        int at = 8 + random.nextInt(frame.length - 8);
        switch (random.nextInt(12)) {
            case 0 -> frame[random.nextInt(8)] = (byte) random.nextInt();
            case 1 -> frame = splice(frame, at, new byte[0], frame.length);
            case 2 -> frame = splice(frame, at, new byte[random.nextInt(60_000)], at); // nested descriptors
            case 3 -> frame = splice(frame, at, HexFormat.of().parseHex("f0000000057fffffff40"), at);
            case 4 -> frame = others.get(OPEN + random.nextInt(others.size() - OPEN));
            case 5 ->
                frame = ByteBuffer.allocate(2 * frame.length)
                        .put(original)
                        .put(original)
                        .array();
            case 6 -> frame = RawClient.frame(frame[5]);
            case 7, 8 -> frame[at] = (byte) CODES[random.nextInt(CODES.length)];
            default -> frame[at] ^= (byte) (1 << random.nextInt(8));
        }
        return frame;
    }

    /** Replaces a part of a frame's body, and corrects the frame's size. */
    private static byte[] splice(byte[] frame, int from, byte[] inserted, int to) {
        byte[] spliced = RawClient.frame(
                frame[5], Arrays.copyOfRange(frame, 8, from), inserted, Arrays.copyOfRange(frame, to, frame.length));
        System.arraycopy(frame, 6, spliced, 6, 2);
        return spliced;
    }
}

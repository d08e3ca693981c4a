package io.ngrid.fuzz;

import io.netty.buffer.UnpooledByteBufAllocator;
import io.ngrid.node.client.ClientCodec;
import io.ngrid.node.client.Request;
import io.ngrid.node.command.Action;
import io.ngrid.spi.message.ClientRequest;
import io.ngrid.transport.wire.Frame;
import io.ngrid.transport.wire.Frames;
import io.ngrid.transport.wire.Ready;
import io.ngrid.transport.wire.Refused;
import java.util.List;
import java.util.SplittableRandom;
import java.util.UUID;

/**
 * A node that was let in and sends nonsense: requests that cannot be read, requests that make no sense, and in the end a broken frame.
 * It sends no broken messages of elections and replication with a right checksum: nodes trust each other in these.
 */
final class Members implements Target {
    private static final int MOST_BYTES = 1 << 20;

    private final Pair pair;
    private final Impostor impostor;

    Members(Pair pair, Impostor impostor) {
        this.pair = pair;
        this.impostor = impostor;
    }

    @Override
    public void attempt(SplittableRandom random) throws Exception {
        try (Conversation member = Conversation.with(pair)) {
            member.send(impostor.good(random.nextInt(20)));
            if (member.next() instanceof Refused refused) {
                throw new IllegalStateException("refused: " + refused);
            }
            member.send(new Ready(0));
            if (!(member.next() instanceof Ready)) {
                return; // the node has not noticed yet that the last connection is gone
            }
            Values values = new Values(random, Request.Batch.class);
            UUID session = new UUID(4, random.nextInt(4));
            member.send(frame(new Request.Open(session, 1)));
            for (int i = 1 + random.nextInt(20); i > 0; i--) {
                member.send(request(random, values, session, i));
            }
            byte[] broken = frame(values.of(Request.class));
            broken[random.nextInt(broken.length)] ^= 1; // found by the length, the type or the checksum
            member.send(broken);
            member.endOutput();
            Frame answer = member.next();
            while (answer != null) {
                answer = member.next();
            }
        }
    }

    private static byte[] request(SplittableRandom random, Values values, UUID session, int sequence) {
        return switch (random.nextInt(3)) {
            case 0 -> frame(values.of(Request.class));
            case 1 ->
                frame(new Request.Write(
                        session, sequence, 1, List.of(), random.nextBoolean(), 0, values.of(Action.class)));
            default -> frame(Spoiled.of(ClientCodec.encode(values.of(Request.class)), random));
        };
    }

    private static byte[] frame(Request request) {
        return frame(ClientCodec.encode(request));
    }

    private static byte[] frame(byte[] request) {
        return Parsers.bytes(Frames.encode(UnpooledByteBufAllocator.DEFAULT, new ClientRequest(request), MOST_BYTES));
    }
}

package io.ngrid.fuzz;

import com.sun.management.ThreadMXBean;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.buffer.UnpooledByteBufAllocator;
import io.netty.channel.embedded.EmbeddedChannel;
import io.ngrid.node.client.ClientCodec;
import io.ngrid.node.client.Request;
import io.ngrid.node.client.Response;
import io.ngrid.node.command.Command;
import io.ngrid.node.command.CommandCodec;
import io.ngrid.spi.message.Message;
import io.ngrid.transport.wire.Frame;
import io.ngrid.transport.wire.FrameDecoder;
import io.ngrid.transport.wire.FrameException;
import io.ngrid.transport.wire.Frames;
import java.lang.management.ManagementFactory;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.zip.CRC32C;

/** What reads the bytes of other nodes, without a network: frames with a right checksum, requests, responses, commands. */
final class Parsers implements Target {
    private static final int INPUTS = 200;
    private static final int MOST_BYTES = 1 << 20;
    private static final int CHECKSUM = 8;
    /** For each byte of the input, and for a parser that is used for the first time. */
    private static final int COST = 200;

    private static final int FIRST_COST = 4 << 20;

    private final ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();

    @Override
    public void attempt(SplittableRandom random) {
        for (int i = 0; i < INPUTS; i++) {
            Values values = new Values(random, Command.Batch.class, Request.Batch.class, Response.Results.class);
            switch (random.nextInt(5)) {
                case 0 -> read(spoiledFrame(bytes(frame(values.of(Message.class))), random), Parsers::decode);
                case 1 -> read(spoiledFrame(bytes(frame(values.of(Frame.class))), random), Parsers::decode);
                case 2 ->
                    read(
                            spoiledBody(() -> ClientCodec.encode(values.of(Request.class)), random),
                            ClientCodec::decodeRequests);
                case 3 ->
                    read(
                            spoiledBody(() -> ClientCodec.encode(values.of(Response.class)), random),
                            ClientCodec::decodeResponses);
                default ->
                    read(Spoiled.of(CommandCodec.encode(values.of(Command.class)), random), CommandCodec::decode);
            }
        }
    }

    private static byte[] spoiledBody(Supplier<byte[]> one, SplittableRandom random) {
        return Spoiled.of(random.nextInt(4) == 0 ? ClientCodec.join(List.of(one.get(), one.get())) : one.get(), random);
    }

    /** Gives bytes to a parser, which may refuse them, and may take no more memory than they are worth. */
    private void read(byte[] input, Consumer<byte[]> parser) {
        long before = threads.getCurrentThreadAllocatedBytes();
        try {
            parser.accept(input);
        } catch (FrameException e) {
            // refused, as documented
        } catch (IllegalArgumentException e) {
            if (e.getClass() != IllegalArgumentException.class) {
                throw e;
            }
        }
        long cost = threads.getCurrentThreadAllocatedBytes() - before;
        if (cost > FIRST_COST + (long) COST * input.length) {
            throw new IllegalStateException(input.length + " bytes made a parser allocate " + cost);
        }
    }

    private static ByteBuf frame(Message message) {
        return Frames.encode(UnpooledByteBufAllocator.DEFAULT, message, MOST_BYTES);
    }

    private static ByteBuf frame(Frame frame) {
        return frame instanceof Frame.Payload payload
                ? frame(payload.message())
                : Frames.encode(UnpooledByteBufAllocator.DEFAULT, frame);
    }

    static byte[] bytes(ByteBuf buffer) {
        try {
            return ByteBufUtil.getBytes(buffer);
        } finally {
            buffer.release();
        }
    }

    /** A frame whose body is bad, and whose length and checksum are right. */
    static byte[] spoiledFrame(byte[] good, SplittableRandom random) {
        byte[] body = Spoiled.of(java.util.Arrays.copyOfRange(good, Frames.HEADER_BYTES, good.length), random);
        CRC32C checksum = new CRC32C();
        checksum.update(body);
        return bytes(Unpooled.buffer()
                .writeInt(body.length)
                .writeBytes(good, Integer.BYTES, CHECKSUM - Integer.BYTES)
                .writeInt((int) checksum.getValue())
                .writeBytes(body));
    }

    private static void decode(byte[] bytes) {
        FrameDecoder decoder = new FrameDecoder();
        decoder.allowMessages(MOST_BYTES);
        EmbeddedChannel channel = new EmbeddedChannel(decoder);
        try {
            channel.writeInbound(Unpooled.wrappedBuffer(bytes));
        } finally {
            channel.finishAndReleaseAll();
        }
    }
}

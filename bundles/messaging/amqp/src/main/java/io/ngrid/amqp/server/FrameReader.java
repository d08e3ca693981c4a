package io.ngrid.amqp.server;

import io.ngrid.amqp.link.Refusal;
import io.ngrid.spi.login.ClientHandshake;
import java.io.IOException;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.Future;
import org.apache.qpid.protonj2.types.transport.ConnectionError;
import org.jspecify.annotations.Nullable;
import shaded.io.ngrid.amqp.netty.buffer.ByteBuf;
import shaded.io.ngrid.amqp.netty.buffer.Unpooled;
import shaded.io.ngrid.amqp.netty.channel.Channel;
import shaded.io.ngrid.amqp.netty.channel.ChannelHandlerContext;
import shaded.io.ngrid.amqp.netty.channel.ChannelInboundHandlerAdapter;
import shaded.io.ngrid.amqp.netty.handler.codec.ByteToMessageDecoder;

/** Splits a channel's input into protocol headers and checked frames. Used only on the channel's loop. */
final class FrameReader extends ChannelInboundHandlerAdapter {
    static final int HEADER_BYTES = 8;
    static final int AMQP = 0;
    static final int SASL = 1;

    private static final Duration LINGER = Duration.ofSeconds(2);

    /** The phase of the protocol that gets the input. */
    interface Stage {
        void header(byte[] header);

        /** Gets a frame that is not empty and safe to decode, and the offset of its performative. */
        void frame(byte[] frame, int offset);

        /** The input is invalid, or handling it has thrown. No more follows. */
        void failed(Throwable cause);

        void disconnected();
    }

    private final Channel channel;
    private @Nullable Stage stage;
    private int frameType;
    private int maxFrameSize;
    private boolean headerExpected;
    private ByteBuf input = Unpooled.EMPTY_BUFFER;
    private boolean paused;
    private boolean discarding;
    private long lastRead = System.nanoTime();

    FrameReader(Channel channel) {
        this.channel = channel;
    }

    /** Passes the next protocol header and the frames behind it to a stage. */
    void begin(Stage next, int type, int maxSize) {
        stage = next;
        frameType = type;
        maxFrameSize = maxSize;
        headerExpected = true;
    }

    /** Changes the frames that may follow the header, which the stage has just received. */
    void expect(int type, int maxSize) {
        frameType = type;
        maxFrameSize = maxSize;
    }

    /** Returns the unhandled input of a paused reader, which the caller must release. */
    ByteBuf takeInput() {
        ByteBuf rest = input;
        input = Unpooled.EMPTY_BUFFER;
        return rest;
    }

    /** Stops after the current frame, and leaves further input in the socket. */
    void pause() {
        if (!discarding) {
            paused = true;
            channel.config().setAutoRead(false);
        }
    }

    /** Must not be called while a frame is being handled. */
    void resume() {
        paused = false;
        lastRead = System.nanoTime();
        channel.config().setAutoRead(true);
        drain();
    }

    /** Drops all further input. */
    void discard() {
        discarding = true;
        input.release();
        input = Unpooled.EMPTY_BUFFER;
        channel.config().setAutoRead(true);
    }

    /** Gives the client time to read and close first: closing a socket with unread input destroys unsent output. */
    void closeSoon() {
        discard();
        Future<?> timer = EventLoops.schedule(channel.eventLoop(), LINGER, this::closeNow);
        var _ = channel.closeFuture().addListener(closed -> timer.cancel(false));
    }

    void closeNow() {
        discard();
        var _ = channel.close();
    }

    /** The time for which the client has been silent although the server was reading. */
    long silentNanos() {
        return paused ? 0 : System.nanoTime() - lastRead;
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        ByteBuf bytes = (ByteBuf) message;
        lastRead = System.nanoTime();
        if (discarding) {
            bytes.release();
            return;
        }
        ByteBuf before = input;
        input = Unpooled.EMPTY_BUFFER;
        input = ByteToMessageDecoder.MERGE_CUMULATOR.cumulate(context.alloc(), before, bytes);
        drain();
    }

    private void drain() {
        try {
            while (!paused && input.readableBytes() >= HEADER_BYTES && next()) {
                // Each round has handled one header or frame.
            }
        } catch (Throwable e) {
            discard();
            stage().failed(e);
        }
        if (input.isReadable()) {
            input.discardSomeReadBytes();
        } else {
            input.release();
            input = Unpooled.EMPTY_BUFFER;
        }
    }

    private boolean next() {
        if (headerExpected) {
            headerExpected = false;
            stage().header(take(HEADER_BYTES));
            return true;
        }
        long size = input.getUnsignedInt(input.readerIndex());
        int offset = 4 * input.getUnsignedByte(input.readerIndex() + 4);
        int type = input.getUnsignedByte(input.readerIndex() + 5);
        if (size > maxFrameSize) {
            throw framing("A frame has " + size + " bytes, and the limit is " + maxFrameSize);
        }
        if (offset < HEADER_BYTES || offset > size || type != frameType) {
            throw framing("A frame has an invalid header: size " + size + ", data offset " + offset + ", type " + type);
        }
        if (input.readableBytes() < size) {
            return false;
        }
        byte[] frame = take((int) size);
        if (offset < size) {
            if (type != ClientHandshake.FRAME_TYPE) { // its body is text
                ValueGuard.check(frame, offset);
            }
            stage().frame(frame, offset);
        }
        return true;
    }

    private byte[] take(int count) {
        byte[] bytes = new byte[count];
        input.readBytes(bytes);
        return bytes;
    }

    private static Refusal framing(String message) {
        return new Refusal(ConnectionError.FRAMING_ERROR, message);
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        discard();
        stage().disconnected();
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        // A reset by the client is an ordinary disconnect.
        if (!discarding && !(cause instanceof IOException)) {
            discard();
            stage().failed(cause);
        }
        closeNow();
    }

    private Stage stage() {
        return Objects.requireNonNull(stage);
    }
}

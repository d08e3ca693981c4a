package io.ngrid.amqp.server;

import io.ngrid.spi.gateway.RelaySocket;
import java.util.ArrayDeque;
import java.util.Queue;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import shaded.io.ngrid.amqp.netty.buffer.ByteBuf;
import shaded.io.ngrid.amqp.netty.buffer.Unpooled;
import shaded.io.ngrid.amqp.netty.channel.Channel;
import shaded.io.ngrid.amqp.netty.channel.ChannelHandlerContext;
import shaded.io.ngrid.amqp.netty.channel.ChannelInboundHandlerAdapter;
import shaded.io.ngrid.amqp.netty.channel.socket.DuplexChannel;
import shaded.io.ngrid.amqp.netty.handler.codec.ByteToMessageDecoder;

/**
 * Carries the bytes between a channel and a relay. It reads the socket only when the relay waits and nothing is buffered, so it holds the input of
 * one read at most. The methods of {@link RelaySocket} pass their work to the channel's loop, on which all others run.
 */
final class RelayChannel extends ChannelInboundHandlerAdapter implements RelaySocket {
    private static final Logger LOG = LoggerFactory.getLogger(RelayChannel.class);

    /** Netty copies or encrypts a whole write immediately, which would double the memory of a large response. */
    private static final int MAX_SLICE = 128 << 10;

    /** Gets the events, on the channel's loop. */
    interface Owner {
        void received(byte[] chunk);

        /** Must call {@link #closeSoon}, unless it has done so. */
        void closedByRelay(String reason);
    }

    private record Write(ByteBuf rest, Runnable written) {}

    private final Channel channel;
    private final FrameReader reader;
    private final Owner owner;

    /** The first one is in progress. */
    private final Queue<Write> writes = new ArrayDeque<>();

    private ByteBuf input = Unpooled.EMPTY_BUFFER;
    private boolean wanted;
    private boolean discarding;
    private boolean outputComplete;

    RelayChannel(Channel channel, FrameReader reader, Owner owner) {
        this.channel = channel;
        this.reader = reader;
        this.owner = owner;
    }

    /** Takes the input over from the paused reader, which remains only to close the socket. */
    void install() {
        input = reader.takeInput();
        channel.pipeline().addBefore(channel.pipeline().context(reader).name(), null, this);
    }

    @Override
    public void read() {
        EventLoops.execute(channel.eventLoop(), () -> {
            wanted = true;
            if (input.isReadable()) {
                deliver();
            } else {
                channel.read();
            }
        });
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        ByteBuf bytes = (ByteBuf) message;
        if (discarding) {
            bytes.release();
        } else {
            ByteBuf before = input;
            input = Unpooled.EMPTY_BUFFER;
            input = ByteToMessageDecoder.MERGE_CUMULATOR.cumulate(context.alloc(), before, bytes);
        }
    }

    /** Follows all TLS records of one read, which then share a chunk. */
    @Override
    public void channelReadComplete(ChannelHandlerContext context) {
        if (wanted && input.isReadable()) {
            deliver();
        } else if (wanted) {
            channel.read();
        }
    }

    private void deliver() {
        byte[] chunk = new byte[Math.min(MAX_CHUNK, input.readableBytes())];
        input.readBytes(chunk);
        if (!input.isReadable()) {
            releaseInput();
        }
        wanted = false;
        owner.received(chunk);
    }

    private void releaseInput() {
        input.release();
        input = Unpooled.EMPTY_BUFFER;
    }

    @Override
    public void write(byte[] bytes, Runnable written) {
        EventLoops.execute(channel.eventLoop(), () -> {
            writes.add(new Write(Unpooled.wrappedBuffer(bytes), written));
            if (writes.size() == 1) {
                writeSlice();
            }
        });
    }

    private void writeSlice() {
        ByteBuf rest = writes.element().rest();
        ByteBuf slice = rest.readRetainedSlice(Math.min(MAX_SLICE, rest.readableBytes()));
        var _ = channel.writeAndFlush(slice).addListener(result -> {
            if (!result.isSuccess()) {
                writes.clear();
                reader.closeNow();
                return;
            }
            if (!rest.isReadable()) {
                writes.remove().written().run();
            }
            if (!writes.isEmpty()) {
                writeSlice();
            } else if (outputComplete) {
                endOutput();
            }
        });
    }

    @Override
    public void close(String reason) {
        EventLoops.execute(channel.eventLoop(), () -> {
            owner.closedByRelay(reason);
            outputComplete = true;
            if (writes.isEmpty()) {
                endOutput();
            }
        });
    }

    /** Lets the client see the end immediately, even if the relay has sent it no reason. */
    private void endOutput() {
        var _ = ((DuplexChannel) channel).shutdownOutput();
    }

    /** Drops all further input, and closes the socket after a short time for the remaining output. */
    void closeSoon() {
        discarding = true;
        releaseInput();
        if (channel.isOpen()) {
            reader.closeSoon();
        }
    }

    /** A reset or a damaged TLS record is an ordinary disconnect. */
    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        LOG.debug("Cannot read from {}", channel.remoteAddress(), cause);
        reader.closeNow();
    }
}

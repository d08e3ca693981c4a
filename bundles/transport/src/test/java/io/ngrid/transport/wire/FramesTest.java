package io.ngrid.transport.wire;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.management.ThreadMXBean;
import io.ngrid.spi.EntryKind;
import io.ngrid.spi.LogEntry;
import io.ngrid.spi.LogPosition;
import io.ngrid.spi.message.ClientRequest;
import io.ngrid.spi.message.ElectionRequest;
import io.ngrid.spi.message.Heartbeat;
import io.ngrid.spi.message.LogEntries;
import io.ngrid.spi.message.Message;
import io.ngrid.spi.message.ReplicationRequest;
import io.ngrid.spi.transport.TransportOptions;
import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.Size;
import org.junit.jupiter.api.Test;
import shaded.io.ngrid.transport.netty.buffer.ByteBuf;
import shaded.io.ngrid.transport.netty.buffer.ByteBufUtil;
import shaded.io.ngrid.transport.netty.buffer.Unpooled;
import shaded.io.ngrid.transport.netty.buffer.UnpooledByteBufAllocator;
import shaded.io.ngrid.transport.netty.channel.embedded.EmbeddedChannel;

class FramesTest {
    private static final int MAX = 1 << 20;

    private static byte[] encode(Message message) {
        return bytes(Frames.encode(UnpooledByteBufAllocator.DEFAULT, message, MAX));
    }

    private static byte[] encode(Frame frame) {
        return frame instanceof Frame.Payload payload
                ? encode(payload.message())
                : bytes(Frames.encode(UnpooledByteBufAllocator.DEFAULT, frame));
    }

    private static byte[] bytes(ByteBuf buffer) {
        try {
            return ByteBufUtil.getBytes(buffer);
        } finally {
            buffer.release();
        }
    }

    private static List<Frame> allFrames(long seed) {
        Messages messages = new Messages(seed);
        List<Frame> frames = new ArrayList<>(messages.oneOfEachControl());
        messages.oneOfEach().forEach(message -> frames.add(new Frame.Payload(message)));
        return frames;
    }

    private static List<Frame> decode(byte[]... chunks) {
        FrameDecoder decoder = new FrameDecoder();
        decoder.allowMessages(MAX);
        EmbeddedChannel channel = new EmbeddedChannel(decoder);
        try {
            for (byte[] chunk : chunks) {
                channel.writeInbound(Unpooled.wrappedBuffer(chunk));
            }
            List<Frame> frames = new ArrayList<>();
            for (Frame.Received next = channel.readInbound(); next != null; next = channel.readInbound()) {
                frames.add(next.frame());
            }
            return frames;
        } finally {
            channel.close();
        }
    }

    private static void assertSame(Frame read, Frame written) {
        assertThat(read)
                .usingRecursiveComparison()
                .withEqualsForType(Arrays::equals, byte[].class)
                .isEqualTo(written);
    }

    private static byte[] frame(int type, byte[] body) {
        ByteBuf frame = Unpooled.buffer(Frames.HEADER_BYTES + body.length);
        frame.writeInt(body.length)
                .writeByte(type)
                .writeByte(0)
                .writeShort(0)
                .writeInt(0)
                .writeBytes(body);
        frame.setInt(8, Frames.crc(frame, Frames.HEADER_BYTES, body.length));
        return bytes(frame);
    }

    private static byte[] body(byte[] frame) {
        return Arrays.copyOfRange(frame, Frames.HEADER_BYTES, frame.length);
    }

    @Property(tries = 100)
    void everyFrameRoundTrips(@ForAll long seed) {
        for (Frame frame : allFrames(seed)) {
            List<Frame> read = decode(encode(frame));
            assertThat(read).hasSize(1);
            assertSame(read.get(0), frame);
            assertThat(encode(read.get(0))).isEqualTo(encode(frame));
        }
    }

    @Test
    void everyMessageHasALayout() {
        List<Class<?>> known = new ArrayList<>();
        new Messages(1).oneOfEach().forEach(message -> known.add(message.getClass()));
        assertThat(known)
                .containsExactlyInAnyOrderElementsOf(Stream.of(Message.class.getPermittedSubclasses())
                        .flatMap(type -> type.isSealed() ? Stream.of(type.getPermittedSubclasses()) : Stream.of(type))
                        .toList());
    }

    @Property(tries = 100)
    void decodesStreamSplitAnywhere(@ForAll long seed, @ForAll int at) {
        byte[] two = encode(new Messages(seed).oneOfEach().get(0));
        byte[] both = Arrays.copyOf(two, two.length * 2);
        System.arraycopy(two, 0, both, two.length, two.length);
        int cut = Math.floorMod(at, both.length);
        assertThat(decode(Arrays.copyOf(both, cut), Arrays.copyOfRange(both, cut, both.length)))
                .hasSize(2);
    }

    @Property(tries = 50)
    void rejectsTruncatedBody(@ForAll long seed, @ForAll int at) {
        for (Frame frame : allFrames(seed)) {
            byte[] whole = encode(frame);
            byte[] body = body(whole);
            byte[] shorter = Arrays.copyOf(body, Math.floorMod(at, body.length));
            assertThatThrownBy(() -> decode(frame(whole[4], shorter))).isInstanceOf(FrameException.class);
        }
    }

    @Property(tries = 50)
    void skipsUnknownTrailingFields(@ForAll long seed, @ForAll @Size(max = 40) byte[] more) {
        for (Frame frame : allFrames(seed)) {
            byte[] whole = encode(frame);
            byte[] body = inLatestVersion(frame, body(whole));
            byte[] longer = Arrays.copyOf(body, body.length + more.length);
            System.arraycopy(more, 0, longer, body.length, more.length);
            longer[frame instanceof Handshake ? 8 : 0]++;
            assertSame(decode(frame(whole[4], longer)).get(0), frame);
        }
    }

    /** A heartbeat is written in the lowest version that holds it. Versions 3 and 4 each add one byte to say that their field is absent. */
    private static byte[] inLatestVersion(Frame frame, byte[] body) {
        if (!(frame instanceof Frame.Payload payload && payload.message() instanceof Heartbeat)) {
            return body;
        }
        byte[] latest = Arrays.copyOf(body, body.length + 4 - body[0]);
        latest[0] = 4;
        return latest;
    }

    @Property(tries = 300)
    void detectsAnyFlippedBit(@ForAll long seed, @ForAll int at) {
        List<Frame> frames = allFrames(seed);
        byte[] whole = encode(frames.get(Math.floorMod(seed, frames.size())));
        int bit = Math.floorMod(at, (whole.length - 8) * 8); // in the CRC or the body
        whole[8 + bit / 8] ^= (byte) (1 << bit % 8);
        assertThatThrownBy(() -> decode(whole))
                .isInstanceOf(FrameException.class)
                .hasMessageContaining("CRC");
    }

    @Property(tries = 1_000)
    void randomInputDecodesOrFailsWithBoundedAllocation(@ForAll @Size(max = 300) byte[] body) {
        ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        for (FrameType type : FrameType.values()) {
            byte[] bytes = body.clone();
            if (bytes.length > 0 && bytes[0] == 0) {
                bytes[0] = 1; // version 0 would be rejected immediately
            }
            decodeOrRefuse(type, bytes); // the first time may load classes, which allocates too
            long before = threads.getThreadAllocatedBytes(Thread.currentThread().threadId());
            decodeOrRefuse(type, bytes);
            long allocated =
                    threads.getThreadAllocatedBytes(Thread.currentThread().threadId()) - before;
            assertThat(allocated).as("%s", type).isLessThan(256 << 10);
        }
    }

    private static void decodeOrRefuse(FrameType type, byte[] bytes) {
        try {
            Frames.decode(type, Unpooled.wrappedBuffer(bytes));
        } catch (FrameException expected) {
            assertThat(expected).hasMessageContaining("");
        }
    }

    /** Simulates a buggy peer, whose checksums are valid. */
    @Property(tries = 300)
    void corruptBodyDecodesOrThrowsFrameException(@ForAll long seed, @ForAll int at, @ForAll byte garbage) {
        for (Frame frame : allFrames(seed)) {
            byte[] whole = encode(frame);
            byte[] body = body(whole);
            int first = Math.floorMod(at, body.length);
            Arrays.fill(body, first, Math.min(body.length, first + 1 + Math.floorMod(seed, 9)), garbage);
            try {
                assertThat(decode(frame(whole[4], body))).hasSize(1);
            } catch (FrameException e) {
                assertThat(e.getMessage()).isNotBlank();
            }
        }
    }

    @Test
    void rejectsOversizedCountBeforeAllocating() {
        byte[] hugeList = {1, 1, 0, 0, 0, (byte) 0xff, (byte) 0xff, (byte) 0xff, (byte) 0xff, 7};
        byte[] hugeBytes = {1, (byte) 0xff, (byte) 0xff, (byte) 0xff, (byte) 0xff, 7};
        byte[] negative = {1, -1, -1, -1, -1, -1, -1, -1, -1, -1, 1};
        assertThatThrownBy(() -> decode(frame(FrameType.REPLICATION_REQUEST.code(), hugeList)))
                .isInstanceOf(FrameException.class)
                .hasMessageContaining("a count is 2147483647, but at most 0");
        assertThatThrownBy(() -> decode(frame(FrameType.CLIENT_REQUEST.code(), hugeBytes)))
                .isInstanceOf(FrameException.class)
                .hasMessageContaining("a count is");
        assertThatThrownBy(() -> decode(frame(FrameType.CLIENT_REQUEST.code(), negative)))
                .isInstanceOf(FrameException.class)
                .hasMessageContaining("a count is 18446744073709551615");
    }

    /** Accepting any of these would let a single message take a node out of service. */
    @Test
    void rejectsInvalidNumbersAndEntries() {
        LogPosition previous = new LogPosition(3, 7);
        LogEntry next = new LogEntry(8, 3, 0, EntryKind.NO_OP, new byte[0]);
        LogEntry afterGap = new LogEntry(9, 3, 0, EntryKind.NO_OP, new byte[0]);
        assertThat(decode(encode(new ReplicationRequest(3, previous, 0, List.of(next)))))
                .hasSize(1);
        for (Message message : List.of(
                new ElectionRequest(false, Long.MAX_VALUE, previous, 1, false),
                new ElectionRequest(false, -1, previous, 1, false),
                new ElectionRequest(false, 1, new LogPosition(1, -1), 1, false),
                new ReplicationRequest(3, previous, 0, List.of(afterGap)),
                new ReplicationRequest(2, previous, 0, List.of(next)),
                new LogEntries(1, 3, previous, previous, List.of(next, next)))) {
            assertThatThrownBy(() -> decode(encode(message))).as("%s", message).isInstanceOf(FrameException.class);
        }
    }

    @Test
    void rejectsOversizedFrameFromHeader() {
        byte[] header = {0, 0x10, 0, 1, (byte) FrameType.CLIENT_REQUEST.code(), 0, 0, 0, 0, 0, 0, 0};
        assertThatThrownBy(() -> decode(header))
                .isInstanceOf(FrameException.class)
                .hasMessageContaining("1048577");
        byte[] endless = {-1, -1, -1, -1, (byte) FrameType.HANDSHAKE.code(), 0, 0, 0, 0, 0, 0, 0};
        assertThatThrownBy(() -> decode(endless))
                .isInstanceOf(FrameException.class)
                .hasMessageContaining("4294967295");
    }

    @Test
    void acceptsFrameOfExactlyMaximumLength() {
        int max = TransportOptions.DEFAULT_MAX_FRAME_BYTES;
        ClientRequest longest = new ClientRequest(new byte[max - 5]); // 5 bytes for version and length
        byte[] frame = bytes(Frames.encode(UnpooledByteBufAllocator.DEFAULT, longest, max));
        FrameDecoder decoder = new FrameDecoder();
        decoder.allowMessages(max);
        EmbeddedChannel channel = new EmbeddedChannel(decoder);
        channel.writeInbound(Unpooled.wrappedBuffer(frame));
        assertThat(channel.<Frame.Received>readInbound().bytes()).isEqualTo(Frames.HEADER_BYTES + (16 << 20));

        ClientRequest longer = new ClientRequest(new byte[max - 4]);
        assertThatThrownBy(() -> Frames.encode(UnpooledByteBufAllocator.DEFAULT, longer, max))
                .isInstanceOf(IllegalArgumentException.class);
        byte[] header = Arrays.copyOf(frame, Frames.HEADER_BYTES);
        header[3]++;
        assertThatThrownBy(() -> channel.writeInbound(Unpooled.wrappedBuffer(header)))
                .isInstanceOf(FrameException.class)
                .hasMessageContaining("16777217 bytes, allowed 16777216");
    }

    @Test
    void refusesToEncodeOversizedMessage() {
        ClientRequest message = new ClientRequest(new byte[100]);
        assertThatThrownBy(() -> Frames.encode(UnpooledByteBufAllocator.DEFAULT, message, 99))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("CLIENT_REQUEST has 102 bytes, which exceeds the frame limit of 99");
    }

    @Test
    void rejectsUnknownTypesFlagsAndGroups() {
        byte[] good = encode(new Frame.Payload(new ClientRequest(new byte[3])));
        for (int offset : new int[] {4, 5, 6, 7}) {
            byte[] bad = good.clone();
            bad[offset] ^= (byte) 0x80;
            assertThatThrownBy(() -> decode(bad)).as("byte %d", offset).isInstanceOf(FrameException.class);
        }
    }

    @Test
    void rejectsMessagesBeforeHandshake() {
        EmbeddedChannel channel = new EmbeddedChannel(new FrameDecoder());
        byte[] message = encode(new Frame.Payload(new ClientRequest(new byte[3])));
        assertThatThrownBy(() -> channel.writeInbound(Unpooled.wrappedBuffer(message)))
                .isInstanceOf(FrameException.class);
        assertThat(channel.<Object>readInbound()).isNull();
    }

    @Test
    void discardsInputAfterMalformedFrame() {
        EmbeddedChannel channel = new EmbeddedChannel(new FrameDecoder());
        byte[] good = encode(new Ready(1));
        byte[] bad = good.clone();
        bad[8] ^= 1;
        assertThatThrownBy(() -> channel.writeInbound(Unpooled.wrappedBuffer(bad)))
                .isInstanceOf(FrameException.class);
        channel.writeInbound(Unpooled.wrappedBuffer(good));
        assertThat(channel.<Object>readInbound()).isNull();
    }
}

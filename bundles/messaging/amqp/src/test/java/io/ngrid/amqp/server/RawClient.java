package io.ngrid.amqp.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.amqp.AmqpCluster;
import io.ngrid.testkit.Timeouts;
import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Objects;
import org.apache.qpid.protonj2.buffer.ProtonBufferAllocator;
import org.apache.qpid.protonj2.codec.CodecFactory;
import org.apache.qpid.protonj2.codec.Decoder;
import org.apache.qpid.protonj2.types.Binary;
import org.apache.qpid.protonj2.types.Symbol;
import org.apache.qpid.protonj2.types.messaging.Source;
import org.apache.qpid.protonj2.types.messaging.Target;
import org.apache.qpid.protonj2.types.security.SaslCode;
import org.apache.qpid.protonj2.types.security.SaslInit;
import org.apache.qpid.protonj2.types.security.SaslMechanisms;
import org.apache.qpid.protonj2.types.security.SaslOutcome;
import org.apache.qpid.protonj2.types.transport.Attach;
import org.apache.qpid.protonj2.types.transport.Begin;
import org.apache.qpid.protonj2.types.transport.Close;
import org.apache.qpid.protonj2.types.transport.Detach;
import org.apache.qpid.protonj2.types.transport.ErrorCondition;
import org.apache.qpid.protonj2.types.transport.Flow;
import org.apache.qpid.protonj2.types.transport.Open;
import org.apache.qpid.protonj2.types.transport.Role;
import org.apache.qpid.protonj2.types.transport.Transfer;
import org.jspecify.annotations.Nullable;

/** A client that writes and reads single frames, so that tests control what a library would hide or prevent. */
final class RawClient implements AutoCloseable {
    static final byte[] SASL_HEADER = {'A', 'M', 'Q', 'P', 3, 1, 0, 0};

    private final Socket socket;
    private final DataInputStream input;
    private int nextDelivery;

    RawClient(int port) throws IOException {
        this(new Socket(InetAddress.getLoopbackAddress(), port));
    }

    RawClient(Socket socket) throws IOException {
        this.socket = socket;
        socket.setSoTimeout((int) Timeouts.HANG.toMillis());
        socket.setTcpNoDelay(true);
        input = new DataInputStream(new BufferedInputStream(socket.getInputStream()));
    }

    static SaslInit plain(String user, String password) {
        return new SaslInit()
                .setMechanism(Symbol.valueOf("PLAIN"))
                .setInitialResponse(new Binary(("\0" + user + "\0" + password).getBytes(StandardCharsets.UTF_8)));
    }

    static Open openFrame() {
        return new Open().setContainerId("raw");
    }

    static Begin beginFrame() {
        return new Begin().setNextOutgoingId(0).setIncomingWindow(1_000_000).setOutgoingWindow(1_000_000);
    }

    /** The link is named like its address. */
    static Attach attachFrame(int handle, String address, Role role) {
        return new Attach()
                .setName(address)
                .setHandle(handle)
                .setRole(role)
                .setInitialDeliveryCount(0)
                .setSource(new Source().setAddress(address))
                .setTarget(new Target().setAddress(address));
    }

    static Flow flowFrame(int handle, int credit) {
        return new Flow()
                .setIncomingWindow(1_000_000)
                .setOutgoingWindow(1_000_000)
                .setNextOutgoingId(0)
                .setHandle(handle)
                .setDeliveryCount(0)
                .setLinkCredit(credit);
    }

    /** A frame around an encoded performative and its payload. */
    static byte[] frame(int type, byte[]... parts) {
        int size = 8 + Arrays.stream(parts).mapToInt(part -> part.length).sum();
        ByteBuffer frame = ByteBuffer.allocate(size).putInt(size).put(new byte[] {2, (byte) type, 0, 0});
        Arrays.stream(parts).forEach(frame::put);
        return frame.array();
    }

    static byte[] encode(Object value) {
        byte[] frame = Frames.encode(FrameReader.AMQP, value);
        return Arrays.copyOfRange(frame, 8, frame.length);
    }

    RawClient startSasl() throws IOException {
        write(SASL_HEADER);
        assertThat(readHeader()).isEqualTo(SASL_HEADER);
        assertThat(expect(SaslMechanisms.class).getSaslServerMechanisms()).containsExactly(Symbol.valueOf("PLAIN"));
        return this;
    }

    SaslCode sasl(Object performative) throws IOException {
        write(Frames.encode(FrameReader.SASL, performative));
        return expect(SaslOutcome.class).getCode();
    }

    /** Logs in, and exchanges the AMQP headers. */
    RawClient login(String user, String password) throws IOException {
        assertThat(startSasl().sasl(plain(user, password))).isEqualTo(SaslCode.OK);
        write(ServerConnection.AMQP_HEADER);
        assertThat(readHeader()).isEqualTo(ServerConnection.AMQP_HEADER);
        return this;
    }

    RawClient login() throws IOException {
        return login(AmqpCluster.USER, AmqpCluster.PASSWORD);
    }

    /** Opens the connection, and a session on channel 0. */
    RawClient open() throws IOException {
        send(openFrame(), beginFrame());
        expect(Open.class);
        expect(Begin.class);
        return this;
    }

    /** Attaches a link on which the client sends, and waits for credit. */
    Attach producer(int handle, String address) throws IOException {
        send(attachFrame(handle, address, Role.SENDER));
        Attach answer = expect(Attach.class);
        expect(Flow.class);
        return answer;
    }

    /** The first transfer of the next delivery. */
    Transfer delivery(int handle) {
        return new Transfer()
                .setHandle(handle)
                .setDeliveryId(nextDelivery++)
                .setMessageFormat(0)
                .setDeliveryTag(new byte[] {(byte) nextDelivery});
    }

    void transfer(Transfer transfer, byte[] payload) throws IOException {
        write(frame(FrameReader.AMQP, encode(transfer), payload));
    }

    /** Sends a message of zeros in transfers of 2 KiB. */
    void message(int handle, int size, boolean complete) throws IOException {
        Transfer transfer = delivery(handle);
        for (int left = size; left > 0; left -= 2_048) {
            transfer(transfer.setMore(left > 2_048 || !complete), new byte[Math.min(left, 2_048)]);
        }
    }

    /** Writes frames on channel 0 at once. */
    void send(Object... performatives) throws IOException {
        ByteArrayOutputStream frames = new ByteArrayOutputStream();
        for (Object performative : performatives) {
            frames.writeBytes(Frames.encode(FrameReader.AMQP, performative));
        }
        write(frames.toByteArray());
    }

    void write(byte[] bytes) throws IOException {
        socket.getOutputStream().write(bytes);
    }

    byte[] readHeader() throws IOException {
        return input.readNBytes(8);
    }

    /** Returns whether input or its end has arrived within a time. */
    boolean awaitInput(int millis) throws IOException {
        socket.setSoTimeout(millis);
        try {
            input.mark(1);
            var _ = input.read();
            input.reset();
            return true;
        } catch (SocketTimeoutException e) {
            return false;
        } finally {
            socket.setSoTimeout((int) Timeouts.HANG.toMillis());
        }
    }

    /** Returns the next performative, or null for a heartbeat. */
    @Nullable
    Object read() throws IOException {
        byte[] frame = new byte[input.readInt() - 4];
        input.readFully(frame);
        if (frame.length == 4) {
            return null;
        }
        Decoder decoder = frame[1] == FrameReader.SASL ? CodecFactory.getSaslDecoder() : CodecFactory.getDecoder();
        return decoder.readObject(
                ProtonBufferAllocator.defaultAllocator().copy(frame, 4, frame.length - 4), decoder.newDecoderState());
    }

    <T> T expect(Class<T> type) throws IOException {
        Object next = read();
        assertThat(next).isInstanceOf(type);
        return type.cast(Objects.requireNonNull(next));
    }

    <T> T skipTo(Class<T> type) throws IOException {
        while (true) {
            Object next = read();
            if (type.isInstance(next)) {
                return type.cast(Objects.requireNonNull(next));
            }
            assertThat(next instanceof Close).as("closed with %s", next).isFalse();
        }
    }

    void expectClose(Symbol condition, String description) throws IOException {
        assertError(skipTo(Close.class).getError(), condition, description);
    }

    void expectDetach(Symbol condition, String description) throws IOException {
        assertError(skipTo(Detach.class).getError(), condition, description);
    }

    private static void assertError(ErrorCondition error, Symbol condition, String description) {
        assertThat(error).isNotNull();
        assertThat(error.getDescription()).contains(description);
        assertThat(error.getCondition()).isEqualTo(condition);
    }

    /** Shows that the connection works, and that the server has sent nothing since the last frame that was read. */
    void ping() throws IOException {
        send(pingFrame());
        expect(Flow.class);
    }

    static Flow pingFrame() {
        return new Flow()
                .setIncomingWindow(1_000_000)
                .setOutgoingWindow(1_000_000)
                .setNextOutgoingId(0)
                .setEcho(true);
    }

    /** Ends the output, and returns what the server sends until it closes. */
    byte[] finish() throws IOException {
        socket.shutdownOutput();
        return rest();
    }

    byte[] rest() throws IOException {
        return input.readAllBytes();
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}

package io.ngrid.amqp.consume;

import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.amqp.AmqpConfig;
import io.ngrid.amqp.VirtualLoop;
import io.ngrid.amqp.link.Budget;
import io.ngrid.amqp.link.Client;
import io.ngrid.amqp.link.Dialect;
import io.ngrid.amqp.link.Refusal;
import io.ngrid.amqp.message.Message;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.qpid.protonj2.buffer.ProtonBuffer;
import org.apache.qpid.protonj2.engine.Attachments;
import org.apache.qpid.protonj2.engine.OutgoingDelivery;
import org.apache.qpid.protonj2.engine.Sender;
import org.apache.qpid.protonj2.engine.Session;
import org.apache.qpid.protonj2.engine.impl.ProtonAttachments;
import org.apache.qpid.protonj2.types.transport.SenderSettleMode;

/** A connection with one consuming link, in virtual time. The test sets its state, and reads what the server has sent. */
final class ScriptedClient {
    static final AmqpConfig CONFIG = AmqpConfig.builder()
            .port(AmqpConfig.OFF)
            .settings(Map.of("lease", "10s"))
            .build();

    private static final int SECTION_HEADER_BYTES = 8;

    final VirtualLoop loop = new VirtualLoop();

    /** The sequences of the messages that the client has received. */
    final List<Long> received = new ArrayList<>();

    final List<Lease> unsettled = new ArrayList<>();
    final List<Refusal> refusals = new ArrayList<>();
    final List<Runnable> socketListeners = new ArrayList<>();
    Dialect dialect = Dialect.OTHER;
    SenderSettleMode settleMode = SenderSettleMode.UNSETTLED;
    int credit;
    long bufferedBytes;
    boolean draining;
    boolean open = true;
    boolean writable = true;
    boolean hasMemory = true;
    boolean serverClosing;
    private Object currentTransfer = Stubs.NOTHING;

    /** Returns a message of one data section, which begins with the sequence. */
    static Message message(long sequence, int size) {
        return Message.parse(ByteBuffer.allocate(size)
                .put(new byte[] {0, 0x53, 0x75, (byte) 0xb0})
                .putInt(size - SECTION_HEADER_BYTES)
                .putLong(sequence)
                .array());
    }

    Client connection() {
        Budget budget = Stubs.of(Budget.class, (method, arguments) -> switch (method) {
            case "hasRoom" -> hasMemory;
            case "add" -> Stubs.run(() -> bufferedBytes += (Long) arguments[0]);
            case "release" -> Stubs.run(() -> bufferedBytes -= (Long) arguments[0]);
            default -> Stubs.DEFAULT;
        });
        return Stubs.of(Client.class, (method, arguments) -> switch (method) {
            case "id" -> 1L;
            case "containerId", "user" -> "shop";
            case "config" -> CONFIG;
            case "loop" -> loop;
            case "dialect" -> dialect;
            case "budget" -> budget;
            case "isOpen" -> open;
            case "isWritable" -> writable;
            case "isServerClosing" -> serverClosing;
            case "onWritable" -> socketListeners.add((Runnable) arguments[0]);
            case "refuse" -> refusals.add((Refusal) arguments[1]);
            case "count" -> Stubs.NOTHING;
            default -> Stubs.DEFAULT;
        });
    }

    Sender link() {
        Attachments attachments = new ProtonAttachments();
        Session session = Stubs.of(Session.class, (getAttachments, arguments) -> attachments);
        return Stubs.of(Sender.class, (method, arguments) -> switch (method) {
            case "getSession" -> session;
            case "getCredit" -> credit;
            case "getSenderSettleMode" -> settleMode;
            case "isSendable" -> credit > 0;
            case "isDraining" -> draining;
            case "drained" -> Stubs.run(() -> useCredit(credit));
            case "next" -> beginTransfer();
            case "current" -> currentTransfer;
            default -> Stubs.DEFAULT;
        });
    }

    private Object beginTransfer() {
        currentTransfer = Stubs.of(OutgoingDelivery.class, (method, arguments) -> switch (method) {
            case "setTag", "settle" -> Stubs.NOTHING;
            case "setLinkedResource" -> Stubs.run(() -> unsettled.add((Lease) arguments[0]));
            case "writeBytes" -> Stubs.run(() -> receive((ProtonBuffer) arguments[0]));
            default -> Stubs.DEFAULT;
        });
        return currentTransfer;
    }

    private void receive(ProtonBuffer message) {
        assertThat(credit).as("credit").isPositive();
        assertThat(writable).as("writable").isTrue();
        received.add(message.getLong(SECTION_HEADER_BYTES));
        currentTransfer = Stubs.NOTHING;
        useCredit(1);
    }

    private void useCredit(int used) {
        credit -= used;
        draining &= credit > 0;
    }

    void resumeReading() {
        writable = true;
        socketListeners.forEach(loop::execute);
        socketListeners.clear();
    }
}

package io.ngrid.amqp.transaction;

import io.ngrid.amqp.link.Refusal;
import io.ngrid.amqp.message.Message;
import java.io.IOException;
import java.util.Objects;
import org.apache.qpid.protonj2.types.transport.AmqpError;
import org.jspecify.annotations.Nullable;

/** A message that has arrived and is not committed yet. It is in memory, or in a file of its {@link UncommittedMessages}. */
public final class HeldMessage {
    private final int size;
    private volatile @Nullable Message message;

    // Set before the message is dropped from memory.
    private @Nullable SpillFile file;
    private long position;
    private boolean durable;

    /** Holds a message in memory. */
    public HeldMessage(Message message) {
        this.message = message;
        this.size = message.size();
    }

    /** Returns its size in bytes. */
    public int size() {
        return size;
    }

    /**
     * Returns the message. It reads a file unless {@link #isInMemory}, which a connection's loop must not do.
     *
     * @throws Refusal if the file cannot be read
     */
    public Message get() {
        Message held = message;
        try {
            return held != null ? held : Message.parse(file().read(position, size));
        } catch (IOException e) {
            throw new Refusal(
                    AmqpError.INTERNAL_ERROR,
                    "The message was not stored, because its temporary file cannot be read: " + e,
                    e);
        }
    }

    /** Returns whether it has not been moved to a file. */
    public boolean isInMemory() {
        return message != null;
    }

    /** Returns whether its header marks it as durable. Call it on the connection's loop. */
    public boolean isDurable() {
        Message held = message;
        return held == null ? durable : "PERSISTENT".equals(held.property("JMSDeliveryMode"));
    }

    void appendTo(SpillFile target) throws IOException {
        position = target.append(Objects.requireNonNull(message).bytes());
        file = target;
    }

    SpillFile file() {
        return Objects.requireNonNull(file);
    }

    void dropFromMemory() {
        durable = isDurable();
        message = null;
    }
}

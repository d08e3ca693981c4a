package io.ngrid.amqp.consume;

import io.ngrid.amqp.link.Client;
import io.ngrid.amqp.message.Message;
import io.ngrid.api.ClientGateway;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import org.apache.qpid.protonj2.buffer.ProtonBuffer;
import org.apache.qpid.protonj2.buffer.ProtonBufferAllocator;
import org.apache.qpid.protonj2.engine.OutgoingDelivery;
import org.apache.qpid.protonj2.engine.Sender;
import org.apache.qpid.protonj2.types.transport.SenderSettleMode;
import org.jspecify.annotations.Nullable;

/** The messages that were read for a link and are not written yet. Use it only on the connection's loop. */
final class Outbox {
    /** @param lease null if the client has nothing to decide: for a browser, or if it was acknowledged in advance */
    private record Entry(Message message, @Nullable Lease lease) {}

    private final Client client;
    private final Sender link;
    private final Settler settler;
    private final ArrayDeque<Entry> entries = new ArrayDeque<>();

    /** What the session's window has cut off the current message. It is counted in the budget as a whole. */
    private @Nullable ProtonBuffer rest;

    private int restSize;
    private long bytes;
    private long tag;

    Outbox(Client client, Sender link, Settler settler) {
        this.client = client;
        this.link = link;
        this.settler = settler;
    }

    void add(Message message, @Nullable Lease lease) {
        entries.add(new Entry(message, lease));
        account(message.size());
    }

    boolean isEmpty() {
        return entries.isEmpty() && rest == null;
    }

    /** Returns whether a message could be written now. */
    boolean isOpen() {
        return link.getCredit() > 0 && link.isSendable() && client.isWritable();
    }

    /** Writes as much as the client's credit, its session's window and the socket allow. */
    void write() {
        while (!isEmpty() && isOpen()) {
            if (rest == null) {
                begin(entries.removeFirst());
            }
            if (rest != null) {
                link.current().writeBytes(rest);
                if (link.current() == null) {
                    dropRest();
                }
            }
        }
    }

    private void begin(Entry entry) {
        Lease lease = entry.lease();
        if (lease != null && lease.stale) {
            account(-entry.message().size());
            var _ = settler.release(lease);
            return;
        }
        OutgoingDelivery delivery = link.next();
        delivery.setTag(nextTag(lease != null && lease.onDemand));
        if (lease != null) {
            lease.withClient = true;
            delivery.setLinkedResource(lease);
        } else if (link.getSenderSettleMode() != SenderSettleMode.UNSETTLED) {
            delivery.settle();
        }
        rest = ProtonBufferAllocator.defaultAllocator().copy(entry.message().bytes());
        restSize = entry.message().size();
        client.count(ClientGateway.Counter.MESSAGES_OUT, 1);
    }

    /** A further byte marks a message on demand. Unlike a link property, a tag can follow a change of the queue's limits. */
    private byte[] nextTag(boolean onDemand) {
        return ByteBuffer.allocate(Long.BYTES + (onDemand ? 1 : 0))
                .putLong(++tag)
                .array();
    }

    /** Returns the leased messages that have not begun to be written to their queue. */
    void releaseLeased() {
        entries.removeIf(entry -> {
            if (entry.lease() == null) {
                return false;
            }
            account(-entry.message().size());
            var _ = settler.release(entry.lease());
            return true;
        });
    }

    void close() {
        releaseLeased();
        entries.clear();
        dropRest();
        account(-bytes);
    }

    private void dropRest() {
        rest = null;
        account(-restSize);
        restSize = 0;
    }

    private void account(long change) {
        bytes += change;
        if (change > 0) {
            client.budget().add(change);
        } else if (change < 0) {
            client.budget().release(-change);
        }
    }
}

package io.ngrid.amqp.destination;

import io.ngrid.amqp.grid.Grid;
import io.ngrid.amqp.link.Client;
import io.ngrid.amqp.message.Message;
import io.ngrid.amqp.settings.AmqpSettings;
import io.ngrid.spi.gateway.GatewayNode;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * What the backlog of a non-durable subscription means for one consumer: how much it may prefetch, and what it has missed. Thread-safe. No
 * method blocks.
 *
 * <p>The cluster only counts what a subscription has discarded. Each gap is located by the jump in the sequences that the consumer gets.
 * Priorities or a lagging replica can hide a jump, and the next read then reports the rest.
 */
public final class Lag {
    private static final int MAX_REMEMBERED = 100;

    private final Grid grid;
    private final Client client;
    private final String queue;
    private final String address;

    // Guarded by this. The three counts include what the subscription had discarded before this consumer joined it.
    private long discarded;
    private long due;
    private long reported;
    private long highestSequence;

    /** The latest reports by sequence, so that a message repeats its report if it returns. */
    private final NavigableMap<Long, Long> reports = new TreeMap<>();

    /** The size of the largest recent message. */
    private volatile int size = 1;

    Lag(Grid grid, GatewayNode node, Client client, String queue, String address) {
        this.grid = grid;
        this.client = client;
        this.queue = queue;
        this.address = address;
        discarded = node.discarded(queue);
        due = discarded;
        reported = discarded;
    }

    /** Tells the operators about new losses, also while the consumer reads nothing. */
    synchronized void check() {
        GatewayNode node = grid.node();
        long now = node == null ? 0 : node.discarded(queue);
        if (now > discarded) {
            client.missed(address, now - discarded);
            discarded = now;
        }
    }

    /** Call this before each read. What is discarded by now precedes its messages. */
    public synchronized void reading() {
        check();
        due = discarded;
    }

    /** Returns a message of the latest read, with the number of messages that were missed before it. */
    public synchronized Message report(long sequence, Message message) {
        size = Math.max(message.size(), size - size / 16);
        long jump = sequence - highestSequence - 1;
        highestSequence = Math.max(highestSequence, sequence);
        if (jump > 0) {
            check();
        }
        long missed = Math.max(due - reported, Math.min(jump, discarded - reported));
        if (missed > 0) {
            reported += missed;
            reports.merge(sequence, missed, Long::sum);
            if (reports.size() > MAX_REMEMBERED) {
                reports.pollFirstEntry();
            }
        }
        Long count = reports.get(sequence);
        return count == null ? message : message.withMissed(count);
    }

    /** Returns how many more messages may be prefetched. They count towards the backlog, and must leave half of it for new ones. */
    public int room(long prefetchedBytes) {
        long room = (client.config().get(AmqpSettings.SUBSCRIBER_BACKLOG_MAX) / 2 - prefetchedBytes) / size;
        return Math.clamp(room, prefetchedBytes == 0 ? 1 : 0, Integer.MAX_VALUE);
    }
}

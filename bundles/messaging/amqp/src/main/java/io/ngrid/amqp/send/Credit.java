package io.ngrid.amqp.send;

import io.ngrid.amqp.link.Dialect;
import org.apache.qpid.protonj2.engine.Receiver;

/**
 * The credit of a producer. Its credit and its uncommitted messages together stay within a window, so a full queue
 * withholds credit. The window is sized for the messages that the link has carried. Use it only on the connection's loop.
 */
final class Credit {
    /** Qpid JMS follows a growing window, and a small first one bounds what large messages can take. */
    private static final int FIRST_JMS_WINDOW = 4;

    /** Some clients keep their first credit as their window, and need enough to fill a commit. */
    private static final int FIRST_WINDOW = 128;

    /** NGrid's factory waits for the first send of a transaction, whose answer then brings the credit for a typical batch. */
    private static final int FIRST_TRANSACTION_WINDOW = 64;

    private static final int MAX_WINDOW = 500;
    private static final int WINDOW_BYTES = 2 << 20;

    private final Receiver link;
    private final Dialect dialect;
    private int first;
    private long arrived;

    /** The size of the largest recent message. */
    private int size = 1;

    Credit(Receiver link, Dialect dialect) {
        this.link = link;
        this.dialect = dialect;
        this.first = dialect.isJms() ? FIRST_JMS_WINDOW : FIRST_WINDOW;
    }

    /** Notes that the message that has arrived belongs to a transaction. */
    void expectTransaction() {
        if (dialect == Dialect.NGRID_JMS) {
            first = FIRST_TRANSACTION_WINDOW;
        }
    }

    /** Accounts for a message that has arrived. */
    void use(int bytes) {
        arrived++;
        size = Math.max(bytes, size - size / 16);
    }

    /**
     * Returns the credit that is worth a frame, given the number of uncommitted messages.
     *
     * @param urgent whether a link without credit gets any amount
     */
    int due(int uncommitted, boolean urgent) {
        long window = Math.min(Math.min(MAX_WINDOW, first + 4 * arrived), Math.max(1, WINDOW_BYTES / size));
        int free = (int) window - link.getCredit() - uncommitted;
        return free > 0 && (2L * free >= window || (urgent && link.getCredit() == 0)) ? free : 0;
    }

    void grant(int amount) {
        link.addCredit(amount);
    }

    int outstanding() {
        return link.getCredit();
    }
}

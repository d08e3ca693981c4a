package io.ngrid.amqp.link;

import io.ngrid.amqp.AmqpConfig;
import io.ngrid.api.ClientGateway;
import io.ngrid.spi.gateway.Policies;
import java.util.concurrent.CompletionStage;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import org.apache.qpid.protonj2.engine.Connection;
import org.apache.qpid.protonj2.engine.EventHandler;
import org.apache.qpid.protonj2.engine.IncomingDelivery;
import org.apache.qpid.protonj2.engine.Link;
import org.apache.qpid.protonj2.engine.Receiver;

/** A connection whose client has logged in. No method blocks. Call them on its {@link #loop()}, unless stated. */
public interface Client {
    /** Returns the connection's number, which is unique in the server. Any thread. */
    long id();

    /** Returns the client's container ID, which is the client ID in JMS. Any thread. */
    String containerId();

    /** Returns the user who has logged in. Any thread. */
    String user();

    /** Returns the server's configuration. Any thread. */
    AmqpConfig config();

    /** Returns the settings for the destinations that it creates now. Any thread. */
    Policies policies();

    /** Returns the AMQP connection, for what the client has declared in its open frame. */
    Connection connection();

    /** Returns the connection's thread. A task that throws ends the connection. Any thread. */
    Loop loop();

    /** Returns the connection's thread. A task that throws ends only the link, as {@link #refuse} does. Any thread. */
    Loop loop(Link<?> link);

    /** Wraps a handler of a link's events, so that an exception ends only the link, as {@link #refuse} does. */
    <T> EventHandler<T> guarded(Link<?> link, EventHandler<T> handler);

    /**
     * Passes each complete message of a link to a handler, which is {@linkplain #guarded guarded}. Call it before
     * opening the link. The connection assembles partial transfers, settles aborted ones and replaces their credit, and
     * announces and enforces the size limit. The budget stops counting a message when the handler gets it. The messages
     * of a transaction coordinator are checked, so that they are safe to decode.
     */
    void onMessage(Receiver link, BiConsumer<IncomingDelivery, byte[]> handler);

    /** Discards each message that exceeds the size limit, and then calls a handler. Without one, such a message ends the link. */
    void onOversized(Receiver link, BiConsumer<IncomingDelivery, Refusal> handler);

    /** Calls a handler for each message that is discarded because it was in flight when its link ended. */
    void onDiscarded(Receiver link, Consumer<IncomingDelivery> handler);

    /** Returns the kind of the client. Call it on the loop. */
    Dialect dialect();

    /** Ends the connection through no fault of its client, so that its messages do not count as lost. Any thread. */
    void dismiss(Refusal reason);

    /** Returns whether the connection has ended through no fault of its client, as when the server stops or has been silent. */
    boolean isDismissed();

    /** Returns what the user may do now. Any thread. */
    Rights rights();

    /** Sets the task that runs on the loop after {@link #rights} has changed. */
    void onRightsChange(Runnable task);

    /** Returns whether the connection has not begun to end. Nothing may be written to its links otherwise. */
    boolean isOpen();

    /** Returns whether the connection is open, and its client reads fast enough to be sent another message. */
    boolean isWritable();

    /** Runs a task once on the loop, when the connection is writable. It is dropped if the connection ends before. */
    void onWritable(Runnable task);

    /** Returns the connection's share of the memory for messages. */
    Budget budget();

    /**
     * Ends a link with an error, whether or not it has been opened, and closes its handler with {@link End#LOST} before
     * it returns. It has no effect on a link that has ended.
     */
    void refuse(Link<?> link, Refusal reason);

    /** Ends the connection with an error, without settling anything, and closes its handlers with {@link End#LOST}. */
    void abort(Refusal reason);

    /**
     * Registers a cleanup for the end of the connection. It runs on the loop once the link handlers' stages have
     * completed or taken too long, and gets {@link End#CONNECTION_CLOSED} or {@link End#LOST}. The client's close is
     * answered when the returned stage completes. After the end, a cleanup runs at once.
     */
    void onClose(Function<End, CompletionStage<?>> cleanup);

    /** Returns whether the server is closing, so that the client is expected to move to another node. Any thread. */
    boolean isServerClosing();

    /** Adds to one of the server's counters. Any thread. */
    void count(ClientGateway.Counter counter, long amount);

    /** Reports that one of its non-durable subscribers has missed messages. Any thread. */
    void missed(String address, long count);

    /** Reports the number of open transactions, for operators. */
    void openTransactions(int count);
}

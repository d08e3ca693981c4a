package io.ngrid.amqp.server;

import io.ngrid.amqp.link.End;
import io.ngrid.amqp.link.LinkHandler;
import io.ngrid.amqp.link.Refusal;
import io.ngrid.amqp.settings.AmqpSettings;
import io.ngrid.api.ClientLink;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.apache.qpid.protonj2.engine.IncomingDelivery;
import org.apache.qpid.protonj2.engine.Link;
import org.apache.qpid.protonj2.engine.Receiver;
import org.apache.qpid.protonj2.engine.Sender;
import org.apache.qpid.protonj2.types.UnsignedLong;
import org.apache.qpid.protonj2.types.messaging.Target;
import org.apache.qpid.protonj2.types.transactions.Coordinator;
import org.apache.qpid.protonj2.types.transport.AmqpError;
import org.apache.qpid.protonj2.types.transport.LinkError;
import org.apache.qpid.protonj2.types.transport.Transfer;
import org.jspecify.annotations.Nullable;

/** The life of one link: it creates and closes the handler, and answers the client's detach. Used on the loop. */
final class ServerLink {
    private final ServerConnection connection;
    private final Link<?> link;
    private final Unsettled unsettled;
    private final GuardedLoop loop;
    private final TransferAssembler assembler;
    private final CompletableFuture<Void> released = new CompletableFuture<>();
    private @Nullable LinkHandler handler;
    private @Nullable BiConsumer<IncomingDelivery, byte[]> messages;
    private @Nullable BiConsumer<IncomingDelivery, Refusal> oversized;
    private Consumer<IncomingDelivery> discarded = delivery -> {};
    private @Nullable End end;
    private boolean attaching;
    private boolean coordinator;
    private long deliveryId = -1;
    private long handle = -1;

    ServerLink(ServerConnection connection, Link<?> link, Unsettled unsettled) {
        this.connection = connection;
        this.link = link;
        this.unsettled = unsettled;
        loop = connection.newLoop(this::failed);
        assembler = new TransferAssembler(connection.config().get(AmqpSettings.MESSAGE_SIZE_MAX), connection.budget());
        link.getAttachments().set(ServerLink.class.getName(), this);
        if (link instanceof Receiver receiver) {
            coordinator = receiver.getRemoteTarget() instanceof Coordinator;
            receiver.setMaxMessageSize(UnsignedLong.valueOf(connection.config().get(AmqpSettings.MESSAGE_SIZE_MAX)));
            receiver.deliveryReadHandler(delivery -> loop.run(() -> read(delivery)));
        }
    }

    static ServerLink of(Link<?> link) {
        return link.getAttachments().get(ServerLink.class.getName());
    }

    Link<?> link() {
        return link;
    }

    /** Records the handle with which the server has answered the attach, because the engine hides it. */
    void attachedAs(long localHandle) {
        handle = localHandle;
    }

    long handle() {
        return handle;
    }

    boolean isAttached() {
        return handle >= 0 && isServing();
    }

    GuardedLoop loop() {
        return loop;
    }

    /** Completes on the loop, when the handler has released what it held. */
    CompletableFuture<Void> released() {
        return released;
    }

    void attach(Backend.Service service) {
        if (end != null) {
            return;
        }
        loop.run(() -> {
            attaching = true;
            try {
                handler = link instanceof Sender sender ? service.attach(sender) : service.attach((Receiver) link);
            } finally {
                attaching = false;
                if (end != null) {
                    closeHandler(end); // the handler has refused the link while it was being created
                }
            }
        });
    }

    void onMessage(BiConsumer<IncomingDelivery, byte[]> consumer) {
        messages = consumer;
    }

    void onOversized(BiConsumer<IncomingDelivery, Refusal> consumer) {
        oversized = consumer;
    }

    void onDiscarded(Consumer<IncomingDelivery> consumer) {
        discarded = consumer;
    }

    /** Called before the engine sees a transfer, because it does not enforce credit. */
    void beforeTransfer(Transfer transfer) {
        if (!(link instanceof Receiver)) {
            throw new Refusal(AmqpError.NOT_ALLOWED, "The client has sent a message on a link on which it receives");
        }
        if (isServing() && link.getCredit() == 0) {
            refuse(new Refusal(LinkError.TRANSFER_LIMIT_EXCEEDED, "The client has sent a message without link credit"));
        }
        if (!isServing()) {
            transfer.setSettled(true); // so that the engine neither remembers nor answers it
        }
        if (transfer.hasDeliveryId()) {
            deliveryId = transfer.getDeliveryId();
        }
    }

    long deliveryId() {
        return deliveryId;
    }

    boolean isWithinMessage() {
        return assembler.isWithinMessage();
    }

    boolean isServing() {
        return end == null && !link.isLocallyClosedOrDetached();
    }

    private void read(IncomingDelivery delivery) {
        if (!isServing() || delivery.isAborted()) {
            if (!delivery.isAborted()) {
                discarded.accept(delivery);
            }
            assembler.clear();
            var _ = delivery.readAll();
            if (delivery.isAborted() || !delivery.isPartial()) {
                delivery.settle();
            }
            if (isServing()) {
                delivery.getLink().addCredit(1);
            }
            return;
        }
        byte[] message;
        try {
            message = assembler.read(delivery, oversized != null);
        } catch (Refusal tooLarge) {
            if (oversized == null) {
                throw tooLarge;
            }
            oversized.accept(delivery, tooLarge);
            return;
        }
        if (message != null) {
            if (coordinator) {
                ValueGuard.checkAll(message);
            }
            Objects.requireNonNull(messages, "The link has credit, but no handler of messages")
                    .accept(delivery, message);
        }
    }

    private void failed(Throwable cause) {
        if (end == null) {
            refuse(Refusal.of(cause));
        } else {
            connection.failedAfterEnd(cause);
        }
    }

    void refuse(Refusal reason) {
        if (end != null) {
            return;
        }
        connection.linkRefused(link, reason);
        stop(End.LOST);
        connection.write(() -> {
            openAsRefused();
            unsettled.forgetAll(link);
            link.setCondition(reason.error());
            link.close();
        });
    }

    /** Called before the engine sees the detach, after which it could no longer answer the attach. */
    void beforeDetach(boolean closed) {
        stop(closed ? End.CLOSED : End.DETACHED);
        if (!link.isLocallyClosedOrDetached()) {
            connection.write(() -> {
                openAsRefused();
                unsettled.forgetAll(link);
            });
        }
    }

    /** An attach without the server's terminus tells the client that a detach follows. */
    private void openAsRefused() {
        if (!link.isLocallyOpen() && !link.isLocallyClosedOrDetached()) {
            link.setSource(link.isSender() ? null : link.getRemoteSource());
            link.setTarget(link.isSender() && link.getRemoteTarget() instanceof Target target ? target : null);
            link.open();
        }
    }

    /** Has no effect if the detach has been answered. */
    void answerDetach(@Nullable Throwable failure) {
        if (link.isLocallyOpen() && link.getSession().isRemotelyOpen()) {
            connection.write(() -> {
                if (failure != null) {
                    Refusal reason = Refusal.of(failure);
                    connection.linkRefused(link, reason);
                    link.setCondition(reason.error());
                }
                if (link.isRemotelyClosed()) {
                    link.close();
                } else {
                    link.detach();
                }
            });
        }
    }

    /** Closes the handler, unless the link has ended before. */
    void stop(End how) {
        if (end == null) {
            end = how;
            assembler.clear();
            if (!attaching) {
                closeHandler(how);
            }
        }
    }

    private void closeHandler(End how) {
        LinkHandler closing = handler;
        handler = null;
        messages = null;
        oversized = null;
        var _ = Stages.call(() -> closing == null ? CompletableFuture.completedFuture(null) : closing.close(how))
                .whenComplete((result, failure) -> connection.loop().execute(() -> {
                    if (failure == null) {
                        released.complete(null);
                    } else {
                        released.completeExceptionally(failure);
                    }
                }));
    }

    @Nullable
    ClientLink describe() {
        try {
            return handler == null || !isServing() ? null : handler.describe();
        } catch (RuntimeException e) {
            failed(e);
            return null;
        }
    }
}

package io.ngrid.amqp.send;

import io.ngrid.amqp.destination.Target;
import io.ngrid.amqp.link.Refusal;
import io.ngrid.amqp.transaction.HeldMessage;
import io.ngrid.api.AtomicPart;
import io.ngrid.spi.gateway.GatewayNode;
import io.ngrid.spi.gateway.Mark;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.apache.qpid.protonj2.engine.IncomingDelivery;
import org.jspecify.annotations.Nullable;

/** A message that has arrived and is not committed yet. */
final class Send {
    final ProducerLink producer;
    final IncomingDelivery delivery;
    final HeldMessage message;
    final CompletableFuture<Target> target;

    /** Set if its client repeats it after a failover with the same mark. */
    final @Nullable Mark mark;

    /** Completes on the loop when it has left its pipeline. */
    final CompletableFuture<@Nullable Void> ended = new CompletableFuture<>();

    /** Whether it was given up. The step that omits it may run on another thread. */
    volatile boolean dropped;

    /** Why the latest step has omitted it. */
    volatile @Nullable Refusal refusal;

    Send(
            ProducerLink producer,
            IncomingDelivery delivery,
            HeldMessage message,
            CompletableFuture<Target> target,
            @Nullable Mark mark) {
        this.mark = mark;
        this.producer = producer;
        this.delivery = delivery;
        this.message = message;
        this.target = target;
    }

    /** Returns whether its sender would notice a rejection. By default, JMS does not wait for the answer to a non-persistent message. */
    boolean isRejectable() {
        return !delivery.isRemotelySettled() && message.isDurable();
    }

    /** Returns its {@link Target#destination}, or an empty string while that is unknown. */
    String destination() {
        return target.isDone() && !target.isCompletedExceptionally()
                ? target.join().destination()
                : "";
    }

    /** Returns whether a connection's loop may call {@link #part}, if the message is small. */
    boolean isQuick(GatewayNode node) {
        return message.isInMemory()
                && (target.isCompletedExceptionally() || target.join().isQuick(node));
    }

    /** Returns its part, or null if the step is to omit it. The target must be done. */
    @Nullable
    AtomicPart part(GatewayNode node, Map<String, String> codecs) {
        refusal = null;
        try {
            return dropped ? null : target.join().part(node, message.get(), codecs);
        } catch (Refusal | CompletionException e) {
            refusal = Refusal.of(e);
            return null;
        }
    }
}

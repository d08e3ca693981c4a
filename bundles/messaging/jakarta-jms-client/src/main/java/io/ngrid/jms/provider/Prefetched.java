package io.ngrid.jms.provider;

import jakarta.jms.JMSException;
import java.util.Map;
import java.util.Objects;
import org.apache.qpid.jms.JmsMessageConsumer;
import org.apache.qpid.jms.message.JmsInboundMessageDispatch;
import org.apache.qpid.jms.message.JmsObjectMessage;
import org.apache.qpid.jms.meta.JmsConsumerInfo;
import org.apache.qpid.jms.policy.JmsDefaultRedeliveryPolicy;
import org.apache.qpid.proton.amqp.Symbol;
import org.apache.qpid.proton.engine.Delivery;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A message on its way through the buffer of a JMS consumer. A provider cannot remove one from there, but the consumer skips
 * a message that exceeds its redelivery policy. So one that must not reach the application reports the highest count.
 */
final class Prefetched extends JmsInboundMessageDispatch {
    private static final Logger LOG = LoggerFactory.getLogger(Prefetched.class);
    private static final Symbol NO_DEAD_LETTERS = Symbol.valueOf("ngrid-no-dead-letters");

    /** Why the consumer has skipped a message. */
    enum Skip {
        WITHDRAWN,
        REVOKED,
        UNREADABLE,
        FAILED
    }

    /** The envelope that the AMQP layer knows. */
    final JmsInboundMessageDispatch original;

    final ConsumerBuffer buffer;
    volatile @Nullable Skip skip;

    /** The reason why the message's body is {@link Skip#UNREADABLE}. */
    volatile String refusal = "";

    private volatile boolean withdrawn;
    private volatile boolean revoked;

    Prefetched(JmsInboundMessageDispatch original, ConsumerBuffer buffer) {
        super(0);
        this.original = original;
        this.buffer = buffer;
        setMessage(original.getMessage());
        setConsumerId(original.getConsumerId());
        setConsumerInfo(original.getConsumerInfo());
    }

    /** Gives a consumer a redelivery limit, because it calls {@link #getRedeliveryCount} only if it has one. */
    static void enableSkipping(JmsConsumerInfo consumer) {
        if (consumer.getRedeliveryPolicy().getMaxRedeliveries(consumer.getDestination()) < 0) {
            JmsDefaultRedeliveryPolicy policy = new JmsDefaultRedeliveryPolicy();
            policy.setMaxRedeliveries(Integer.MAX_VALUE - 1);
            consumer.setRedeliveryPolicy(policy);
        }
    }

    /** Notes that the server has revoked the message, as after an operator has moved it. This has no effect after its delivery. */
    void revoke() {
        revoked = true;
    }

    void withdraw() {
        withdrawn = true;
    }

    /** Whether the message has returned to the server, or is about to return. */
    boolean isWithdrawn() {
        return withdrawn || buffer.isLost();
    }

    /** Whether the consumer would still pass this message to its application. */
    boolean isDeliverable() {
        boolean hasExpired =
                getConsumerInfo().isLocalMessageExpiry() && getMessage().isExpired();
        return !isWithdrawn() && !revoked && !hasExpired && !buffer.isClosing();
    }

    /** Whether the server has marked the message with a longer tag, because its queue has {@code in.flight.max}. */
    boolean isOnDemand() {
        return ((Delivery) original.getProviderHint()).getTag().length == Long.BYTES + 1;
    }

    /** Whether its consumer only passes it on, so that the application takes it later, with an {@link Assignment}. */
    boolean isForServerSession() {
        return QpidSessionAccess.listener((JmsMessageConsumer) getConsumerInfo().getDispatcher())
                instanceof ServerSessionConsumer;
    }

    @Nullable
    String group() {
        return getMessage().getFacade().getGroupId();
    }

    boolean isInGroupOf(Prefetched other) {
        return Objects.equals(group(), other.group());
    }

    /** The consumer calls this on the application's thread, just before the delivery. */
    @Override
    public int getRedeliveryCount() {
        buffer.beforeDelivery();
        if (getConsumerInfo().isListener()) {
            ListenerWatch.install(this);
        }
        Skip reason = isWithdrawn() || buffer.isClosing() ? Skip.WITHDRAWN : revoked ? Skip.REVOKED : checkBody();
        skip = buffer.beginHandover() ? reason : Skip.WITHDRAWN;
        return skip == null ? super.getRedeliveryCount() : Integer.MAX_VALUE;
    }

    private @Nullable Skip checkBody() {
        try {
            return isUnreadable() ? Skip.UNREADABLE : null;
        } catch (RuntimeException | Error e) {
            if (getConsumerInfo().isListener() || !buffer.isAutomatic()) {
                return null; // the application gets the same error before the message is acknowledged
            }
            LOG.warn(
                    "An ObjectMessage of {} cannot be read, which counts as a failed attempt",
                    getConsumerInfo().getDestination(),
                    e);
            return Skip.FAILED;
        }
    }

    /** Frameworks acknowledge a message whose body they cannot read, so it becomes a dead letter where that is possible. */
    private boolean isUnreadable() {
        String address = getConsumerInfo().getDestination().getAddress();
        if (!(getMessage() instanceof JmsObjectMessage message) || !canBecomeDeadLetter()) {
            return false;
        }
        try {
            message.getObject();
            return false;
        } catch (JMSException e) {
            boolean forbidden = QpidErrorTexts.isForbiddenClass(e);
            if (forbidden) {
                refusal = String.valueOf(e.getMessage());
                LOG.warn(
                        "An ObjectMessage of {} becomes a dead letter. To read it, add its package to jms.deserializationPolicy.allowList, and redrive it. {}",
                        address,
                        e.getMessage());
            }
            return forbidden;
        }
    }

    private boolean canBecomeDeadLetter() {
        Map<Symbol, Object> link =
                ((Delivery) original.getProviderHint()).getLink().getRemoteProperties();
        return link == null || !link.containsKey(NO_DEAD_LETTERS);
    }

    // The superclass compares sequence numbers, which start again after a failover.
    @Override
    public boolean equals(@Nullable Object other) {
        return this == other;
    }

    @Override
    public int hashCode() {
        return System.identityHashCode(this);
    }
}

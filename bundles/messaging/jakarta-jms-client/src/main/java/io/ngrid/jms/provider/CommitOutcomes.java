package io.ngrid.jms.provider;

import java.time.Duration;
import java.util.HexFormat;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.qpid.jms.JmsQueue;
import org.apache.qpid.jms.meta.JmsProducerId;
import org.apache.qpid.jms.meta.JmsProducerInfo;
import org.apache.qpid.jms.meta.JmsSessionId;
import org.apache.qpid.jms.meta.JmsSessionInfo;
import org.apache.qpid.jms.meta.JmsTransactionInfo;
import org.apache.qpid.jms.provider.ProviderException;
import org.apache.qpid.jms.provider.exceptions.ProviderInvalidDestinationException;
import org.apache.qpid.jms.provider.exceptions.ProviderTransactionRolledBackException;
import org.apache.qpid.proton.amqp.Binary;
import org.apache.qpid.proton.amqp.transport.AmqpError;
import org.jspecify.annotations.Nullable;

/** Determines the outcome of a commit that has failed without an answer from the server. Thread-safe. */
final class CommitOutcomes {
    /** The timeout for this query. It must stay below five minutes, for which the cluster's answer about a mark is reliable [Q46]. */
    static final Duration PATIENCE = Duration.ofMinutes(1);

    private static final Duration RETRY = Duration.ofMillis(250);

    private final NGridProvider provider;
    private final Lifetime lifetime;
    private final Resources resources;
    private final AtomicLong lastSession = new AtomicLong(-1); // Qpid JMS uses -1 and the positive numbers

    CommitOutcomes(NGridProvider provider, Lifetime lifetime, Resources resources) {
        this.resources = resources;
        this.provider = provider;
        this.lifetime = lifetime;
    }

    /** Waits for the cluster's answer. Returns null if the transaction was committed, and otherwise the application's exception. */
    @Nullable
    ProviderException resolve(JmsTransactionInfo transaction, ProviderException failure, Limit ofCommit) {
        if (failure instanceof Limit.Reached) {
            return unknown(String.valueOf(failure.getMessage()), failure);
        }
        // Qpid JMS sets the context when it sends the commit, and removes the ID when the server rejects it.
        if (transaction.getId().getProviderContext() == null
                || !(transaction.getId().getProviderHint() instanceof Binary id)) {
            return failure instanceof ProviderTransactionRolledBackException ? failure : rolledBack(failure);
        }
        String address = "ngrid.amqp.outcome:"
                + HexFormat.of().formatHex(id.getArray(), id.getArrayOffset(), id.getArrayOffset() + id.getLength());
        Limit limit = Limit.after(PATIENCE).or(ofCommit);
        while (true) {
            ProviderException refusal = ask(transaction.getSessionId(), address, limit);
            if (refusal == null) {
                return null;
            } else if (refusal instanceof ProviderInvalidDestinationException) {
                return rolledBack(failure);
            } else if (refusal instanceof Limit.Reached
                    || lifetime.hasEnded()
                    || AmqpError.PRECONDITION_FAILED.equals(QpidErrorTexts.condition(refusal))) {
                return unknown(String.valueOf(refusal.getMessage()), failure);
            }
            var _ = lifetime.await(Limit.after(RETRY), result -> {});
            Limit.Reached reached = limit.check(false);
            if (reached != null) {
                return unknown(String.valueOf(reached.getMessage()), failure);
            }
        }
    }

    /** The server opens a link to this address if the transaction was committed. */
    private @Nullable ProviderException ask(JmsSessionId session, String address, Limit limit) {
        // The application may be closing its session, which a recovery then does not restore.
        JmsSessionInfo own = new JmsSessionInfo(new JmsSessionId(session.getParentId(), lastSession.decrementAndGet()));
        ProviderException failure =
                lifetime.await(limit, result -> provider.startCreating(own, resources.creating(own.getId(), result)));
        if (failure != null) {
            return failure;
        }
        JmsProducerInfo link = new JmsProducerInfo(new JmsProducerId(own.getId(), 1));
        link.setDestination(new JmsQueue(address));
        ProviderException refusal = lifetime.await(limit, result -> provider.startCreating(link, result));
        var _ = lifetime.await(Limit.NONE, result -> provider.destroy(own, result));
        return refusal;
    }

    private static ProviderException rolledBack(ProviderException cause) {
        return new ProviderTransactionRolledBackException(
                "The transaction was rolled back, because its connection failed before the commit.", cause);
    }

    private static ProviderException unknown(String reason, ProviderException cause) {
        String message = "The outcome of the commit is unknown, because it has no answer, and " + reason
                + ". Either all or none of the transaction has taken effect.";
        return Failures.unknown(message, cause);
    }
}

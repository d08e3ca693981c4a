package io.ngrid.jms.provider;

import java.util.concurrent.atomic.AtomicLong;
import org.apache.qpid.jms.message.JmsOutboundMessageDispatch;
import org.jspecify.annotations.Nullable;

/**
 * A send with IDs that are unique in this JVM. Qpid JMS finds a completion listener by the dispatch ID, which it counts for each
 * producer separately, and a send in flight by the message ID, which an application can disable.
 */
final class NumberedSend extends JmsOutboundMessageDispatch {
    private static final AtomicLong NUMBERS = new AtomicLong();

    /** Set before the transmission if this is a transacted send that returns before its answer. */
    TransactedSends.@Nullable Transaction transaction;

    /** Also renumbers the original, which its session keeps. */
    NumberedSend(JmsOutboundMessageDispatch original) {
        // Negative, because the sends of an interrupted transaction bypass the provider and keep their positive IDs.
        original.setDispatchId(NUMBERS.decrementAndGet());
        setDispatchId(original.getDispatchId());
        setProducerId(original.getProducerId());
        setDestination(original.getDestination());
        setMessage(original.getMessage());
        setPayload(original.getPayload());
        setSendAsync(original.isSendAsync());
        setPresettle(original.isPresettle());
        setCompletionRequired(original.isCompletionRequired());
    }

    @Override
    public Object getMessageId() {
        return getDispatchId();
    }
}

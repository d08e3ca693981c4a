package io.ngrid.amqp.checker;

import io.ngrid.jms.client.NGridConnectionFactory;
import jakarta.jms.JMSException;

/** Marks a client's exception for which an interrupt or a close is a valid reason. It must still report its effect correctly. */
final class DisturbedException extends JMSException {
    private static final long serialVersionUID = 1;

    final JMSException original;
    final boolean isInterrupt;

    DisturbedException(JMSException original, boolean isInterrupt) {
        super(original + " [" + original.getErrorCode() + "]", original.getErrorCode());
        this.original = original;
        this.isInterrupt = isInterrupt;
    }

    boolean isOutcomeUnknown() {
        return NGridConnectionFactory.OUTCOME_UNKNOWN.equals(getErrorCode());
    }
}

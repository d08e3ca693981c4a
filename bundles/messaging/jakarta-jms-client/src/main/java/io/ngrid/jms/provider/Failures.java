package io.ngrid.jms.provider;

import jakarta.jms.JMSException;
import org.apache.qpid.jms.provider.AsyncResult;
import org.apache.qpid.jms.provider.ProviderException;
import org.jspecify.annotations.Nullable;

/** Creates the exceptions that tell an application what a failed call has done. */
final class Failures {
    private Failures() {}

    static ProviderException unknown(String message, ProviderException cause) {
        JMSException thrown = new JMSException(message, NGridProvider.OUTCOME_UNKNOWN);
        thrown.initCause(cause);
        return new ProviderException(message, thrown); // Qpid JMS throws such a cause as it is
    }

    /** Makes a sentence of the reason for which a caller has stopped waiting. Other failures are complete already. */
    static ProviderException described(ProviderException failure) {
        return failure instanceof Limit.Reached
                ? new ProviderException("The call has ended without an answer, because " + failure.getMessage() + ".")
                : failure;
    }

    /** Completes a request of Qpid JMS. */
    static void complete(AsyncResult request, @Nullable ProviderException failure) {
        if (failure == null) {
            request.onSuccess();
        } else {
            request.onFailure(described(failure));
        }
    }
}

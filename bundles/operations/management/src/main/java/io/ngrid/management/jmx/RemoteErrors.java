package io.ngrid.management.jmx;

import io.ngrid.api.NGridException;
import io.ngrid.api.NotExecutedException;
import io.ngrid.api.OutcomeUnknownException;
import io.ngrid.api.Printable;
import io.ngrid.spi.storage.StorageException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Converts exceptions for clients that have only the JDK's classes. */
final class RemoteErrors {
    private static final Logger LOG = LoggerFactory.getLogger(RemoteErrors.class);

    private RemoteErrors() {}

    /** An exception with the same message, and without a cause, which could be of any class. */
    static RuntimeException portable(RuntimeException e) {
        if (e instanceof IllegalArgumentException) {
            return new IllegalArgumentException(e.getMessage());
        }
        if (e instanceof IllegalStateException) {
            return new IllegalStateException(e.getMessage());
        }
        if (e instanceof NGridException || e instanceof StorageException) {
            return new IllegalStateException(withOutcome(e));
        }
        LOG.warn("a JMX operation failed unexpectedly", Printable.trace(e));
        return new IllegalStateException(e.getClass().getSimpleName() + ": " + e.getMessage());
    }

    /** The client does not receive the class, so the message must show whether the call may have taken effect. */
    private static String withOutcome(RuntimeException e) {
        String message = String.valueOf(e.getMessage());
        String outcome = e instanceof OutcomeUnknownException
                ? "outcome unknown: "
                : e instanceof NotExecutedException ? "not executed: " : "";
        return message.startsWith(outcome) ? message : outcome + message;
    }
}

package io.ngrid.jms.backlog;

import jakarta.jms.JMSException;
import org.jspecify.annotations.Nullable;

/** A copy of a message might differ from its original. */
final class DoubtfulMessageException extends JMSException {
    private static final long serialVersionUID = 1;

    /** @param reason continues a sentence whose subject is the message */
    DoubtfulMessageException(@Nullable String id, String reason) {
        super((id == null ? "a message" : id) + " " + reason);
    }
}

package io.ngrid.amqp.link;

import io.ngrid.api.Printable;
import java.util.Arrays;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import org.apache.qpid.protonj2.engine.Receiver;
import org.apache.qpid.protonj2.types.Symbol;
import org.apache.qpid.protonj2.types.messaging.Rejected;
import org.apache.qpid.protonj2.types.messaging.Source;
import org.apache.qpid.protonj2.types.transport.AmqpError;
import org.apache.qpid.protonj2.types.transport.ErrorCondition;
import org.jspecify.annotations.Nullable;

/** The reason that a client is given when its message, link or connection is refused or ended. */
public class Refusal extends RuntimeException {
    private static final long serialVersionUID = 1L;

    /** Keeps a frame with this reason small. */
    private static final int MAX_DESCRIPTION = 1_000;

    private final String condition;

    /** Creates a refusal with an AMQP error condition, and a message for the client's user. */
    public Refusal(Symbol condition, String message) {
        this(condition, message, null);
    }

    /** Creates a refusal with a cause, which the client does not see. */
    public Refusal(Symbol condition, String message, @Nullable Throwable cause) {
        super(Printable.message(message), cause, false, false);
        this.condition = condition.toString();
    }

    /** Returns the refusal that a failure is or wraps. Any other failure becomes {@code amqp:internal-error}. */
    public static Refusal of(Throwable failure) {
        Throwable cause = failure;
        while ((cause instanceof CompletionException || cause instanceof ExecutionException)
                && cause.getCause() != null) {
            cause = cause.getCause();
        }
        return cause instanceof Refusal refusal
                ? refusal
                : new Refusal(AmqpError.INTERNAL_ERROR, "The server failed; see its log: " + cause, cause);
    }

    /** Returns whether a link's sender supports the outcome {@code rejected}. Otherwise it must get a refusal with a detach. */
    public static boolean canReject(Receiver link) {
        Source source = link.getRemoteSource();
        Symbol[] outcomes = source == null ? null : source.getOutcomes();
        return outcomes == null
                || outcomes.length == 0
                || Arrays.asList(outcomes).contains(Rejected.DESCRIPTOR_SYMBOL);
    }

    /** Returns the AMQP error condition. */
    public Symbol condition() {
        return Symbol.valueOf(condition);
    }

    /** Returns the error to send. */
    public ErrorCondition error() {
        String text = String.valueOf(getMessage());
        return new ErrorCondition(
                condition(), text.length() > MAX_DESCRIPTION ? text.substring(0, MAX_DESCRIPTION) + "..." : text);
    }
}

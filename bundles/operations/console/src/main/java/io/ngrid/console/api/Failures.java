package io.ngrid.console.api;

import io.ngrid.api.CodecException;
import io.ngrid.api.ConfigurationException;
import io.ngrid.api.NoQuorumException;
import io.ngrid.api.NodeClosedException;
import io.ngrid.api.NotExecutedException;
import io.ngrid.api.OutcomeUnknownException;
import io.ngrid.api.OverloadedException;
import io.ngrid.api.Printable;
import io.ngrid.api.StorageFullException;
import io.ngrid.api.SubscriptionFullException;
import io.ngrid.console.http.Failure;
import io.ngrid.console.http.HttpException;
import io.ngrid.spi.admin.NotFoundException;
import java.util.Objects;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Translates the exceptions of the management service. */
final class Failures {
    private static final Logger LOG = LoggerFactory.getLogger(Failures.class);

    private Failures() {}

    /** A failed change counts as not executed only if the type of its exception says so. */
    static HttpException translate(RuntimeException e, boolean change) {
        String message = e.getMessage();
        if (e instanceof HttpException http) {
            return http;
        }
        if (e instanceof NotFoundException) {
            return Failure.NOT_FOUND.exception(message);
        }
        if (e instanceof ConfigurationException
                || e instanceof CodecException
                || e instanceof IllegalArgumentException) {
            return Failure.INVALID.exception(message);
        }
        if (e instanceof SubscriptionFullException) { // like a full queue, and no fault of the cluster
            return Failure.REJECTED.exception(message);
        }
        if (e instanceof NoQuorumException
                || e instanceof NodeClosedException
                || e instanceof OverloadedException
                || e instanceof StorageFullException) {
            return Failure.UNAVAILABLE.exception(message);
        }
        if (e instanceof NotExecutedException) {
            return Failure.REJECTED.exception(message);
        }
        if (e instanceof OutcomeUnknownException) {
            return change ? Failure.OUTCOME_UNKNOWN.outcomeUnknown(message) : Failure.UNAVAILABLE.exception(message);
        }
        LOG.warn("a request to the HTTP API failed", Printable.trace(e));
        String text = Objects.requireNonNullElse(message, e.getClass().getName()) + "; see the node's log";
        return change ? Failure.INTERNAL.outcomeUnknown(text) : Failure.INTERNAL.exception(text);
    }
}

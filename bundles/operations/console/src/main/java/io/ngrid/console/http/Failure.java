package io.ngrid.console.http;

import io.ngrid.api.Printable;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The errors of the API. */
public enum Failure {
    INVALID(400),
    UNAUTHENTICATED(401),
    FORBIDDEN(403),
    CROSS_ORIGIN(403),
    NOT_FOUND(404),
    METHOD_NOT_ALLOWED(405),
    REJECTED(409),
    FAILED(409),
    NEEDED(409),
    TOO_LARGE(413),
    UNSUPPORTED_TYPE(415),
    UNKNOWN_HOST(421),
    TOO_MANY_LOGINS(429),
    INTERNAL(500),
    NO_NODE(503),
    UNAVAILABLE(503),
    BUSY(503),
    OUTCOME_UNKNOWN(504);

    private final int status;

    Failure(int status) {
        this.status = status;
    }

    /** Creates the exception for a request that has changed nothing. */
    public HttpException exception(@Nullable String message) {
        return new HttpException(response(message, "not-executed"));
    }

    /** Creates the exception for a change that may have taken effect. */
    public HttpException outcomeUnknown(@Nullable String message) {
        return new HttpException(response(message, "unknown"));
    }

    private Response response(@Nullable String message, String outcome) {
        String code = name().toLowerCase(Locale.ROOT).replace('_', '-');
        return Response.fields(
                status, Map.of("error", code, "message", Printable.message(message), "outcome", outcome));
    }
}

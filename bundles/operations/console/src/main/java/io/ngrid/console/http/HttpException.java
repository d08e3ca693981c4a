package io.ngrid.console.http;

import java.nio.charset.StandardCharsets;

/** Ends a request with an error response. See {@link Failure}. */
public final class HttpException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final transient Response response;

    HttpException(Response response) {
        super(new String(response.body(), StandardCharsets.UTF_8).strip(), null, false, false);
        this.response = response;
    }

    /** Adds a header to the response. */
    public HttpException with(String name, String value) {
        response.with(name, value);
        return this;
    }

    /** The response to send. */
    public Response response() {
        return response;
    }
}

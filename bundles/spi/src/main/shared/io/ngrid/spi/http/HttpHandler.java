package io.ngrid.spi.http;

import java.io.IOException;

/** What a servlet does, without a dependency on a servlet API. */
public interface HttpHandler {
    /**
     * Answers a request with any method. The server calls it on several threads concurrently, and it may block.
     *
     * @throws IOException if the connection fails
     */
    void service(HttpRequest request, HttpResponse response) throws IOException;
}

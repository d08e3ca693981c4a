package io.ngrid.spi.http;

import java.io.IOException;
import java.io.InputStream;
import java.util.Enumeration;
import org.jspecify.annotations.Nullable;

/** A part of {@code HttpServletRequest}. Each method must exist with the same name and parameters in both servlet APIs. */
public interface HttpRequest {
    /** Returns the method, such as {@code GET}. */
    String getMethod();

    /** Returns the part of the decoded path that selected the servlet. */
    String getServletPath();

    /** Returns the decoded path after the servlet's own, or null if there is none. */
    @Nullable
    String getPathInfo();

    /** Returns the query as it was sent, or null if there is none. */
    @Nullable
    String getQueryString();

    /** Whether the connection uses TLS. */
    boolean isSecure();

    /** Returns the IP address of the client. */
    String getRemoteAddr();

    /** Returns the first value of a header, or null. */
    @Nullable
    String getHeader(String name);

    /** Returns all values of a header. */
    Enumeration<String> getHeaders(String name);

    /** Opens the body. The server closes the stream. */
    InputStream getInputStream() throws IOException;
}

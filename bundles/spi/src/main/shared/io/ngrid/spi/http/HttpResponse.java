package io.ngrid.spi.http;

import java.io.IOException;
import java.io.OutputStream;

/** A part of {@code HttpServletResponse}. Each method must exist with the same name and parameters in both servlet APIs. */
public interface HttpResponse {
    /** Sets the status code, which is 200 by default. */
    void setStatus(int status);

    /** Sets a header, and replaces its earlier value. */
    void setHeader(String name, String value);

    /** Sets the media type of the body. */
    void setContentType(String type);

    /** Sets the length of the body in bytes. */
    void setContentLength(int length);

    /** Opens the body. The server closes the stream. */
    OutputStream getOutputStream() throws IOException;
}

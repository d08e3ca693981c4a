package io.ngrid.metrics;

import io.ngrid.spi.http.HttpRequest;
import io.ngrid.spi.http.HttpResponse;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;

/** One request to the servlet without a server. The process tests use real servers. */
final class Exchange {
    final Map<Object, Object> headers = new HashMap<>();
    final ByteArrayOutputStream body = new ByteArrayOutputStream();
    int status = 200;
    String method = "GET";
    String acceptEncoding;
    Runnable beforeBody = () -> {};

    Exchange send(MetricsServlet servlet, String path) throws IOException {
        HttpRequest request = proxy(HttpRequest.class, (self, call, arguments) -> switch (call.getName()) {
            case "getMethod" -> method;
            case "getPathInfo" -> path;
            case "getHeader" -> acceptEncoding;
            default -> throw new UnsupportedOperationException(call.getName());
        });
        servlet.service(request, proxy(HttpResponse.class, (self, call, arguments) -> {
            switch (call.getName()) {
                case "setStatus" -> status = (Integer) arguments[0];
                case "setHeader" -> headers.put(arguments[0], arguments[1]);
                case "setContentType" -> headers.put("Content-Type", arguments[0]);
                case "getOutputStream" -> {
                    beforeBody.run();
                    return body;
                }
                default -> throw new UnsupportedOperationException(call.getName());
            }
            return null;
        }));
        return this;
    }

    String text() {
        return body.toString(StandardCharsets.UTF_8);
    }

    static <T> T proxy(Class<T> type, InvocationHandler handler) {
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler));
    }
}

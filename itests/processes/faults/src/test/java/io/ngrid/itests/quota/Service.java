package io.ngrid.itests.quota;

import java.io.IOException;
import java.io.InputStream;
import java.net.Proxy;
import java.net.URI;
import java.net.URLConnection;

/** The client of the test's HTTP server, whose address is in the system property {@code quota.url}. */
final class Service {
    private Service() {}

    static void call(String kind, String element) throws IOException {
        String path = String.join("/", System.getProperty("quota.node"), kind, element);
        URLConnection connection =
                URI.create(System.getProperty("quota.url") + path).toURL().openConnection(Proxy.NO_PROXY);
        try (InputStream response = connection.getInputStream()) {
            response.readAllBytes();
        }
    }
}

package io.ngrid.console;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.ngrid.console.auth.OriginPolicy;
import io.ngrid.console.http.Request;
import io.ngrid.console.http.Response;
import io.ngrid.spi.admin.Management;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Supplier;

/** The console on the JDK's HTTP server. The users are viewer, manager, admin and nobody; each name is also the password and the role. */
final class ConsoleServer implements AutoCloseable {
    private static final Set<String> USERS = Set.of("viewer", "manager", "admin", "nobody");

    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final HttpServer server;
    private final WebConsole console;

    ConsoleServer(int port, Supplier<Optional<Management>> management) throws IOException {
        console = new WebConsole(
                management,
                (user, password, address) ->
                        Optional.of(Set.of(user)).filter(roles -> USERS.contains(user) && user.equals(password)),
                new OriginPolicy(name -> null));
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), port), 0);
        server.setExecutor(threads);
        server.createContext("/ngrid", this::answer);
        server.start();
    }

    String url() {
        return "http://127.0.0.1:" + server.getAddress().getPort() + "/ngrid/";
    }

    private void answer(HttpExchange exchange) throws IOException {
        try (exchange) {
            URI uri = exchange.getRequestURI();
            Response response = console.handle(new Request(
                    exchange.getRequestMethod(),
                    uri.getPath().substring("/ngrid".length()),
                    Objects.requireNonNullElse(uri.getRawQuery(), ""),
                    false,
                    exchange.getRemoteAddress().getAddress().getHostAddress(),
                    exchange.getRequestHeaders()::getFirst,
                    exchange::getRequestBody));
            response.headers().forEach(exchange.getResponseHeaders()::set);
            exchange.sendResponseHeaders(response.status(), response.body().length);
            exchange.getResponseBody().write(response.body());
        }
    }

    @Override
    public void close() {
        server.stop(0);
        threads.shutdownNow();
    }
}

package io.ngrid.itests.processes;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;

/** An HTTP server that records calls of the path {@code /NODE/KIND/ELEMENT}. A call lasts until the test answers it. */
final class QuotaServer implements AutoCloseable {
    /** @param concurrent the number of open calls at its arrival, including itself */
    record Call(String node, String kind, String element, long nanos, int concurrent) {}

    private record Open(Call call, HttpExchange exchange) {}

    private final HttpServer server;
    private final List<Call> calls = new ArrayList<>();
    private final Deque<Open> open = new ArrayDeque<>();
    private String killed = "";
    private boolean answersAtOnce;

    QuotaServer() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getByName("127.0.0.1"), 0), 0);
        server.createContext("/", this::arrive);
        server.start();
    }

    String url() {
        return "http://127.0.0.1:" + server.getAddress().getPort() + "/";
    }

    private synchronized void arrive(HttpExchange exchange) throws IOException {
        String[] path = exchange.getRequestURI().getPath().split("/", -1);
        Call call = new Call(path[1], path[2], path[3], System.nanoTime(), open.size() + 1);
        calls.add(call);
        if (call.node().equals(killed)) {
            exchange.close();
            return;
        }
        open.add(new Open(call, exchange));
        if (answersAtOnce) {
            answerOldest();
        }
    }

    synchronized void answerOldest() throws IOException {
        try (HttpExchange exchange = open.remove().exchange()) {
            exchange.sendResponseHeaders(204, -1);
        }
    }

    /** Chooses whether calls are answered as they arrive, and answers the open ones if so. */
    synchronized void answerAtOnce(boolean enabled) throws IOException {
        answersAtOnce = enabled;
        while (enabled && !open.isEmpty()) {
            answerOldest();
        }
    }

    /** Ends the calls of a process that no longer exists. */
    synchronized void dropCallsOf(String node) {
        killed = node;
        open.stream()
                .filter(each -> each.call().node().equals(node))
                .forEach(each -> each.exchange().close());
        open.removeIf(each -> each.call().node().equals(node));
    }

    synchronized List<Call> openCalls() {
        return open.stream().map(Open::call).toList();
    }

    synchronized List<Call> calls() {
        return List.copyOf(calls);
    }

    @Override
    public void close() {
        server.stop(0);
    }
}

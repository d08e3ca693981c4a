package com.example.managed;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.ngrid.amqp.AmqpConfig;
import io.ngrid.amqp.AmqpServer;
import io.ngrid.amqp.Authenticator;
import io.ngrid.amqp.server.AmqpServers;
import io.ngrid.api.Codec;
import io.ngrid.api.Codecs;
import io.ngrid.api.ConsumerSettings;
import io.ngrid.api.DistributedQueue;
import io.ngrid.api.NGridConfig;
import io.ngrid.api.NGridNode;
import io.ngrid.jmx.NGridManagement;
import io.ngrid.json.JsonCodecs;
import io.ngrid.node.NGridNodes;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * A managed node that serves its metrics over HTTP, and runs until its standard input ends. The tests use the same server to act as the
 * application, with requests for {@code /app/ACTION/NAME/CODEC}.
 */
public final class Main {
    public record Order(String item, int quantity) {}

    private static final Codec<Order> JSON = JsonCodecs.of(Order.class);

    /** A node shows the fields of an element only while the application references its codec. */
    private static final Codec<Order> KRYO = Codecs.kryo(Main.class.getClassLoader(), Order.class);

    private final NGridNode node;
    private final List<String> handled = new CopyOnWriteArrayList<>();

    private Main(NGridNode node) {
        this.node = node;
    }

    /** The arguments are the ID, the port, the peers and the HTTP port. */
    public static void main(String[] args) throws IOException {
        NGridConfig config = NGridConfig.builder()
                .cluster("shop")
                .nodeId(args[0])
                .port(Integer.parseInt(args[1]))
                .peers(args[2].split(","))
                .dataDirectory(Path.of("data"))
                .build();
        AmqpConfig amqp = AmqpConfig.builder()
                .port(0)
                .authenticator(Authenticator.of("shop", "secret", "admin"))
                .build();
        try (NGridNode node = NGridNodes.start(config);
                AmqpServer server = AmqpServers.start(node, amqp)) {
            NGridManagement management = NGridManagement.start(node);
            management.addServer(server);

            HttpServer http = HttpServer.create(
                    new InetSocketAddress(InetAddress.getLoopbackAddress(), Integer.parseInt(args[3])), 0);
            http.createContext(
                    "/metrics", exchange -> send(exchange, 200, NGridManagement.METRICS_CONTENT_TYPE, management.metrics()));
            http.createContext("/app/", new Main(node)::act);
            http.start();
            System.in.transferTo(OutputStream.nullOutputStream());
            http.stop(0);
        }
    }

    private void act(HttpExchange exchange) throws IOException {
        String[] words = exchange.getRequestURI().getPath().split("/");
        try {
            send(exchange, 200, "text/plain", act(words[2], words[3], words[4]));
        } catch (InterruptedException | RuntimeException e) {
            e.printStackTrace();
            send(exchange, 500, "text/plain", e.toString());
        }
    }

    private String act(String action, String name, String codecName) throws InterruptedException {
        Codec<Order> codec = codecName.equals("json") ? JSON : KRYO;
        Order order = new Order("tea", 3);
        switch (action) {
            case "put" -> node.map(name, Codecs.string(), codec).put("first", order);
            case "publish" -> node.topic(name, codec).publish(order);
            case "offer" -> node.queue(name, codec).put(order);
            case "reject" -> {
                DistributedQueue<Order> queue = node.queue(name, codec);
                queue.put(order);
                queue.receive(Duration.ofMinutes(1), Duration.ofMinutes(1))
                        .orElseThrow()
                        .reject("out of stock");
            }
            case "consume" -> node.queue(name, codec)
                    .consume(ConsumerSettings.DEFAULT, element -> handled.add(name + " " + element));
            case "handled" -> {
                return String.join(
                        "\n",
                        handled.stream()
                                .filter(line -> line.startsWith(name + " "))
                                .map(line -> line.substring(name.length() + 1))
                                .toList());
            }
            default -> throw new IllegalArgumentException(action);
        }
        return "";
    }

    private static void send(HttpExchange exchange, int status, String type, String text) throws IOException {
        try (exchange) {
            exchange.getResponseHeaders().set("Content-Type", type);
            exchange.sendResponseHeaders(status, 0);
            exchange.getResponseBody().write(text.getBytes(StandardCharsets.UTF_8));
        }
    }
}

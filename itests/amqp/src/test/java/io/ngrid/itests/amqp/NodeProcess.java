package io.ngrid.itests.amqp;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;

import io.ngrid.amqp.AmqpConfig;
import io.ngrid.amqp.AmqpServer;
import io.ngrid.amqp.server.AmqpServers;
import io.ngrid.api.NGridConfig;
import io.ngrid.api.NGridNode;
import io.ngrid.node.NGridNodes;
import io.ngrid.spi.admin.NodeAdmin;
import io.ngrid.testkit.Timeouts;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.file.Path;

/** A node with an AMQP server. It answers queries on its standard input, and ends with it. Arguments: ID, port, peers, directory, AMQP port. */
public final class NodeProcess {
    private NodeProcess() {}

    public static void main(String[] args) throws IOException {
        NGridConfig config = Timeouts.config()
                .electionTimeout(Timeouts.SHORT_ELECTION)
                .nodeId(args[0])
                .port(Integer.parseInt(args[1]))
                .peers(args[2].split(",", -1))
                .dataDirectory(Path.of(args[3]))
                .build();
        AmqpConfig amqp = AmqpConfig.builder()
                .port(Integer.parseInt(args[4]))
                .authenticator(Endpoints.LOGIN)
                .build();
        BufferedReader input = new BufferedReader(new InputStreamReader(System.in, UTF_8));
        try (NGridNode node = NGridNodes.start(config);
                AmqpServer unused = AmqpServers.start(node, amqp)) {
            for (String query = input.readLine(); query != null; query = input.readLine()) {
                System.out.println(query + " " + answer(node, query));
            }
        }
    }

    private static Object answer(NGridNode node, String query) {
        return switch (query) {
            case "state" -> node.state();
            case "level" -> node.featureLevel();
            default -> temporaryQueues(node);
        };
    }

    private static String temporaryQueues(NGridNode node) {
        return ((NodeAdmin) node)
                .status().temporaryQueues().stream()
                        .map(each -> each.queue().name())
                        .collect(joining(" "));
    }
}

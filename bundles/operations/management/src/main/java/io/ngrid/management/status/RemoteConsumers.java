package io.ngrid.management.status;

import io.ngrid.api.ClientConnection;
import io.ngrid.api.ClientGateway;
import io.ngrid.api.ClientLink;
import io.ngrid.api.Printable;
import io.ngrid.spi.Units;
import io.ngrid.spi.view.ConsumerReport;
import io.ngrid.spi.view.Latency;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Adds the consumers behind gateways to those that a node reports. The node sees only a gateway's receives, and so
 * misses a consumer that has no credit, or whose selector matches nothing. There is one entry per gateway and queue,
 * so that the size of a report does not depend on the number of clients.
 */
public final class RemoteConsumers {
    private static final Logger LOG = LoggerFactory.getLogger(RemoteConsumers.class);
    private static final int MAX_NAMES = 3;
    private static final int MAX_NAME_LENGTH = 48;
    private static final String SELECTIVE = " with selectors";

    private RemoteConsumers() {}

    /** Replaces the entries of each gateway's own bundle, and keeps their measurements. */
    public static List<ConsumerReport> complete(
            String node, List<ConsumerReport> measured, List<Gateways.Entry> gateways) {
        if (gateways.isEmpty()) {
            return measured;
        }
        try {
            return merge(node, measured, gateways);
        } catch (RuntimeException e) { // the rest of the node's report must still reach its peers
            LOG.warn(
                    "node={} reports no remote consumers, because a gateway has failed to list them",
                    node,
                    Printable.trace(e));
            return measured;
        }
    }

    /**
     * Whether a queue has clients, and each of them leaves the messages that its selector does not match. The description of a report says
     * so before the names of the clients, so that nodes of all versions can read it.
     */
    public static boolean areSelective(List<ConsumerReport> consumers) {
        List<ConsumerReport> remote =
                consumers.stream().filter(report -> report.remote() > 0).toList();
        return !remote.isEmpty()
                && remote.stream()
                        .allMatch(report -> report.bundle().split(":", 2)[0].endsWith(SELECTIVE));
    }

    private static List<ConsumerReport> merge(
            String node, List<ConsumerReport> measured, List<Gateways.Entry> gateways) {
        List<ConsumerReport> all = new ArrayList<>(measured);
        for (Gateways.Entry entry : gateways) {
            Map<String, ConsumerReport> own = new HashMap<>();
            if (!entry.bundle().isEmpty()) { // in plain Java, the entry can also stand for the application
                measured.stream()
                        .filter(consumer -> consumer.bundle().equals(entry.bundle()))
                        .forEach(consumer -> own.put(consumer.queue(), consumer));
                all.removeIf(consumer -> consumer.bundle().equals(entry.bundle()));
            }
            String protocol = entry.gateway().protocol();
            byQueue(entry.gateway())
                    .forEach((queue, clients) -> all.add(clients.report(queue, node, protocol, own.get(queue))));
        }
        return all;
    }

    private static Map<String, Clients> byQueue(ClientGateway gateway) {
        Map<String, Clients> queues = new HashMap<>();
        for (ClientConnection connection : gateway.connections()) {
            for (ClientLink link : connection.links()) {
                if (link.role() == ClientLink.Role.CONSUMER && !link.queue().isEmpty()) {
                    queues.computeIfAbsent(link.queue(), queue -> new Clients()).add(connection, link);
                }
            }
        }
        return queues;
    }

    /** The consumers of one queue, and the first of their clients' names in alphabetical order. */
    private static final class Clients {
        private final TreeSet<String> names = new TreeSet<>();
        private boolean moreNames;
        private boolean selective = true;
        private int count;

        void add(ClientConnection connection, ClientLink link) {
            count++;
            selective &= !link.selector().isEmpty() && link.topic().isEmpty(); // a subscription keeps only matches
            names.add(connection.clientId().isEmpty() ? connection.remoteAddress() : connection.clientId());
            if (names.size() > MAX_NAMES) {
                names.remove(names.last());
                moreNames = true;
            }
        }

        ConsumerReport report(String queue, String node, String protocol, @Nullable ConsumerReport measured) {
            String description = Units.count(count, protocol + " consumer") + (selective ? SELECTIVE : "") + ": "
                    + String.join(", ", names.stream().map(Clients::shortened).toList())
                    + (moreNames ? " and others" : "");
            return measured == null
                    ? new ConsumerReport(queue, node, description, -1, Latency.NONE, count, 0, -1, 0)
                    : new ConsumerReport(
                            queue,
                            node,
                            description,
                            measured.idleMillis(),
                            measured.handling(),
                            count,
                            measured.held(),
                            measured.longestSequence(),
                            measured.longestMillis());
        }

        private static String shortened(String name) {
            String text = Printable.value(name);
            return text.codePointCount(0, text.length()) <= MAX_NAME_LENGTH
                    ? text
                    : text.substring(0, text.offsetByCodePoints(0, MAX_NAME_LENGTH)) + "...";
        }
    }
}

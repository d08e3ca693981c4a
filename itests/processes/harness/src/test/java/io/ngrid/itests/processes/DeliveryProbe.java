package io.ngrid.itests.processes;

import io.ngrid.api.Codecs;
import io.ngrid.api.ConfigurationException;
import io.ngrid.api.Delivery;
import io.ngrid.api.DeliverySettings;
import io.ngrid.api.DistributedMap;
import io.ngrid.api.DistributedQueue;
import io.ngrid.api.MapSettings;
import io.ngrid.api.NGridNode;
import io.ngrid.api.OperationId;
import io.ngrid.api.QueueSettings;
import io.ngrid.spi.view.NodeStatus;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The state of a {@link DeliveryFixture} that {@link ClusterDump} does not show, as sorted lines {@code ASPECT NAME DETAILS}. Attempts and
 * producer IDs can only be observed by using them, so a probe consumes the data and runs once per cluster.
 */
final class DeliveryProbe {
    private final NGridNode node;
    private final List<String> lines = new ArrayList<>();

    private DeliveryProbe(NGridNode node) {
        this.node = node;
    }

    static List<String> of(NGridNode node) throws InterruptedException {
        DeliveryProbe probe = new DeliveryProbe(node);
        NodeStatus status = NodeAccess.of(node).statusNow();
        for (QueueSettings queue : node.queues()) {
            if (status.deadLetterQueues().stream().noneMatch(dead -> dead.name().equals(queue.name()))) {
                probe.queue(queue, ClusterDump.view(status, queue.name()).deliveries());
            }
        }
        node.maps().forEach(probe::map);
        for (String prefix : DeliveryFixture.PREFIXES) {
            probe.attempts(prefix + "-orders");
            probe.attempts(prefix + "-strict");
            probe.producers(prefix);
            String name = prefix + "-deleted";
            probe.deleted(
                    name + " queue", () -> node.queue(name, Codecs.bytes()).add(new byte[1]));
            probe.deleted(
                    name + " map",
                    () -> node.map(name, Codecs.bytes(), Codecs.bytes()).put(new byte[1], new byte[1]));
        }
        return probe.lines.stream().sorted().toList();
    }

    private void queue(QueueSettings queue, NodeStatus.DeliveryView counts) {
        String name = queue.name();
        DeliverySettings settings = queue.deliveries();
        lines.add("settings " + name + " max.deliveries=" + settings.maxDeliveries() + " element.ttl="
                + settings.elementTtl() + " capacity.bytes=" + settings.capacityBytes() + " strict=" + settings.strict()
                + " dead.letters=" + counts.deadLetters());
        lines.add("waiting " + name + " delayed=" + counts.delayed() + " dead=" + counts.dead());
        lines.add("totals " + name + " acked=" + counts.acked() + " expired=" + counts.expired() + " dropped="
                + counts.dropped() + " redelivered=" + counts.redelivered());
        NodeAccess.of(node)
                .held(name)
                .forEach(held -> lines.add("in-flight " + name + " sequence=" + held.sequence() + " attempt="
                        + held.attempt() + " node=" + held.node()));
        ClusterDump.open(node, queue)
                .deadLetters(0, 100)
                .forEach(letter -> lines.add("dead-letter " + name + " attempts=" + letter.attempts() + " node="
                        + letter.node() + " reason=" + letter.reason()));
    }

    /** A key that no longer encodes to its stored bytes shows as version 0. */
    private void map(MapSettings settings) {
        DistributedMap<Object, Object> map = ClusterDump.open(node, settings);
        lines.add("settings " + settings.name() + " ttl=" + settings.ttl());
        lines.add("versions " + settings.name() + " "
                + map.keySet().stream()
                        .map(key -> map.getVersioned(key).version())
                        .sorted()
                        .toList());
    }

    private void attempts(String name) throws InterruptedException {
        DistributedQueue<String> queue = node.queue(name, Codecs.string());
        lines.add("attempts " + name + " " + drain(queue));
        lines.add("redrive " + name + " " + queue.redrive(100) + " " + drain(queue));
    }

    private static List<String> drain(DistributedQueue<String> queue) throws InterruptedException {
        List<String> received = new ArrayList<>();
        while (true) {
            Optional<Delivery<String>> next = queue.receive(Duration.ZERO, Delivery.MAX_LEASE);
            if (next.isEmpty()) {
                return received;
            }
            received.add(next.get().element() + "=" + next.get().attempt());
            next.get().ack();
        }
    }

    /** Repeats each producer's last operation on the emptied queue: a remembered one adds nothing. */
    private void producers(String prefix) {
        DistributedQueue<String> queue = node.queue(prefix + "-produced", Codecs.string());
        queue.clear();
        lines.add("producers " + prefix
                + " refused=" + queue.offer("refused", last(prefix + "-refused"))
                + " accepted=" + queue.offer("accepted", last(prefix + "-accepted"))
                + " atomic="
                + node.atomically(last(prefix + "-atomic"), List.of(queue.offering("atomic")))
                        .status()
                + " added=" + queue.browse(0, 10));
    }

    private static OperationId last(String producer) {
        return new OperationId(producer, DeliveryFixture.LAST_OPERATION);
    }

    private void deleted(String name, Runnable use) {
        try {
            use.run();
            lines.add("deleted " + name + " created again");
        } catch (ConfigurationException e) {
            lines.add("deleted " + name + " refused");
        }
    }
}

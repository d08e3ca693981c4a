package io.ngrid.itests.processes;

import io.ngrid.api.Codecs;
import io.ngrid.api.DistributedLock;
import io.ngrid.api.DistributedQueue;
import io.ngrid.api.ElementState;
import io.ngrid.api.HeldLock;
import io.ngrid.api.NGridNode;
import io.ngrid.api.OfferResult;
import io.ngrid.api.QueueAdmin;
import io.ngrid.api.QueueElement;
import io.ngrid.api.QueueSettings;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;

/** Like {@link DeliveryProbe}, for the {@link OptionsFixture} and {@link ChangedAtLevel10}. */
final class OptionsProbe {
    private final NGridNode node;
    private final List<String> lines = new ArrayList<>();

    private OptionsProbe(NGridNode node) {
        this.node = node;
    }

    static List<String> of(NGridNode node) {
        OptionsProbe probe = new OptionsProbe(node);
        for (QueueSettings queue : node.queues()) {
            if (queue.name().matches("changed-[^.]*|.*-(keyed|leased|unique|paused|edited|shared|json[^.]*)")) {
                probe.queue(queue);
            }
        }
        for (String prefix : DeliveryFixture.PREFIXES) {
            probe.order(prefix + "-keyed");
            probe.duplicates(prefix + "-unique");
        }
        probe.order("changed-redrive");
        probe.order("changed-retry");
        probe.locks();
        return probe.lines.stream().sorted().toList();
    }

    private void queue(QueueSettings settings) {
        String name = settings.name();
        QueueAdmin<Object> admin = ClusterDump.open(node, settings).admin();
        lines.add("options " + name + " dedup.window=" + settings.deliveries().dedupWindow() + " paused="
                + admin.isPaused());
        for (ElementState state : ElementState.values()) {
            List<Long> sequences = new ArrayList<>();
            for (long from = 0; from >= 0; ) {
                var page = admin.list(state, from, QueueAdmin.MAX_PAGE);
                for (QueueElement<Object> element : page.elements()) {
                    sequences.add(element.sequence());
                    lines.add("element " + name + " " + ClusterDump.text(element.element()) + " key="
                            + element.orderingKey().orElse("") + " headers=" + new TreeMap<>(element.headers())
                            + " attempts=" + element.attempts() + " dead=" + (state == ElementState.DEAD));
                }
                from = page.next().orElse(-1);
            }
            if (!sequences.isEmpty()) {
                lines.add("sequences " + name + " " + state + " " + sequences);
            }
        }
    }

    /** Each poll makes the next element of its key ready. */
    private void order(String name) {
        DistributedQueue<String> queue = node.queue(name, Codecs.string());
        List<String> polled = new ArrayList<>();
        for (String element = queue.poll(); element != null; element = queue.poll()) {
            polled.add(element);
        }
        lines.add("order " + name + " " + polled);
    }

    private void duplicates(String name) {
        for (String key : OptionsFixture.DEDUPLICATION_KEYS) {
            OfferResult result = node.queue(name, Codecs.string()).offer("again", OptionsFixture.unique(key));
            lines.add("repeated " + name + " " + key + " " + result.status());
            lines.add("sequences " + name + " of key " + key + " " + result.sequence());
        }
    }

    private void locks() {
        NodeAccess.of(node)
                .locks()
                .forEach(lock -> lines.add("holder " + lock.name() + " token=" + lock.token() + " node=" + lock.node()
                        + " lease=" + lock.leaseMillis()));
        try (HeldLock next =
                node.lock("probe", DistributedLock.MAX_LEASE).tryAcquire().orElseThrow()) {
            lines.add("next-token " + next.token());
        }
    }
}

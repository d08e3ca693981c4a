package io.ngrid.itests.processes;

import io.ngrid.api.Codecs;
import io.ngrid.api.ConsumerSettings;
import io.ngrid.api.DistributedQueue;
import io.ngrid.api.NGridNode;
import io.ngrid.api.OfferOptions;
import io.ngrid.api.QueueConsumer;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * The commands of a {@link PlainNode} for {@link StalePrefetchIT}. Each prints "keyed-work READY", the number of ready
 * elements, except the two that open the gate.
 *
 * <pre>
 * keyed-work offer    offers KEY=old and then KEY=new for each ordering key
 * keyed-work start L  starts a prefetching worker with lease L, whose handler prints "began ELEMENT" and waits at the gate
 * keyed-work open     opens the gate
 * keyed-work freeze   opens the gate, and the waiting handler stops this process just before it returns
 * keyed-work last     closes the worker, and then offers "last"
 * keyed-work ready    does nothing else
 * </pre>
 */
final class GatedWorker {
    static final int KEYS = 20;

    private static final CompletableFuture<Boolean> FREEZE = new CompletableFuture<>();

    private static QueueConsumer worker;

    private GatedWorker() {}

    static void run(NGridNode node, String[] command) {
        String step = command[1];
        if (step.equals("open") || step.equals("freeze")) {
            FREEZE.complete(step.equals("freeze"));
            return;
        }
        DistributedQueue<String> updates = node.queue("updates", Codecs.string());
        if (step.equals("offer")) {
            for (String value : List.of("old", "new")) {
                for (int key = 0; key < KEYS; key++) {
                    updates.offer(key + "=" + value, OfferOptions.NONE.withOrderingKey("key-" + key));
                }
            }
        } else if (step.equals("start")) {
            ConsumerSettings settings =
                    ConsumerSettings.DEFAULT.withPrefetch(KEYS).withLease(Duration.parse(command[2]));
            worker = QueueConsumer.start(updates, settings, GatedWorker::handle);
        } else if (step.equals("last")) {
            worker.close();
            updates.offer("last");
        }
        PlainNode.print("keyed-work " + updates.size());
    }

    private static void handle(String element) {
        PlainNode.print("began " + element);
        if (FREEZE.join()) {
            FREEZE.obtrudeValue(false);
            Signal.STOP.send(ProcessHandle.current().pid());
        }
    }
}

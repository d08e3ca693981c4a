package io.ngrid.itests.processes.planted;

import io.ngrid.api.Codecs;
import io.ngrid.api.DistributedQueue;
import io.ngrid.api.NGridNode;
import java.time.Duration;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/** Puts elements into the states that only an application can produce: five dead, one in flight and one delayed. */
@Component(service = {})
public class Planter {
    public static final String QUEUE = "page-planted";
    public static final String REASON = "<b class=injected>bad amount</b>";
    private static final Duration LONG = Duration.ofHours(1);

    @Activate
    public Planter(@Reference NGridNode node) throws InterruptedException {
        DistributedQueue<String> queue = node.queue(QUEUE, Codecs.string());
        for (int i = 1; i <= 5; i++) {
            queue.add("dead-" + i);
            queue.receive(LONG, LONG).orElseThrow().reject(REASON);
        }
        queue.add("held");
        var _ = queue.receive(LONG, LONG).orElseThrow();
        queue.offerDelayed("delayed", LONG);
    }
}

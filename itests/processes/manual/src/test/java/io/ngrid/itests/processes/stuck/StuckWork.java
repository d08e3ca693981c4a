package io.ngrid.itests.processes.stuck;

import io.ngrid.api.Codecs;
import io.ngrid.api.DistributedQueue;
import io.ngrid.api.NGridNode;
import io.ngrid.api.OfferOptions;
import java.time.Duration;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/** Plants dead letters with two causes in one queue, and two elements that wait for a failing one in another. */
@Component(service = {})
public class StuckWork {
    public static final String DEAD = "page-causes";
    public static final String BLOCKED = "page-blocked";
    private static final Duration LONG = Duration.ofHours(1);

    @Activate
    public StuckWork(@Reference NGridNode node) throws InterruptedException {
        DistributedQueue<String> dead = node.queue(DEAD, Codecs.string());
        for (int i = 1; i <= 3; i++) {
            dead.add("order-" + i);
            dead.receive(LONG, LONG).orElseThrow().reject(i == 2 ? "<b class=injected>" : "no customer " + i);
        }
        DistributedQueue<String> blocked = node.queue(BLOCKED, Codecs.string());
        for (int i = 1; i <= 3; i++) {
            var _ = blocked.offer("payment-" + i, OfferOptions.NONE.withOrderingKey("account"));
        }
        for (int attempt = 1; attempt <= 8; attempt++) {
            blocked.receive(LONG, LONG).orElseThrow().nack(attempt < 8 ? Duration.ZERO : LONG, "the bank is closed");
        }
    }
}

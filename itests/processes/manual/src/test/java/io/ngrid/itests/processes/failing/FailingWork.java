package io.ngrid.itests.processes.failing;

import io.ngrid.api.Codecs;
import io.ngrid.api.ConsumerSettings;
import io.ngrid.api.DistributedQueue;
import io.ngrid.api.NGridNode;
import io.ngrid.api.QueueConsumer;
import java.time.Duration;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;

/** Plants three dead letters: a rejected one, one whose stack trace is only in a log, and one that keeps its trace. */
@Component(service = {})
public class FailingWork {
    public static final String QUEUE = "page-failing";
    private static final Duration LONG = Duration.ofHours(1);

    private final QueueConsumer worker;

    @Activate
    public FailingWork(@Reference NGridNode node) throws InterruptedException {
        DistributedQueue<String> queue = node.queue(QUEUE, Codecs.string());
        queue.add("rejected");
        queue.receive(LONG, LONG).orElseThrow().reject("no address");
        queue.add("logged");
        queue.receive(LONG, LONG).orElseThrow().reject("IOException: timeout [stack trace on node-7]");
        queue.add("thrown");
        worker = queue.consume(ConsumerSettings.DEFAULT, element -> {
            throw new IllegalStateException("<b class=injected>");
        });
    }

    @Deactivate
    public void stop() {
        worker.close();
    }
}

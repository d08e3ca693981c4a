package io.ngrid.itests.processes;

import io.ngrid.api.Codecs;
import io.ngrid.api.DistributedQueue;
import io.ngrid.api.ElementState;
import io.ngrid.api.NGridNode;

/** The changes of single elements, for {@link Release#LEVEL_7}, which lacks the classes of the {@link OptionsFixture}. */
final class ElementsFixture {
    private ElementsFixture() {}

    static void write(NGridNode node, String prefix) throws InterruptedException {
        DistributedQueue<String> paused = node.queue(prefix + "-paused", Codecs.string());
        paused.add("ready");
        paused.admin().pause();

        DistributedQueue<String> queue = node.queue(prefix + "-edited", Codecs.string());
        queue.add("deleted");
        queue.admin().delete(first(queue, ElementState.READY));
        queue.add("moved");
        queue.admin().move(first(queue, ElementState.READY), paused.name());
        queue.add("retried");
        queue.receive(java.time.Duration.ZERO, io.ngrid.api.Delivery.MAX_LEASE).orElseThrow().reject("rejected by mistake");
        queue.admin().retry(first(queue, ElementState.DEAD));
        queue.offerDelayed("delivered early", DeliveryFixture.DELAY);
        queue.admin().deliverNow(first(queue, ElementState.DELAYED));
        queue.admin().pause();
        queue.admin().resume();
    }

    private static long first(DistributedQueue<String> queue, ElementState state) {
        return queue.admin().list(state, 0, 1).elements().get(0).sequence();
    }
}

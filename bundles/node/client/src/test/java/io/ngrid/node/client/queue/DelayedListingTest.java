package io.ngrid.node.client.queue;

import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.api.ElementPage;
import io.ngrid.api.OfferOptions;
import io.ngrid.api.QueueElement;
import io.ngrid.node.client.OneNodeGrid;
import io.ngrid.node.command.Query;
import io.ngrid.node.rpc.Request;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class DelayedListingTest {
    @Test
    void blockedAndScheduledElementsAreListedApart() {
        try (OneNodeGrid grid = new OneNodeGrid()) {
            ClusterQueue<String> queue = grid.queue("jobs");
            for (int i = 0; i < 3; i++) {
                queue.offer("keyed", OfferOptions.NONE.withOrderingKey("a"));
                queue.offer("later", OfferOptions.NONE.withDelay(Duration.ofDays(1)));
            }

            ElementPage<String> first = queue.admin().listBlocked(0, 1);
            ElementPage<String> second = queue.admin().listBlocked(first.next().orElseThrow(), 1);
            assertThat(first.elements()).extracting(QueueElement::sequence).containsExactly(3L);
            assertThat(second.elements()).extracting(QueueElement::sequence).containsExactly(5L);
            assertThat(second.next()).isEmpty();
            assertThat(queue.admin().listScheduled(0, 9).elements())
                    .extracting(QueueElement::sequence)
                    .containsExactly(2L, 4L, 6L);

            assertThat(second.elements().get(0).blockedBy()).hasValue(1);
            assertThat(grid.requests())
                    .anyMatch(request -> request instanceof Request.Read read && read.query() instanceof Query.Delayed);
        }
    }
}

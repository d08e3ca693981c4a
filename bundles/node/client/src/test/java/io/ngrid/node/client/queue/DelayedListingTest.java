package io.ngrid.node.client.queue;

import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.api.ElementPage;
import io.ngrid.api.OfferOptions;
import io.ngrid.api.QueueElement;
import io.ngrid.node.client.OneNodeGrid;
import io.ngrid.node.command.Query;
import io.ngrid.node.rpc.Request;
import io.ngrid.spi.ReplayLevels;
import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DelayedListingTest {
    @ParameterizedTest
    @ValueSource(ints = {ReplayLevels.DIAGNOSIS - 1, ReplayLevels.DIAGNOSIS})
    void blockedAndScheduledElementsAreListedApartWithQueriesThatTheLeaderKnows(int level) {
        try (OneNodeGrid grid = new OneNodeGrid()) {
            grid.raiseLevel(level);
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

            boolean current = level == ReplayLevels.DIAGNOSIS;
            assertThat(second.elements().get(0).blockedBy().orElse(0)).isEqualTo(current ? 1 : 0);
            assertThat(grid.sentRequests.stream()
                            .anyMatch(request ->
                                    request instanceof Request.Read read && read.query() instanceof Query.Delayed))
                    .isEqualTo(current);
        }
    }
}

package io.ngrid.node.state;

import static io.ngrid.node.state.TestGrid.offer;
import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.api.DeliverySettings;
import io.ngrid.api.OfferOptions;
import io.ngrid.api.QueueSettings;
import io.ngrid.node.command.CatalogAction;
import io.ngrid.node.command.DeliveryAction;
import io.ngrid.node.command.DeliveryRef;
import io.ngrid.node.command.Envelope;
import io.ngrid.node.command.QueueAction;
import io.ngrid.node.command.Result;
import io.ngrid.node.state.queue.QueueTimes;
import io.ngrid.node.state.queue.ReadOnlyQueue;
import io.ngrid.spi.ReplayLevels;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** [Q48] */
class KeptExpiredTest {
    private static final long SECOND = 1_000_000_000L;
    private static final DeliverySettings KEPT =
            DeliverySettings.UNSET.withElementTtl(Duration.ofSeconds(10)).withDeadLetterExpired(true);

    private final TestGrid grid = TestGrid.withSession();

    @BeforeEach
    void create() {
        grid.upgradeTo(ReplayLevels.CONVENTIONS);
        grid.run(new CatalogAction.CreateQueue(QueueSettings.of("q", "bytes").with(KEPT)));
    }

    private ReadOnlyQueue queue(String name) {
        return Objects.requireNonNull(grid.state.queue(name));
    }

    private void pass(long seconds) {
        grid.advance(seconds * SECOND);
        grid.tick();
    }

    private void offerWith(OfferOptions options) {
        grid.run(new QueueAction.OfferWith(
                "q", Envelope.wrap(new byte[1], options), null, options.delay().toNanos()));
    }

    private DeliveryRef lease() {
        Result.Received received = (Result.Received) grid.run(new DeliveryAction.Receive("q", 1, 60 * SECOND));
        return new DeliveryRef("q", received.queue(), received.sequences().get(0), received.receipt());
    }

    @Test
    void everyKindOfWaitingElementBecomesADeadLetterThatCanBeRedriven() {
        grid.run(offer("q", "a", "b"));
        offerWith(OfferOptions.NONE.withPriority(9));
        offerWith(OfferOptions.NONE.withOrderingKey("k"));
        offerWith(OfferOptions.NONE.withOrderingKey("k"));
        offerWith(OfferOptions.NONE.withDelay(Duration.ofSeconds(5)));
        offerWith(OfferOptions.NONE.withTimeToLive(Duration.ofSeconds(2)));

        pass(3);
        assertThat(queue("q.dlq").size()).isEqualTo(1);
        pass(20);

        assertThat(queue("q").totalSize()).isZero();
        assertThat(queue("q").totals().expired()).isZero();
        assertThat(grid.run(new DeliveryAction.Redrive("q", 100))).isEqualTo(new Result.Count(7));
        pass(60);
        assertThat(queue("q").totalSize()).isEqualTo(7);
        assertThat(grid.elements(grid.run(new QueueAction.Poll("q", 3)))).contains("a", "b");
    }

    @Test
    void anElementThatExpiresWithItsConsumerIsKeptToo() {
        grid.run(offer("q", "released", "abandoned"));
        DeliveryRef released = lease();
        DeliveryRef abandoned = lease();
        pass(20);

        grid.run(new DeliveryAction.Nack(released, 0, false, ""));
        grid.run(new DeliveryAction.Abandon(abandoned, DeliveryAction.Abandon.Cause.EXPIRED, 0));

        assertThat(queue("q.dlq").size()).isEqualTo(2);
    }

    @Test
    void aPublicationThatIsDelayedBeyondTheTtlIsKept() {
        grid.run(new CatalogAction.CreateQueue(QueueSettings.of("topic:t", "bytes")));
        grid.run(new CatalogAction.CreateQueue(QueueSettings.of("t.s", "bytes").with(KEPT.withTopic("t"))));
        grid.run(new QueueAction.OfferDelayed("topic:t", List.of(new byte[1]), 30 * SECOND));

        pass(40);

        assertThat(queue("t.s").totalSize()).isZero();
        assertThat(queue("t.s.dlq").size()).isEqualTo(1);
    }

    @Test
    @Tag("slow")
    void expiryAddsNoDeadLetterBeyondTheLimit() {
        int batch = 10_000;
        for (long left = DeliveryExecution.MAX_KEPT_EXPIRED - 1; left > 0; left -= batch) {
            grid.run(new DeliveryAction.AddDeadLetters(
                    "q", Collections.nCopies((int) Math.min(batch, left), new byte[0]), ""));
        }
        grid.run(offer("q", "kept", "dropped", "dropped"));

        pass(20);

        assertThat(queue("q.dlq").size()).isEqualTo(DeliveryExecution.MAX_KEPT_EXPIRED);
        assertThat(queue("q").totals().expired()).isEqualTo(2);
    }

    @Test
    void countsTheElementsThatATtlWouldEnd() {
        grid.run(new CatalogAction.DefineQueue(QueueSettings.of("q", "bytes"), true));
        grid.run(offer("q", "in flight", "old", "old"));
        offerWith(OfferOptions.NONE.withOrderingKey("k"));
        offerWith(OfferOptions.NONE.withOrderingKey("k"));
        lease();
        pass(20);
        grid.run(offer("q", "new"));

        assertThat(QueueTimes.countOfferedBy(queue("q"), grid.now() - 10 * SECOND))
                .isEqualTo(4);

        grid.run(new CatalogAction.DefineQueue(QueueSettings.of("q", "bytes").with(KEPT), true));
        pass(1);
        assertThat(queue("q.dlq").size()).isEqualTo(4);
    }
}

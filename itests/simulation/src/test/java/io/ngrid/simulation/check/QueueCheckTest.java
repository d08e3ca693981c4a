package io.ngrid.simulation.check;

import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.simulation.check.Call.Clear;
import io.ngrid.simulation.check.Call.Flag;
import io.ngrid.simulation.check.Call.NotExecuted;
import io.ngrid.simulation.check.Call.Offer;
import io.ngrid.simulation.check.Call.Peek;
import io.ngrid.simulation.check.Call.Poll;
import io.ngrid.simulation.check.Call.Unknown;
import io.ngrid.simulation.check.Call.Values;
import io.ngrid.simulation.check.Finding.Kind;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class QueueCheckTest {
    private static void assertValid(HistoryBuilder builder) {
        assertThat(builder.check()).isEmpty();
        assertThat(BruteForce.accepts(builder.history())).isTrue();
    }

    private static void assertAnomaly(Kind kind, HistoryBuilder builder) {
        assertThat(builder.check()).extracting(Finding::kind).contains(kind);
        assertThat(BruteForce.accepts(builder.history())).isFalse();
    }

    @Test
    void acceptsAnyOrderOfConcurrentCalls() {
        assertValid(new HistoryBuilder()
                .offer("a", 1, 9, 1)
                .offer("b", 1, 9, 2)
                .poll("c", 2, 8, 2)
                .poll("d", 2, 8, 1));
        assertValid(new HistoryBuilder()
                .offer("a", 1, 9, 1)
                .poll("b", 2, 3)
                .poll("b", 4, 5, 1)
                .poll("b", 6, 7));
    }

    @Test
    void detectsLostElement() {
        assertAnomaly(Kind.LOST, new HistoryBuilder().offer("a", 1, 2, 1).poll("b", 3, 4));
        assertAnomaly(
                Kind.LOST,
                new HistoryBuilder().offer("a", 1, 2, 1).offer("a", 3, 4, 2).poll("b", 5, 6, 2));
        assertAnomaly(
                Kind.LOST,
                new HistoryBuilder().offer("a", 1, 2, 1, 2).poll("b", 5, 6, 1).poll("b", 7, 8));
    }

    @Test
    void unknownPollExplainsAtMostItsMaximum() {
        assertValid(new HistoryBuilder()
                .offer("a", 1, 2, 1)
                .unknownPoll("b", 2, 9, 1)
                .poll("c", 4, 5));
        assertValid(new HistoryBuilder()
                .offer("a", 1, 2, 1, 2, 3)
                .unknownPoll("b", 2, 9, 2)
                .poll("c", 4, 5, 3));
        assertAnomaly(
                Kind.LOST,
                new HistoryBuilder()
                        .offer("a", 1, 2, 1, 2)
                        .unknownPoll("b", 2, 9, 1)
                        .poll("c", 4, 5));
        assertAnomaly(
                Kind.LOST,
                new HistoryBuilder().offer("a", 1, 2, 1).poll("c", 4, 5).unknownPoll("b", 6, 9, 1));
        assertAnomaly(
                Kind.LOST,
                new HistoryBuilder()
                        .offer("a", 1, 2, 1)
                        .unknownPoll("b", 2, 5, 1)
                        .poll("b", 6, 7, 1)
                        .poll("b", 8, 9)
                        .offer("a", 3, 4, 2));
    }

    @Test
    void detectsDuplicateDelivery() {
        assertAnomaly(
                Kind.DOUBLED,
                new HistoryBuilder().offer("a", 1, 2, 1).poll("b", 3, 4, 1).poll("c", 3, 4, 1));
        assertAnomaly(Kind.DOUBLED, new HistoryBuilder().offer("a", 1, 2, 1).pollBatch("b", 3, 4, 2, 1, 1));
    }

    @Test
    void detectsInventedElement() {
        assertAnomaly(Kind.INVENTED, new HistoryBuilder().poll("b", 3, 4, 7));
        assertAnomaly(Kind.INVENTED, new HistoryBuilder().poll("b", 3, 4, 7).offer("a", 5, 6, 7));
        assertAnomaly(
                Kind.INVENTED,
                new HistoryBuilder().notExecutedOffer("a", 1, 2, 7).poll("b", 3, 4, 7));
        assertAnomaly(
                Kind.INVENTED,
                new HistoryBuilder()
                        .capacity(1)
                        .offer("a", 1, 2, 1)
                        .offerToFullQueue("a", 3, 4, 7)
                        .poll("b", 5, 6, 1)
                        .peek("b", 7, 8, 7));
    }

    @Test
    void detectsReordering() {
        assertAnomaly(
                Kind.OUT_OF_ORDER,
                new HistoryBuilder()
                        .offer("a", 1, 2, 1)
                        .offer("b", 3, 4, 2)
                        .poll("c", 5, 6, 2)
                        .poll("c", 7, 8, 1));
        assertAnomaly(
                Kind.OUT_OF_ORDER,
                new HistoryBuilder().offer("a", 1, 9, 1, 2).poll("c", 5, 6, 2).poll("c", 7, 8, 1));
        assertAnomaly(
                Kind.OUT_OF_ORDER, new HistoryBuilder().offer("a", 1, 2, 1, 2).pollBatch("c", 5, 6, 2, 2, 1));
    }

    @Test
    void overlappingOffersKeepSessionOrder() {
        assertValid(new HistoryBuilder()
                .offer("a", 1, 9, 1)
                .offer("a", 1, 9, 2)
                .poll("c", 5, 6, 1)
                .poll("c", 7, 8, 2));
        assertAnomaly(
                Kind.OUT_OF_ORDER,
                new HistoryBuilder()
                        .offer("a", 1, 9, 1)
                        .offer("a", 1, 9, 2)
                        .poll("c", 5, 6, 2)
                        .poll("c", 7, 8, 1));
        assertValid(new HistoryBuilder()
                .call("a", 1, 9, new Offer("q", List.of(1L), true), new Flag(true))
                .offer("a", 1, 9, 2)
                .poll("c", 5, 6, 2)
                .poll("c", 7, 8, 1)); // a blocking offer is exempt from session order
    }

    @Test
    void sessionReadsItsOwnWrites() {
        assertValid(new HistoryBuilder().offer("a", 1, 9, 1).size("a", 2, 3, 1));
        assertAnomaly(Kind.WRONG_SIZE, new HistoryBuilder().offer("a", 1, 9, 1).size("a", 2, 3, 0));
        assertValid(new HistoryBuilder().offer("a", 1, 9, 1).size("b", 2, 3, 0));
        assertValid(new HistoryBuilder()
                .unknownOffer("a", 1, 2, 1)
                .size("a", 3, 4, 0)
                .poll("b", 5, 6, 1)); // the offer was abandoned
    }

    @Test
    void batchOffersAreAtomic() {
        assertValid(
                new HistoryBuilder().offer("a", 1, 9, 1, 2).offer("b", 1, 9, 3).pollBatch("c", 5, 6, 3, 3, 1, 2));
        assertAnomaly(
                Kind.OUT_OF_ORDER,
                new HistoryBuilder().offer("a", 1, 9, 1, 2).offer("b", 1, 9, 3).pollBatch("c", 5, 6, 3, 1, 3, 2));
        assertAnomaly(
                Kind.WRONGLY_EMPTY, new HistoryBuilder().offer("a", 1, 9, 1, 2).pollBatch("c", 5, 6, 2, 1));
    }

    @Test
    void detectsFalseEmptyResult() {
        assertAnomaly(
                Kind.WRONGLY_EMPTY,
                new HistoryBuilder().offer("a", 1, 2, 1).poll("b", 3, 4).poll("b", 5, 6, 1));
        assertAnomaly(
                Kind.WRONGLY_EMPTY,
                new HistoryBuilder()
                        .offer("a", 1, 2, 1)
                        .offer("a", 3, 4, 2)
                        .poll("b", 3, 6)
                        .poll("b", 5, 7, 1)
                        .poll("b", 8, 9, 2));
        assertValid(new HistoryBuilder()
                .offer("a", 1, 2, 1)
                .offer("a", 5, 6, 2)
                .poll("b", 3, 6)
                .poll("c", 4, 5, 1)
                .poll("b", 8, 9, 2));
    }

    @Test
    void unknownOffersTakeEffectLateOrNever() {
        assertValid(
                new HistoryBuilder().unknownOffer("a", 1, 2, 1).poll("b", 3, 4).poll("b", 5, 6, 1));
        assertValid(new HistoryBuilder()
                .unknownOffer("a", 1, 2, 1)
                .offer("b", 3, 4, 2)
                .poll("b", 5, 6, 2)
                .poll("b", 7, 8));
        assertAnomaly(
                Kind.DOUBLED,
                new HistoryBuilder()
                        .unknownOffer("a", 1, 2, 1)
                        .poll("b", 3, 4, 1)
                        .poll("b", 5, 6, 1));
    }

    @Test
    void unknownOfferKeepsSessionOrder() {
        assertAnomaly(
                Kind.OUT_OF_ORDER,
                new HistoryBuilder()
                        .unknownOffer("a", 1, 2, 1)
                        .offer("a", 3, 4, 2)
                        .poll("b", 5, 6, 2)
                        .poll("b", 7, 8, 1));
    }

    @Test
    void checksCapacity() {
        assertValid(new HistoryBuilder()
                .capacity(2)
                .offer("a", 1, 2, 1, 2)
                .offerToFullQueue("a", 3, 4, 3)
                .poll("a", 5, 6, 1)
                .offer("a", 7, 8, 4));
        assertAnomaly(
                Kind.WRONG_SIZE,
                new HistoryBuilder().capacity(2).offer("a", 1, 2, 1).offerToFullQueue("a", 3, 4, 2));
        assertAnomaly(
                Kind.WRONG_SIZE,
                new HistoryBuilder()
                        .capacity(2)
                        .offer("a", 1, 2, 1)
                        .offer("a", 3, 4, 2)
                        .offer("a", 5, 6, 3));
        assertValid(new HistoryBuilder()
                .capacity(2)
                .offer("a", 1, 2, 1)
                .unknownOffer("b", 1, 2, 9)
                .offerToFullQueue("a", 3, 4, 2)); // 9 is in the queue
    }

    @Test
    void checksPeekAndSize() {
        assertValid(new HistoryBuilder()
                .offer("a", 1, 2, 1, 2)
                .peek("b", 3, 4, 1)
                .size("b", 5, 6, 2)
                .poll("b", 7, 8, 1)
                .peek("b", 9, 10, 2));
        assertAnomaly(Kind.LOST, new HistoryBuilder().offer("a", 1, 2, 1, 2).peek("b", 3, 4, 2));
        assertAnomaly(Kind.LOST, new HistoryBuilder().offer("a", 1, 2, 1).peek("b", 3, 4));
        assertAnomaly(
                Kind.WRONG_SIZE, new HistoryBuilder().offer("a", 1, 2, 1, 2).size("b", 3, 4, 1));
    }

    @Test
    void checksBrowse() {
        assertValid(new HistoryBuilder()
                .offer("a", 1, 2, 1, 2, 3)
                .browse("b", 3, 4, 2, 1, 2)
                .browse("b", 5, 6, 9, 1, 2, 3)
                .browseAfter("b", 7, 8, 2, 3)
                .poll("a", 9, 10, 1)
                .browseAfter("b", 11, 12, 1, 2, 3));
        assertValid(new HistoryBuilder()
                .offer("a", 1, 9, 1)
                .offer("b", 1, 9, 2)
                .browse("c", 3, 4, 9, 2)
                .browse("c", 5, 6, 9, 2, 1));
        assertAnomaly(
                Kind.LOST,
                new HistoryBuilder().offer("a", 1, 2, 1).offer("a", 3, 4, 2).browse("b", 5, 6, 9, 2));
        assertAnomaly(Kind.LOST, new HistoryBuilder().offer("a", 1, 2, 1).browse("b", 3, 4, 9));
        assertAnomaly(
                Kind.WRONGLY_EMPTY,
                new HistoryBuilder().offer("a", 1, 2, 1).browse("b", 3, 4, 9).poll("b", 5, 6, 1));
        assertAnomaly(
                Kind.WRONG_SIZE,
                new HistoryBuilder()
                        .offer("a", 1, 2, 1, 2)
                        .browse("b", 3, 4, 9, 1)
                        .size("b", 5, 6, 2));
        assertAnomaly(
                Kind.STALE_READ,
                new HistoryBuilder().offer("a", 1, 2, 1).poll("a", 3, 4, 1).browse("b", 5, 6, 9, 1));
        assertAnomaly(
                Kind.STALE_READ,
                new HistoryBuilder().offer("a", 1, 2, 1).poll("a", 3, 4, 1).browseAfter("b", 5, 6, 7, 1));
        assertAnomaly(Kind.INVENTED, new HistoryBuilder().browse("b", 5, 6, 9, 1));
        assertAnomaly(
                Kind.LOST,
                new HistoryBuilder()
                        .offer("a", 1, 2, 1, 2, 3)
                        .browseAfter("b", 3, 4, 1, 3)
                        .poll("a", 9, 10, 1, 2, 3));
        assertAnomaly(
                Kind.LOST,
                new HistoryBuilder()
                        .offer("a", 1, 2, 1, 2)
                        .browseAfter("b", 3, 4, 1)
                        .poll("a", 9, 10, 1, 2));
        assertValid(new HistoryBuilder()
                .offer("a", 1, 2, 1, 2, 3)
                .poll("a", 3, 4, 1, 2)
                .browseAfter("b", 3, 4, 1, 3));
    }

    @Test
    void checksBrowseOrder() {
        assertAnomaly(
                Kind.OUT_OF_ORDER,
                new HistoryBuilder().offer("a", 1, 2, 1).offer("a", 3, 4, 2).browse("b", 5, 6, 9, 2, 1));
        assertAnomaly(
                Kind.OUT_OF_ORDER,
                new HistoryBuilder().offer("a", 1, 2, 1, 2, 3).browseAfter("b", 5, 6, 9, 1, 3));
        assertAnomaly(
                Kind.OUT_OF_ORDER,
                new HistoryBuilder()
                        .offer("a", 1, 9, 1)
                        .offer("b", 1, 9, 2)
                        .browse("c", 2, 3, 9, 1, 2)
                        .poll("c", 4, 5, 2)
                        .poll("c", 6, 7, 1));
    }

    @Test
    void checksClear() {
        assertValid(new HistoryBuilder()
                .offer("a", 1, 2, 1, 2)
                .clear("a", 3, 4)
                .poll("b", 5, 6)
                .size("b", 5, 6, 0)
                .offer("a", 7, 8, 3)
                .poll("b", 9, 10, 3));
        assertValid(new HistoryBuilder().offer("a", 1, 9, 1).clear("b", 3, 4).poll("b", 5, 6, 1));
        assertValid(new HistoryBuilder().offer("a", 1, 2, 1).clear("b", 3, 8).poll("c", 4, 5, 1));
        assertValid(new HistoryBuilder()
                .offer("a", 1, 2, 1)
                .call("b", 3, 4, new Clear("q"), new Unknown())
                .poll("c", 5, 6));
        assertValid(new HistoryBuilder()
                .offer("a", 1, 2, 1)
                .call("b", 3, 4, new Clear("q"), new Unknown())
                .poll("c", 5, 6, 1));
        assertAnomaly(
                Kind.STALE_READ,
                new HistoryBuilder().offer("a", 1, 2, 1).clear("b", 3, 4).poll("c", 5, 6, 1));
        assertAnomaly(
                Kind.STALE_READ,
                new HistoryBuilder().offer("a", 1, 2, 1).clear("b", 3, 4).browse("c", 5, 6, 9, 1));
        assertAnomaly(
                Kind.STALE_READ,
                new HistoryBuilder()
                        .offer("a", 1, 9, 1)
                        .clear("a", 2, 9)
                        .call("a", 3, 9, new Peek("q"), new Values(List.of(1L))));
        assertAnomaly(
                Kind.WRONG_SIZE,
                new HistoryBuilder().offer("a", 1, 2, 1, 2).clear("b", 3, 4).size("c", 5, 6, 2));
        assertAnomaly(
                Kind.LOST,
                new HistoryBuilder().offer("a", 1, 2, 1).poll("b", 3, 4).clear("b", 5, 6));
        assertAnomaly(
                Kind.LOST,
                new HistoryBuilder().clear("b", 1, 2).offer("a", 3, 4, 1).poll("b", 5, 6));
        assertAnomaly(
                Kind.LOST,
                new HistoryBuilder()
                        .offer("a", 1, 2, 1)
                        .call("b", 3, 4, new Clear("q"), new NotExecuted())
                        .poll("c", 5, 6));
    }

    @Test
    void checksDropOldestPolicy() {
        assertValid(new HistoryBuilder()
                .dropsOldest(2)
                .offer("a", 1, 2, 1, 2)
                .offer("a", 3, 4, 3)
                .size("b", 5, 6, 2)
                .poll("b", 7, 8, 2)
                .poll("b", 9, 10, 3)
                .poll("b", 11, 12));
        assertValid(new HistoryBuilder()
                .dropsOldest(2)
                .offerToFullQueue("a", 1, 2, 1, 2, 3)
                .poll("b", 3, 4));
        assertValid(new HistoryBuilder()
                .dropsOldest(1)
                .offer("a", 1, 2, 1)
                .unknownOffer("b", 3, 4, 2)
                .poll("c", 5, 6, 2)
                .poll("c", 7, 8));
        assertAnomaly(
                Kind.WRONG_SIZE,
                new HistoryBuilder().dropsOldest(2).offer("a", 1, 2, 1, 2).offerToFullQueue("a", 3, 4, 3));
        assertAnomaly(Kind.WRONG_SIZE, new HistoryBuilder().dropsOldest(2).offer("a", 1, 2, 1, 2, 3));
        assertAnomaly(
                Kind.WRONG_SIZE,
                new HistoryBuilder()
                        .dropsOldest(2)
                        .offer("a", 1, 2, 1, 2)
                        .offer("a", 3, 4, 3)
                        .size("b", 5, 6, 3));
        assertAnomaly(
                Kind.LOST, // the queue was not full
                new HistoryBuilder()
                        .dropsOldest(2)
                        .offer("a", 1, 2, 1)
                        .offer("a", 3, 4, 2)
                        .poll("b", 5, 6, 2));
        assertAnomaly(
                Kind.LOST, // one offered, two dropped
                new HistoryBuilder()
                        .dropsOldest(2)
                        .offer("a", 1, 2, 1, 2)
                        .offer("a", 3, 4, 3)
                        .poll("b", 5, 6, 3));
        assertAnomaly(
                Kind.LOST, // the oldest element was not dropped
                new HistoryBuilder()
                        .dropsOldest(2)
                        .offer("a", 1, 2, 1)
                        .offer("a", 3, 4, 2)
                        .offer("a", 5, 6, 3)
                        .poll("b", 7, 8, 1)
                        .poll("b", 9, 10, 3));
    }

    @Test
    void blockingPollsAreExemptFromSessionOrder() {
        assertValid(new HistoryBuilder()
                .call("a", 1, 9, new Poll("q", 1, true), new Values(List.of(2L)))
                .poll("a", 3, 8, 1)
                .offer("b", 1, 2, 1)
                .offer("b", 3, 4, 2));
    }

    @Test
    @Tag("slow")
    void decidesLongHistoriesOfManyClients() {
        for (int capacity : new int[] {3, 20, 1_000_000}) {
            for (long seed = 0; seed < 5; seed++) {
                SplittableRandom random = new SplittableRandom(seed);
                assertThat(Checker.check(RandomHistory.ofMany(random, 3_000, capacity, seed == 4, 8)))
                        .as("capacity " + capacity + ", seed " + seed)
                        .isEmpty();
            }
        }
    }
}

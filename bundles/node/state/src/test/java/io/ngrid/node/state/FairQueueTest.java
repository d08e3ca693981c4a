package io.ngrid.node.state;

import static io.ngrid.node.state.FairGrid.FAIR;
import static io.ngrid.node.state.FairGrid.LEASE;
import static io.ngrid.node.state.FairGrid.MILLISECOND;
import static io.ngrid.node.state.FairGrid.NO_KEY;
import static io.ngrid.node.state.FairGrid.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.api.DeliverySettings;
import io.ngrid.api.FullPolicy;
import io.ngrid.api.OfferOptions;
import io.ngrid.api.QueueSettings;
import io.ngrid.node.command.DeliveryAction;
import io.ngrid.node.command.DeliveryRef;
import io.ngrid.node.command.ElementAction;
import io.ngrid.node.command.QueueAction;
import io.ngrid.node.command.Result;
import io.ngrid.node.state.queue.Backlog;
import io.ngrid.node.state.queue.DeliveryLimits;
import io.ngrid.node.state.queue.DeliveryRecord;
import io.ngrid.node.state.queue.KeyDeliveries;
import io.ngrid.node.state.queue.QueueTimes;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Turns [Q58], limits per key [Q59], and changes of those settings [Q60]. */
class FairQueueTest {
    private static final DeliverySettings THREE_SLOTS = FAIR.withOption("key.in.flight.max", "3");
    private static final DeliverySettings ONE_PER_SECOND = FAIR.withOption("key.rate", "1/1s");

    @Test
    void keysTakeTurnsWhateverTheirBacklogs() {
        FairGrid fair = new FairGrid(FAIR);
        FairGrid normal = new FairGrid(DeliverySettings.UNSET);
        fair.offer("aaaaabbc");
        normal.offer("aaaaabbc");
        assertThat(fair.consume(99)).isEqualTo("abcabaaa");
        assertThat(normal.consume(99)).isEqualTo("aaaaabbc");
    }

    @Test
    void anIdleKeySavesNoTurns() {
        FairGrid grid = new FairGrid(FAIR);
        grid.offer("caaaaaabbbbbb");
        assertThat(grid.consume(7)).isEqualTo("cababab");
        grid.offer("ccc");
        assertThat(grid.consume(99)).isEqualTo("abcabcabc");
    }

    @Test
    void elementsWithoutAKeyShareOneTurnAndHaveNoLimitPerKey() {
        FairGrid grid = new FairGrid(FAIR);
        grid.offer("-----aabb");
        assertThat(grid.consume(99)).isEqualTo("-ab-ab---");

        FairGrid rated = new FairGrid(ONE_PER_SECOND);
        rated.offer("aa---");
        assertThat(rated.names(rated.receive(9))).isEqualTo("a---");
    }

    @Test
    void findsTheElementsWithoutAKeyAmongManyKeysThatWait() {
        FairGrid grid = new FairGrid(ONE_PER_SECOND);
        String keys = "abcdefghijklmnopqrstuvwxyz";
        grid.offer(keys);
        grid.consume(99);
        grid.offer(keys + "--");
        assertThat(grid.names(grid.receive(9))).isEqualTo("--");
    }

    @Test
    void prioritiesApplyFirstButNotWithinAKey() {
        FairGrid grid = new FairGrid(THREE_SLOTS);
        grid.offer("aab-");
        grid.offer("c", OfferOptions.NONE.withPriority(9), 0);
        grid.offer("c", OfferOptions.NONE.withPriority(9), 0);
        grid.offer(NO_KEY, OfferOptions.NONE.withPriority(7), 0);
        grid.offer("b", OfferOptions.NONE.withPriority(9), 0);
        assertThat(grid.consume(99)).isEqualTo("cc-abb-a");
    }

    @Test
    void aPollTakesSeveralTurnsOfAKey() {
        FairGrid grid = new FairGrid(FAIR);
        grid.offer("aaa------bbb");
        assertThat(grid.namesOf(grid.run(new QueueAction.Poll("q", 9)).elements()))
                .isEqualTo("a-ba-ba-b");
    }

    @Test
    void aKeyWhoseOldestElementsAreDroppedKeepsItsPlace() {
        FairGrid grid = new FairGrid(QueueSettings.of("q", "bytes")
                .withCapacity(4)
                .withFullPolicy(FullPolicy.DROP_OLDEST)
                .with(FAIR));
        grid.offer("aabcd");
        assertThat(grid.consume(99)).isEqualTo("abcd");
    }

    @Test
    void aKeyWhoseOldestElementsExpireKeepsItsPlace() {
        FairGrid grid = new FairGrid(FAIR.withElementTtl(Duration.ofSeconds(10)));
        grid.offer("aaa");
        grid.pass(5 * SECOND);
        grid.offer("bca");
        grid.pass(6 * SECOND);
        assertThat(grid.consume(99)).isEqualTo("abc");
    }

    @Test
    void aKeyHasAtMostItsLimitInFlight() {
        FairGrid grid = new FairGrid(THREE_SLOTS);
        grid.offer("aaaaabb");
        List<DeliveryRef> first = grid.receive(99);
        assertThat(grid.names(first)).isEqualTo("ababa");
        assertThat(grid.receive(99)).isEmpty();
        grid.ack(first.subList(2, 3));
        assertThat(grid.receive(99)).extracting(DeliveryRef::sequence).containsExactly(4L);
    }

    @Test
    void aRetryHoldsUpItsKeyOnlyWithOneSlotAndADelayNever() {
        for (DeliverySettings settings : List.of(FAIR, THREE_SLOTS)) {
            FairGrid grid = new FairGrid(settings);
            grid.offer("a");
            grid.offer("b", OfferOptions.NONE, 5 * SECOND);
            grid.offer("aaaab");
            grid.run(new DeliveryAction.Nack(grid.receive(1).get(0), 5 * SECOND, true, ""));
            assertThat(grid.consume(99)).isEqualTo(settings.equals(FAIR) ? "b" : "baaaa");
            grid.pass(6 * SECOND);
            assertThat(grid.consume(99)).isEqualTo(settings.equals(FAIR) ? "abaaaa" : "ab");
        }
    }

    @Test
    void aReturnedElementPrecedesItsKeysBacklogAndEndsNoOtherLease() {
        FairGrid grid = new FairGrid(THREE_SLOTS);
        grid.offer("aaaaa");
        List<DeliveryRef> held = grid.receive(2);
        grid.run(new DeliveryAction.Nack(held.get(0), 0, true, ""));
        assertThat(grid.receive(9)).extracting(DeliveryRef::sequence).containsExactly(1L, 3L);
        assertThat(grid.run(new DeliveryAction.Ack(held.get(1)))).isEqualTo(new Result.Flag(true));
    }

    @Test
    void followingElementsShareTheirHoldersSlotUntilTheLastEnds() {
        FairGrid grid = new FairGrid(FAIR.withOption("key.in.flight.max", "2"));
        grid.offer("aaaaaaaa");
        List<DeliveryRef> holder = grid.receive(1);
        List<DeliveryRef> followers = grid.following(holder.get(0), 2);
        assertThat(followers).extracting(DeliveryRef::sequence).containsExactly(2L, 3L);
        assertThat(grid.receive(9)).extracting(DeliveryRef::sequence).containsExactly(4L);
        grid.ack(holder);
        grid.ack(followers.subList(0, 1));
        assertThat(grid.receive(9)).isEmpty();
        grid.ack(followers.subList(1, 2));
        assertThat(grid.receive(9)).extracting(DeliveryRef::sequence).containsExactly(5L);
    }

    @Test
    void theHoldersOfOneReceiveTakeTurnsForTheirFollowers() {
        for (int max = 1; max <= 3; max++) {
            FairGrid grid = new FairGrid(FAIR);
            grid.offer("aaaaaaaaabbbbbbbbb");
            Map<String, DeliveryRef> last = new TreeMap<>();
            List<DeliveryRef> all = new ArrayList<>(grid.receive(2));
            while (all.size() < 8) {
                all.forEach(delivery -> last.put(grid.names(List.of(delivery)), delivery));
                all.addAll(FairGrid.deliveries(
                        grid.run(new DeliveryAction.ReceiveFollowing("q", List.copyOf(last.values()), max, LEASE))));
            }
            assertThat(grid.names(all)).isEqualTo("abababab");
        }
    }

    @Test
    void anElementThatWaitsForASlotBlamesNoDelayedOne() {
        FairGrid grid = new FairGrid(FAIR.withOption("key.in.flight.max", "2"));
        grid.offer("a", OfferOptions.NONE, 3_600 * SECOND);
        grid.offer("aaa");
        grid.receive(9);
        assertThat(grid.run(new ElementAction.DeliverNow("q", 4)))
                .isInstanceOfSatisfying(
                        Result.Failed.class,
                        failed -> assertThat(failed.message())
                                .contains("key.in.flight.max")
                                .doesNotContain("element 1"));
    }

    @Test
    void aLeaseThatFailsAfterTheReturnToOneSlotOvertakesNothing() {
        FairGrid grid = new FairGrid(THREE_SLOTS);
        grid.offer("aaa");
        List<DeliveryRef> held = grid.receive(2);
        grid.run(new DeliveryAction.Nack(held.get(0), 0, true, ""));
        grid.set(FAIR);
        grid.run(new DeliveryAction.Nack(held.get(1), 0, true, ""));
        assertThat(grid.receive(9)).extracting(DeliveryRef::sequence).containsExactly(1L);
    }

    @Test
    void everyKindOfDeliveryCountsForTheKeysRate() {
        FairGrid grid = new FairGrid(ONE_PER_SECOND);
        grid.offer("aaaaa");
        List<DeliveryRef> holder = grid.receive(9);
        assertThat(grid.following(holder.get(0), 9)).isEmpty();
        grid.pass(1_020 * MILLISECOND);
        List<DeliveryRef> followers = grid.following(holder.get(0), 9);
        assertThat(followers).hasSize(1);
        grid.ack(holder);
        grid.ack(followers);
        DeliveryAction chosen = new DeliveryAction.ReceiveChosen("q", List.of(3L), LEASE);
        assertThat(grid.run(chosen).elements()).isEmpty();
        assertThat(grid.run(new QueueAction.Poll("q", 9)).elements()).isEmpty();
        assertThat(DeliveryLimits.reached(grid.queue(), grid.grid.now())).isEqualTo("key.rate");
        grid.pass(1_020 * MILLISECOND);
        grid.ack(FairGrid.deliveries(grid.run(chosen)));
        assertThat(grid.receive(9)).isEmpty();
        grid.pass(1_020 * MILLISECOND);
        assertThat(grid.run(new QueueAction.Poll("q", 9)).elements()).containsExactly(4L);
    }

    @Test
    void chosenElementsAreExemptFromTurns() {
        FairGrid grid = new FairGrid(FAIR);
        grid.offer("abc");
        assertThat(grid.run(new DeliveryAction.ReceiveChosen("q", List.of(3L), LEASE))
                        .elements())
                .containsExactly(3L);
    }

    @Test
    void aKeyThatWaitsForItsRateNeedsNoEntryAndIsNoBlocker() {
        FairGrid grid = new FairGrid(FAIR.withOption("key.rate", "1/1h"));
        grid.offer("aaa");
        assertThat(grid.consume(9)).isEqualTo("a");
        assertThat(QueueTimes.deadline(grid.queue())).isGreaterThan(KeyDeliveries.earliest(grid.queue()));
        assertThat(new Backlog(grid.queue(), grid.grid.now()).blocker()).isEqualTo(Backlog.NONE);
    }

    @Test
    void aKeyWithoutElementsKeepsItsRateAndThenCostsNoMemory() {
        FairGrid grid = new FairGrid(THREE_SLOTS.withOption("key.rate", "1/10s"));
        grid.offer(NO_KEY);
        grid.consume(1);
        long empty = grid.queue().memoryBytes();
        for (int key = 0; key < 3_000; key++) {
            grid.offer("key" + key, OfferOptions.NONE, 0);
            grid.ack(grid.receive(1));
        }
        grid.pass(9 * SECOND);
        grid.offer("key7", OfferOptions.NONE, 0);
        assertThat(grid.receive(1)).isEmpty();
        grid.run(new QueueAction.Clear("q"));
        grid.offer("key7", OfferOptions.NONE, 0);
        assertThat(grid.receive(1)).as("after a purge").isEmpty();
        grid.run(new ElementAction.Delete("q", grid.queue().tail() - 1));
        grid.pass(3 * SECOND);
        assertThat(grid.queue().memoryBytes()).isEqualTo(empty);
        assertThat(QueueTimes.deadline(grid.queue())).isEqualTo(DeliveryRecord.NO_DEADLINE);
    }

    @Test
    void aReleaseHoldsTheWholeKeyButANackDoesNot() {
        FairGrid grid = new FairGrid(THREE_SLOTS);
        grid.offer("aaaabb");
        List<DeliveryRef> held = grid.receive(3);
        grid.run(new DeliveryAction.Release(held.get(0), 30 * SECOND));
        grid.run(new DeliveryAction.Nack(held.get(1), 60 * SECOND, false, ""));
        assertThat(grid.following(held.get(2), 9)).isEmpty();
        grid.run(new DeliveryAction.Release(held.get(2), SECOND));
        grid.pass(29 * SECOND);
        assertThat(grid.consume(9)).isEqualTo("b");
        assertThat(DeliveryLimits.reached(grid.queue(), grid.grid.now())).isEqualTo(DeliveryLimits.RELEASE);
        grid.pass(2 * SECOND);
        assertThat(grid.receive(9)).extracting(DeliveryRef::sequence).containsExactly(1L, 2L, 3L);
    }

    @Test
    void anOperatorCanEndAHold() {
        for (long sequence : List.of(1L, 2L)) {
            FairGrid grid = new FairGrid(THREE_SLOTS);
            grid.offer("aaa");
            grid.run(new DeliveryAction.Release(grid.receive(1).get(0), 3_600 * SECOND));
            assertThat(grid.run(new ElementAction.DeliverNow("q", sequence))).isEqualTo(new Result.Done());
            assertThat(grid.receive(9)).extracting(DeliveryRef::sequence).containsExactly(1L, 2L, 3L);
        }
    }

    @Test
    void aHoldOutlastsItsElementButNotItsKey() {
        FairGrid grid = new FairGrid(FAIR);
        grid.offer("aa");
        grid.run(new DeliveryAction.Release(grid.receive(1).get(0), 3_600 * SECOND));
        grid.run(new ElementAction.Delete("q", 1));
        assertThat(grid.consume(9)).isEmpty();
        grid.run(new ElementAction.Delete("q", 2));
        grid.offer("a");
        assertThat(grid.consume(9)).isEqualTo("a");
    }

    @Test
    void aLimitPerKeyNeedsTheFairOrder() {
        FairGrid grid = new FairGrid(ONE_PER_SECOND);
        assertThat(grid.set(ONE_PER_SECOND.withStrict(false)))
                .isInstanceOfSatisfying(
                        Result.Failed.class,
                        failed -> assertThat(failed.message()).contains("cannot have key.rate without order = fair"));
        assertThat(grid.set(THREE_SLOTS.withOption("order", "strict"))).isInstanceOf(Result.Failed.class);
        assertThat(grid.set(DeliverySettings.UNSET.withOption("key.in.flight.max", "1")))
                .isEqualTo(new Result.Done());
    }

    @Test
    void aBacklogBecomesFairAndNormalAgain() {
        FairGrid grid = new FairGrid(DeliverySettings.UNSET);
        grid.offer("aaaaaabbbc");
        grid.set(FAIR);
        assertThat(grid.consume(5)).isEqualTo("abcab");
        grid.set(DeliverySettings.UNSET);
        assertThat(grid.consume(9)).isEqualTo("aaaab");
    }

    @Test
    void oneSlotRestoresTheOrderOfAKey() {
        FairGrid grid = new FairGrid(THREE_SLOTS);
        grid.offer("aaaa");
        List<DeliveryRef> held = grid.receive(2);
        grid.run(new DeliveryAction.Nack(held.get(0), 5 * SECOND, true, ""));
        grid.set(FAIR);
        grid.ack(held.subList(1, 2));
        assertThat(grid.receive(9)).isEmpty();
        grid.pass(6 * SECOND);
        assertThat(grid.receive(9)).extracting(DeliveryRef::sequence).containsExactly(1L);
    }

    @Test
    void aRedrivenElementStaysFirstWhenItsKeyGetsOneSlot() {
        FairGrid grid = new FairGrid(THREE_SLOTS);
        grid.offer("a");
        grid.offer("a", OfferOptions.NONE, SECOND);
        grid.run(new DeliveryAction.Reject(grid.receive(1).get(0), ""));
        grid.run(new DeliveryAction.Redrive("q", 1));
        grid.set(FAIR);
        assertThat(grid.receive(9)).extracting(DeliveryRef::sequence).containsExactly(1L);
    }

    @Test
    void manyKeysAreConvertedBySeveralEntries() {
        FairGrid grid = new FairGrid(DeliverySettings.UNSET);
        for (int i = 0; i < 7_000; i++) {
            grid.offer("key" + i / 2, OfferOptions.NONE, 0);
        }
        grid.set(THREE_SLOTS);
        assertThat(grid.receive(1)).isEmpty();
        int entries = grid.grid.log.size();
        grid.pass(0);
        assertThat(grid.grid.log.size() - entries).isBetween(4, 8);
        for (int i = 0; i < 7; i++) {
            assertThat(grid.receive(1_000)).hasSize(1_000);
        }
    }
}

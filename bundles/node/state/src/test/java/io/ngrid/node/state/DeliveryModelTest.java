package io.ngrid.node.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.api.DeliverySettings;
import io.ngrid.api.ElementState;
import io.ngrid.api.FullPolicy;
import io.ngrid.api.QueueSettings;
import io.ngrid.node.command.Action;
import io.ngrid.node.command.Answer;
import io.ngrid.node.command.CatalogAction;
import io.ngrid.node.command.DeliveryAction;
import io.ngrid.node.command.DeliveryRef;
import io.ngrid.node.command.ElementAction;
import io.ngrid.node.command.Query;
import io.ngrid.node.command.QueueAction;
import io.ngrid.node.command.QueueCounts;
import io.ngrid.node.command.Result;
import io.ngrid.node.state.checkpoint.StateCodecTest;
import io.ngrid.spi.EntryKind;
import io.ngrid.spi.FeatureLevel;
import io.ngrid.spi.ReplayLevels;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;

/** Compares random histories of a queue with {@link DeliveryModel}. */
class DeliveryModelTest {
    private static final int ENTRIES = 150;
    private static final long MILLI = 1_000_000;

    /** A delivery that a consumer received. */
    private record Held(boolean dead, DeliveryRef id) {}

    @Property(tries = 400)
    void everyEntryMatchesTheModel(@ForAll long seed) throws IOException {
        Random random = new Random(seed);
        int maxDeliveries = random.nextInt(4);
        boolean strict = random.nextInt(3) == 0;
        long capacity = random.nextBoolean() ? Long.MAX_VALUE : 6;
        TestGrid grid = TestGrid.withSession();
        boolean withOperator = random.nextBoolean();
        int level = !withOperator
                ? ReplayLevels.DELIVERIES
                : random.nextBoolean()
                        ? ReplayLevels.ELEMENTS
                        : random.nextInt(FeatureLevel.OLDEST_SERVED, FeatureLevel.LATEST + 1);
        grid.upgradeTo(level);
        grid.run(new CatalogAction.CreateQueue(new QueueSettings("q", "bytes", List.of(), capacity, FullPolicy.REJECT)
                .with(DeliverySettings.UNSET.withMaxDeliveries(maxDeliveries).withStrict(strict))));
        DeliveryModel model = new DeliveryModel(maxDeliveries, strict, capacity);
        List<Held> held = new ArrayList<>();
        for (int i = 0; i < ENTRIES; i++) {
            grid.advance(random.nextInt(3) == 0 ? random.nextInt(60) * MILLI : 0);
            if (random.nextInt(40) == 0) {
                grid.advance(random.nextInt(3) * 4_000 * MILLI);
                boolean planned = random.nextBoolean();
                boolean prompt = level >= FeatureLevel.PROMPT_TIMERS;
                model.noOp(grid.now(), prompt || (planned && level >= ReplayLevels.PLANNED_TRANSFERS));
                if (prompt) {
                    model.entry(grid.now());
                }
                grid.changeLeader(planned);
            }
            while (grid.state.nextDeadline() <= grid.now()) {
                model.entry(grid.now());
                grid.apply(EntryKind.TICK, new byte[0]);
            }
            model.entry(grid.now());
            if (withOperator && random.nextInt(4) == 0) {
                operate(random, grid, model);
            } else {
                step(random, grid, model, held);
            }
            check(grid, model);
            if (random.nextInt(10) == 0) {
                GridState recovered = StateCodecTest.read(StateCodecTest.write(grid.state));
                assertThat(recovered).isEqualTo(grid.state).hasSameHashCodeAs(grid.state);
                grid.state = recovered;
            }
        }
    }

    private static void step(Random random, TestGrid grid, DeliveryModel model, List<Held> held) {
        boolean dead = random.nextInt(5) == 0;
        String queue = dead ? "q.dlq" : "q";
        int max = 1 + random.nextInt(3);
        long lease = (1 + random.nextInt(100)) * MILLI;
        int kind = random.nextInt(100);
        if (kind < 20) {
            List<byte[]> bodies = new ArrayList<>();
            for (int i = 0; i < max; i++) {
                bodies.add(new byte[i]);
            }
            assertThat(grid.run(new QueueAction.Offer("q", bodies))).isEqualTo(new Result.Flag(model.offer(max, 0)));
        } else if (kind < 27) {
            Action delayed = new QueueAction.OfferDelayed("q", List.of(new byte[1]), lease);
            assertThat(grid.run(delayed)).isEqualTo(new Result.Flag(model.offer(1, lease)));
        } else if (kind < 33) {
            Result.Polled polled = (Result.Polled) grid.run(new QueueAction.Poll(queue, max));
            assertThat(polled.sequences()).isEqualTo(model.poll(dead, max));
        } else if (kind < 60) {
            receive(grid, model, held, dead, max, lease);
        } else if (kind < 62) {
            grid.run(new QueueAction.Clear(queue));
            model.clear(dead);
        } else if (kind < 66) {
            Result redriven = grid.run(new DeliveryAction.Redrive("q", max));
            assertThat(redriven).isEqualTo(new Result.Count(model.redrive(max)));
        } else if (!held.isEmpty()) {
            settle(random, grid, model, held.get(random.nextInt(held.size())), lease);
        } else {
            grid.run(new QueueAction.Poll("q", 0));
        }
    }

    private static void operate(Random random, TestGrid grid, DeliveryModel model) {
        boolean dead = random.nextInt(5) == 0;
        String queue = dead ? "q.dlq" : "q";
        List<Long> candidates = model.list(ElementState.values()[random.nextInt(ElementState.values().length)]);
        long sequence = candidates.isEmpty() ? random.nextInt(20) : candidates.get(random.nextInt(candidates.size()));
        switch (random.nextInt(5)) {
            case 0 ->
                assertThat(grid.run(new ElementAction.Delete(queue, sequence)))
                        .isEqualTo(new Result.Flag(model.delete(dead, sequence)));
            case 1 ->
                expect(grid.run(new ElementAction.Retry(queue, sequence)), model.retry(sequence), new Result.Done());
            case 2 ->
                expect(
                        grid.run(new ElementAction.DeliverNow(queue, sequence)),
                        model.deliverNow(dead, sequence),
                        new Result.Done());
            case 3 -> {
                long moved = model.move(dead, sequence, grid.state.level() >= ReplayLevels.KEPT_PLACES);
                long created = grid.state.queues().get("q").get().created();
                expect(
                        grid.run(new ElementAction.Move(queue, created, sequence, "q", new byte[1])),
                        moved > 0,
                        new Result.Count(moved));
            }
            default -> {
                model.paused = random.nextInt(3) == 0;
                assertThat(grid.run(new ElementAction.Pause("q", model.paused))).isEqualTo(new Result.Done());
            }
        }
    }

    private static void expect(Result result, boolean allowed, Result success) {
        if (allowed) {
            assertThat(result).isEqualTo(success);
        } else {
            assertThat(result)
                    .isInstanceOfSatisfying(
                            Result.Failed.class,
                            failed -> assertThat(failed.reason()).isEqualTo(Result.Reason.WRONG_STATE));
        }
    }

    /** Reads all pages of two elements. */
    private static List<Long> list(TestGrid grid, ElementState state) {
        List<Long> all = new ArrayList<>();
        for (long next = 0; next != Answer.Listing.END; ) {
            Answer.Listing page = (Answer.Listing) grid.query(new Query.Listing("q", state, next, 2));
            all.addAll(page.sequences());
            next = page.next();
        }
        return all;
    }

    private static void receive(
            TestGrid grid, DeliveryModel model, List<Held> held, boolean dead, int max, long lease) {
        String queue = dead ? "q.dlq" : "q";
        Result.Received received = (Result.Received) grid.run(new DeliveryAction.Receive(queue, max, lease));
        Map<Long, Integer> attempts = new TreeMap<>();
        for (int i = 0; i < received.sequences().size(); i++) {
            long sequence = received.sequences().get(i);
            attempts.put(sequence, received.attempts().get(i).intValue());
            held.add(new Held(dead, new DeliveryRef(queue, received.queue(), sequence, received.receipt())));
        }
        assertThat(attempts).isEqualTo(model.receive(dead, max, lease));
    }

    private static void settle(Random random, TestGrid grid, DeliveryModel model, Held held, long nanos) {
        long sequence = held.id().sequence();
        boolean valid = model.isValid(held.dead(), sequence, held.id().receipt());
        int kind = random.nextInt(10);
        boolean counted = random.nextInt(4) > 0;
        long delay = random.nextBoolean() ? 0 : nanos;
        Action action;
        if (kind < 4) {
            action = new DeliveryAction.Ack(held.id());
        } else if (kind < 7) {
            action = new DeliveryAction.Nack(held.id(), delay, counted, "no");
        } else {
            action =
                    kind < 9 ? new DeliveryAction.Extend(held.id(), nanos) : new DeliveryAction.Reject(held.id(), "no");
        }
        assertThat(grid.run(action)).as("%s", action).isEqualTo(new Result.Flag(valid));
        if (!valid) {
            return;
        }
        if (kind < 4) {
            model.ack(sequence);
        } else if (kind < 7) {
            model.nack(sequence, counted, delay);
        } else if (kind < 9) {
            model.extend(sequence, nanos);
        } else {
            model.reject(sequence);
        }
    }

    private static void check(TestGrid grid, DeliveryModel model) {
        assertThat(browse(grid, "q")).isEqualTo(model.ready(false));
        assertThat(browse(grid, "q.dlq")).isEqualTo(model.ready(true));
        for (ElementState state : ElementState.values()) {
            assertThat(list(grid, state)).as("%s", state).isEqualTo(model.list(state));
        }
        assertThat(grid.state.nextDeadline()).isEqualTo(model.nextDeadline());
        QueueCounts counts = grid.state.counts(grid.state.queues().get("q").get());
        assertThat(counts.ready() + counts.inFlight() + counts.waiting() + counts.dead())
                .isEqualTo(model.elements.size());
        assertThat(counts.offered()).isEqualTo(model.offered);
        assertThat(counts.acked()).isEqualTo(model.acked);
        assertThat(counts.polled()).isEqualTo(model.polled);
        assertThat(counts.dropped()).isEqualTo(model.cleared);
        assertThat(grid.state.queuesMemory().bytes())
                .isEqualTo(grid.state
                        .queues()
                        .values()
                        .map(queue -> queue.memoryBytes())
                        .sum()
                        .longValue());
        assertThat(grid.bodies.references()).isEqualTo(LiveBodies.referencesOf(grid.state));
        assertThat(grid.bodies.matches(grid.state)).isTrue();
    }

    private static List<Long> browse(TestGrid grid, String queue) {
        List<Long> all = ((Answer.Elements) grid.state.query(new Query.Browse(queue, 0, 1_000))).sequences();
        for (int offset = 0; offset < all.size(); offset++) {
            Answer.Elements one = (Answer.Elements) grid.state.query(new Query.Browse(queue, offset, 1));
            assertThat(one.sequences()).isEqualTo(all.subList(offset, offset + 1));
        }
        return all;
    }
}

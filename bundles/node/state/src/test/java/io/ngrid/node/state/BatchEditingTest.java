package io.ngrid.node.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.api.DeliverySettings;
import io.ngrid.api.FullPolicy;
import io.ngrid.api.QueueSettings;
import io.ngrid.node.command.Action;
import io.ngrid.node.command.CatalogAction;
import io.ngrid.node.command.Command;
import io.ngrid.node.command.CommandCodec;
import io.ngrid.node.command.DeliveryAction;
import io.ngrid.node.command.DeliveryRef;
import io.ngrid.node.command.Envelope;
import io.ngrid.node.command.Outcome;
import io.ngrid.node.command.QueueAction;
import io.ngrid.node.command.Result;
import io.ngrid.node.state.checkpoint.StateCodecTest;
import io.ngrid.node.state.queue.ReadOnlyQueue;
import io.ngrid.spi.EntryKind;
import io.ngrid.spi.FeatureLevel;
import io.ngrid.spi.LogEntry;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.UUID;
import java.util.stream.Stream;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.ShrinkingMode;

/** A batch edits a queue in place and merges its changes to bodies. Neither may be observable. */
class BatchEditingTest {
    private static final long SECOND = 1_000_000_000L;

    private static Action anyAction(Random random, List<DeliveryRef> leased) {
        String queue = random.nextInt(12) == 0 ? "dropping" : "q";
        if (random.nextInt(25) == 0) {
            return new DeliveryAction.Receive(queue, 1 + random.nextInt(40), 60 * SECOND);
        }
        if (!leased.isEmpty() && random.nextInt(3) == 0) {
            return new DeliveryAction.Ack(leased.remove(random.nextInt(Math.min(2, leased.size()))));
        }
        byte[] payload = new byte[random.nextInt(30)];
        random.nextBytes(payload);
        return new QueueAction.OfferWith(
                queue,
                Envelope.wrap(payload, random.nextInt(5) == 0 ? null : "k" + random.nextInt(70), Map.of()),
                random.nextBoolean() ? new UUID(0, random.nextInt(900)) : null,
                random.nextInt(20) == 0 ? SECOND : 0);
    }

    @Property(tries = 16, shrinking = ShrinkingMode.OFF)
    void aBatchEqualsItsActionsAndLeavesThePreviousStateIntact(@ForAll long seed) throws IOException {
        Random random = new Random(seed);
        TestGrid grid = TestGrid.withSession();
        grid.upgradeTo(FeatureLevel.LATEST);
        grid.run(new CatalogAction.CreateQueue(QueueSettings.of("q", "bytes")
                .with((random.nextBoolean()
                                ? DeliverySettings.UNSET
                                : FairGrid.FAIR
                                        .withOption("key.in.flight.max", Integer.toString(1 + random.nextInt(3)))
                                        .withOption("key.rate", "3/1s"))
                        .withDedupWindow(Duration.ofSeconds(10))
                        .withElementTtl(Duration.ofHours(1)))));
        grid.createQueue("dropping", 5, FullPolicy.DROP_OLDEST);
        List<DeliveryRef> leased = new ArrayList<>();
        LiveBodies merged = new LiveBodies();
        for (long first = 3; first < 2_000; first += 80) {
            grid.advance(SECOND);
            List<Action> actions =
                    Stream.generate(() -> anyAction(random, leased)).limit(80).toList();
            GridState before = grid.state;
            byte[] checkpoint = StateCodecTest.write(before);

            grid.apply(new Command.Batch(TestGrid.SESSION, first, first, List.of(), List.of(), Command.steps(actions)));

            LogEntry entry = grid.log.get(grid.log.size() - 1);
            GridState separately = before;
            for (int i = 0; i < actions.size(); i++) {
                Action action = actions.get(i);
                byte[] command = CommandCodec.encode(
                        new Command.Execute(TestGrid.SESSION, first + i, first, List.of(), List.of(), action));
                ApplyResult applied =
                        separately.apply(new LogEntry(entry.index() + i, 1, entry.time(), EntryKind.COMMAND, command));
                separately = applied.state();
                if (((Outcome.Executed) applied.outcome()).result() instanceof Result.Received received) {
                    received.sequences()
                            .forEach(sequence -> leased.add(new DeliveryRef(
                                    ((DeliveryAction.Receive) action).queue(),
                                    received.queue(),
                                    sequence,
                                    received.receipt())));
                }
            }
            assertThat(grid.state.sessions()).isEqualTo(separately.sessions());
            assertThat(grid.state.queues()).isEqualTo(separately.queues());
            assertThat(grid.state.expiry()).isEqualTo(separately.expiry());
            assertThat(StateCodecTest.write(before)).isEqualTo(checkpoint);

            BodyChanges.apply(before.apply(entry).bodies(), merged);
            assertThat(merged.matches(grid.state)).isTrue();
            ReadOnlyQueue queue = grid.state.queue("q");
            queue.forEachRange((from, to) ->
                    assertThat(merged.read(queue.created(), to)).isEqualTo(grid.bodies.read(queue.created(), to)));
        }
    }
}

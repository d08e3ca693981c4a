package io.ngrid.node.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.api.DeliverySettings;
import io.ngrid.api.OfferOptions;
import io.ngrid.api.QueueSettings;
import io.ngrid.node.command.Action;
import io.ngrid.node.command.CatalogAction;
import io.ngrid.node.command.DeliveryAction;
import io.ngrid.node.command.DeliveryRef;
import io.ngrid.node.command.ElementAction;
import io.ngrid.node.command.Envelope;
import io.ngrid.node.command.Outcome;
import io.ngrid.node.command.QueueAction;
import io.ngrid.node.command.Result;
import io.ngrid.node.state.checkpoint.StateCodec;
import io.ngrid.node.state.queue.ReadOnlyQueue;
import io.ngrid.spi.ReplayLevels;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The return of a polled batch to its queue [S3]. */
class ReturnedPollsTest {
    private final TestGrid grid = TestGrid.withSession();

    private void create(int level, DeliverySettings settings) {
        grid.upgradeTo(level);
        grid.run(new CatalogAction.CreateQueue(QueueSettings.of("q", "bytes").with(settings)));
    }

    private void offer(OfferOptions options) {
        grid.run(new QueueAction.OfferWith("q", Envelope.wrap(new byte[3], options), null, 0));
    }

    private List<Long> poll(String queue, int max) {
        return grid.run(new QueueAction.Poll(queue, max)).elements();
    }

    /** Returns the last poll after a restart, and repeats that as a retry would. */
    private void giveBack(String queue) throws IOException {
        long sequence = grid.state.firstUnsettled(TestGrid.SESSION) - 1;
        for (Action action : List.of(
                new ElementAction.ReturnPolled(queue),
                new ElementAction.ReturnPolled(queue),
                new QueueAction.Poll(queue, 9))) {
            ByteArrayOutputStream bytes = new ByteArrayOutputStream();
            StateCodec.write(grid.state, new DataOutputStream(bytes));
            GridState read = StateCodec.read(new DataInputStream(new ByteArrayInputStream(bytes.toByteArray())));
            assertThat(read).isEqualTo(grid.state);
            grid.state = read;

            Result result = ((Outcome.Executed) grid.execute(sequence, sequence, action)).result();
            assertThat(result).isInstanceOf(Result.Polled.class);
            assertThat(result.elements()).isEmpty();
        }
    }

    private static List<String> describe(ReadOnlyQueue queue, int count) {
        return LongStream.rangeClosed(1, count)
                .mapToObj(sequence -> queue.contains(sequence) + " " + queue.isReady(sequence) + " "
                        + queue.sizeOf(sequence) + " " + queue.record(sequence))
                .toList();
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12})
    void elementsReturnToTheirPositionsWithTheirOptions(int seed) throws IOException {
        Random random = new Random(seed);
        create(
                ReplayLevels.RETURNED_POLLS,
                seed % 2 == 0 ? DeliverySettings.UNSET : DeliverySettings.UNSET.withCapacityBytes(1L << 20));
        for (int i = 0; i < 40; i++) {
            OfferOptions options = OfferOptions.NONE;
            options = seed % 3 > 0 && random.nextBoolean() ? options.withPriority(random.nextInt(10)) : options;
            options =
                    seed % 4 > 0 && random.nextBoolean() ? options.withOrderingKey("key" + random.nextInt(5)) : options;
            offer(seed > 4 && random.nextBoolean() ? options.withTimeToLive(Duration.ofHours(1 + i)) : options);
        }
        List<String> before = describe(grid.state.queue("q"), 40);
        int max = 1 + random.nextInt(50);

        List<Long> polled = poll("q", max);
        giveBack("q");

        assertThat(describe(grid.state.queue("q"), 40)).isEqualTo(before);
        assertThat(poll("q", max)).isNotEmpty().isEqualTo(polled);
    }

    @Test
    void attemptsAreKept() throws IOException {
        create(ReplayLevels.RETURNED_POLLS, DeliverySettings.UNSET);
        offer(OfferOptions.NONE);
        Result.Received first = (Result.Received) grid.run(new DeliveryAction.Receive("q", 1, 1_000_000_000L));
        grid.run(new DeliveryAction.Nack(new DeliveryRef("q", first.queue(), 1, first.receipt()), 0, true, ""));
        assertThat(poll("q", 1)).containsExactly(1L);

        giveBack("q");

        assertThat(((Result.Received) grid.run(new DeliveryAction.Receive("q", 1, 1_000_000_000L))).attempts())
                .containsExactly(2L);
    }

    @Test
    void deadLettersStayDeadLetters() throws IOException {
        create(ReplayLevels.RETURNED_POLLS, DeliverySettings.UNSET);
        grid.run(new DeliveryAction.AddDeadLetters("q", List.of(new byte[1], new byte[2]), "failed"));
        List<Long> polled = poll("q.dlq", 9);

        giveBack("q.dlq");

        assertThat(poll("q", 9)).isEmpty();
        assertThat(poll("q.dlq", 9)).hasSize(2).isEqualTo(polled);
    }

    @Test
    void theRestOfAPollReturnsOnceAndOnlyWhileItsResultIsStored() {
        create(ReplayLevels.KEPT_PLACES, DeliverySettings.UNSET);
        LongStream.range(0, 4).forEach(i -> offer(OfferOptions.NONE));
        assertThat(poll("q", 3)).containsExactly(1L, 2L, 3L);
        long poll = grid.state.firstUnsettled(TestGrid.SESSION) - 1;
        long created = grid.state.queue("q").created();
        Action rest = new ElementAction.ReturnRest("q", created, List.of(2L, 3L));
        Outcome returned = new Outcome.Executed(new Result.Flag(true));
        Outcome notFound = new Outcome.Executed(new Result.Flag(false));

        assertThat(grid.execute(poll + 1, poll, rest)).isEqualTo(returned);
        assertThat(grid.execute(poll + 1, poll, rest)).as("a retry").isEqualTo(returned);
        assertThat(grid.execute(poll + 2, poll, rest)).isEqualTo(notFound);
        assertThat(grid.execute(poll + 3, poll + 3, new ElementAction.ReturnRest("q", created, List.of(1L))))
                .isEqualTo(notFound);

        assertThat(grid.bodies.matches(grid.state)).isTrue();
        assertThat(grid.state.queue("q").readyFrom(0, 9)).containsExactly(2L, 3L, 4L);
    }

    @Test
    void aResultBelowTheLevelHasNoOptions() {
        create(ReplayLevels.RETURNED_POLLS - 1, DeliverySettings.UNSET);
        offer(OfferOptions.NONE.withPriority(9));

        assertThat(((Result.Polled) grid.run(new QueueAction.Poll("q", 1))).options())
                .isEmpty();
    }
}

package io.ngrid.node.state;

import static io.ngrid.node.state.TestGrid.bytes;
import static io.ngrid.node.state.TestGrid.put;
import static io.ngrid.node.state.TestGrid.text;
import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.api.FullPolicy;
import io.ngrid.api.MapSettings;
import io.ngrid.node.command.Action;
import io.ngrid.node.command.CatalogAction;
import io.ngrid.node.command.CompositeAction;
import io.ngrid.node.command.DeliveryAction;
import io.ngrid.node.command.DeliveryRef;
import io.ngrid.node.command.MapAction;
import io.ngrid.node.command.Outcome;
import io.ngrid.node.command.Result;
import io.ngrid.node.state.map.StoredValue;
import io.ngrid.spi.FeatureLevel;
import java.math.BigInteger;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Additions in the state machine [Q51]. */
class CounterTest {
    private static final long MINUTE = 60_000_000_000L;

    private final TestGrid grid = TestGrid.withSession();

    @BeforeEach
    void createMap() {
        grid.upgradeTo(FeatureLevel.LATEST);
        grid.run(new CatalogAction.CreateMap(
                MapSettings.of("m", "string", "string").withTtl(Duration.ofMinutes(10))));
    }

    @Test
    void sumIsExactOrRefused() {
        long[] numbers = {Long.MIN_VALUE, Long.MIN_VALUE + 1, -1, 0, 1, 9, Long.MAX_VALUE - 1, Long.MAX_VALUE};
        for (long start : numbers) {
            for (long delta : numbers) {
                grid.run(put("m", "k", Long.toString(start)));
                BigInteger sum = BigInteger.valueOf(start).add(BigInteger.valueOf(delta));
                if (sum.bitLength() < Long.SIZE) {
                    assertThat(grid.run(add(delta))).isEqualTo(new Result.Count(sum.longValue()));
                    assertThat(valueAfter(0)).isEqualTo(sum.toString());
                } else {
                    assertFailsWithoutChange(add(delta), Result.Reason.ARITHMETIC);
                }
            }
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "-",
                "-0",
                "+1",
                "007",
                "1.0",
                "1e3",
                " 1",
                "1\n",
                "７",
                "9223372036854775808",
                "-9223372036854775809",
                "100000000000000000000"
            })
    void refusesOtherSpellings(String value) {
        grid.run(put("m", "k", value));
        assertFailsWithoutChange(add(0), Result.Reason.ARITHMETIC);
    }

    @Test
    void refusesUnknownMapAndInvalidTtl() {
        assertFailsWithoutChange(new MapAction.Add("other", bytes("k"), 1, 0, true), Result.Reason.UNKNOWN_NAME);
        assertFailsWithoutChange(new MapAction.Add("m", bytes("k"), 1, -1, true), Result.Reason.BAD_COMMAND);
    }

    @Test
    void retryReturnsTheFirstSum() {
        Outcome first = grid.execute(2, 2, add(5));
        grid.execute(3, 2, add(1));
        assertThat(grid.execute(2, 2, add(5))).isEqualTo(first);
        assertThat(valueAfter(0)).isEqualTo("6");
    }

    @Test
    void partSeesTheEarlierPartsOfItsStep() {
        grid.run(step(add(1), put("m", "k", "10"), add(2), add(3)));
        assertThat(valueAfter(0)).isEqualTo("15");
        grid.run(step(new MapAction.Remove("m", bytes("k"), null), add(-4)));
        assertThat(valueAfter(0)).isEqualTo("-4");
    }

    @Test
    void failedStepIsRolledBackAndLeavesItsDelivery() {
        grid.createQueue("q", 10, FullPolicy.REJECT);
        grid.run(TestGrid.offer("q", "payment"));
        Result.Received received = (Result.Received) grid.run(new DeliveryAction.Receive("q", 1, MINUTE));
        Action ack = new DeliveryAction.Ack(new DeliveryRef("q", received.queue(), 1, received.receipt()));
        assertFailsWithoutChange(
                step(ack, TestGrid.offer("q", "receipt"), add(Long.MAX_VALUE), add(1)), Result.Reason.ARITHMETIC);
        grid.run(step(ack, add(1)));
        assertThat(valueAfter(0)).isEqualTo("1");
    }

    @Test
    void failedStepDoesNotUseUpItsOperationId() {
        Action once = new CompositeAction.Idempotent("shop", 1, step(add(1)));
        grid.run(put("m", "k", "text"));
        assertFailsWithoutChange(once, Result.Reason.ARITHMETIC);
        grid.run(put("m", "k", "5"));
        grid.run(once);
        grid.run(once);
        assertThat(valueAfter(0)).isEqualTo("6");
    }

    @ParameterizedTest
    @CsvSource({"0, true, 6", "0, false, 10", "20, true, 16", "20, false, 20"})
    void expiresAndStartsFromZero(long ttlMinutes, boolean keep, long minutesLeft) {
        Action add = new MapAction.Add("m", bytes("k"), 1, ttlMinutes * MINUTE, keep);
        grid.run(add);
        grid.advance(4 * MINUTE);
        grid.run(add);
        assertThat(valueAfter(minutesLeft - 1)).isEqualTo("2");
        grid.advance(2 * MINUTE);
        assertThat(grid.run(add)).isEqualTo(new Result.Count(1));
    }

    private static Action add(long delta) {
        return new MapAction.Add("m", bytes("k"), delta, 0, true);
    }

    private static Action step(Action... parts) {
        return new CompositeAction.Atomically(List.of(), List.of(parts));
    }

    private String valueAfter(long minutes) {
        grid.advance(minutes * MINUTE);
        grid.tick();
        StoredValue stored = grid.state.value("m", bytes("k"));
        return stored == null ? "absent" : text(stored.value());
    }

    private void assertFailsWithoutChange(Action action, Result.Reason reason) {
        GridState before = grid.state;
        assertThat(grid.run(action))
                .isInstanceOfSatisfying(
                        Result.Failed.class,
                        failed -> assertThat(failed.reason()).isEqualTo(reason));
        assertThat(grid.state.maps()).isEqualTo(before.maps());
        assertThat(grid.state.queues()).isEqualTo(before.queues());
        assertThat(grid.state.mapsMemory()).isEqualTo(before.mapsMemory());
        assertThat(grid.state.nextDeadline()).isEqualTo(before.nextDeadline());
        assertThat(before.apply(grid.log.get(grid.log.size() - 1)).changes()).isEmpty();
    }
}

package io.ngrid.node.client.map;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.ngrid.api.Codecs;
import io.ngrid.api.DistributedMap;
import io.ngrid.api.Expiry;
import io.ngrid.node.client.OneNodeGrid;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiConsumer;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Concurrent updates of one key on one node. */
class ContendedKeyTest {
    private static final int THREADS = 32;
    private static final int CALLS = 10;
    private static final long HOUR = Duration.ofHours(1).toNanos();

    private final OneNodeGrid grid = new OneNodeGrid();
    private final AtomicInteger attempts = new AtomicInteger();

    @SuppressWarnings("ImmutableEnumChecker") // the functions have no state
    enum Update {
        MERGE((map, next) -> map.merge("k", "", (value, unused) -> next.apply(value))),
        MERGE_WITH_EXPIRY((map, next) -> map.merge("k", "", (value, unused) -> next.apply(value), Expiry.KEEP)),
        COMPUTE((map, next) -> map.compute("k", (key, value) -> next.apply(value))),
        COMPUTE_IF_PRESENT((map, next) -> map.computeIfPresent("k", (key, value) -> next.apply(value))),
        REPLACE_ALL((map, next) -> map.replaceAll((key, value) -> next.apply(value)));

        final BiConsumer<DistributedMap<String, String>, UnaryOperator<String>> call;

        Update(BiConsumer<DistributedMap<String, String>, UnaryOperator<String>> call) {
            this.call = call;
        }
    }

    @AfterEach
    void close() {
        grid.close();
    }

    @ParameterizedTest
    @EnumSource
    void callersWithSeparateHandlesRarelyRepeatTheirFunctions(Update update) throws Exception {
        grid.map("m").put("k", "0");

        inParallel(() -> {
            for (int i = 0; i < CALLS; i++) {
                update.call.accept(grid.map("m"), this::increment);
            }
            return "";
        });

        assertThat(grid.map("m").get("k")).isEqualTo("" + THREADS * CALLS);
        assertThat(attempts).hasValueLessThan(2 * THREADS * CALLS);
        assertThat(grid.watch.turns.keys()).isZero();
    }

    @Test
    void callersOfComputeIfAbsentShareOneResult() throws Exception {
        grid.map("m").put("other", "");

        assertThat(inParallel(() -> grid.map("m").computeIfAbsent("k", key -> increment("0"))))
                .containsOnly("1");
        assertThat(attempts).hasValueLessThan(THREADS / 4);
    }

    @Test
    void hungFunctionIsOvertakenAndThenRepeated() throws Exception {
        DistributedMap<String, String> map = grid.map("m");
        CompletableFuture<String> gate = new CompletableFuture<>();
        Future<String> hung = start(() -> map.compute("k", (key, value) -> {
            attempts.incrementAndGet();
            return value + gate.join();
        }));
        await().forever().until(() -> attempts.get() == 1);

        assertThat(map.merge("k", "first", String::concat)).isEqualTo("first");
        gate.complete(", second");

        assertThat(hung.get()).isEqualTo("first, second");
        assertThat(grid.watch.turns.keys()).isZero();
    }

    @Test
    void functionsThatUpdateEachOthersKeyDoNotDeadlock() throws Exception {
        DistributedMap<String, String> map = grid.map("m", Codecs.string(), HOUR);
        List<Future<String>> calls = new ArrayList<>();
        for (List<String> keys : List.of(List.of("a", "b"), List.of("b", "a"))) {
            calls.add(start(() -> map.compute(keys.get(0), (key, value) -> {
                if (attempts.incrementAndGet() <= 2) {
                    await().forever().until(() -> attempts.get() >= 2);
                    map.merge(keys.get(1), "inner", String::concat);
                }
                return "outer";
            })));
        }

        for (Future<String> call : calls) {
            assertThat(call.get()).isEqualTo("outer");
        }
        assertThat(grid.watch.turns.keys()).isZero();
    }

    @Test
    void failedFunctionGivesUpItsTurn() {
        assertThatThrownBy(() -> grid.map("m").compute("k", (key, value) -> increment("no number")))
                .isInstanceOf(NumberFormatException.class);

        assertThat(grid.watch.turns.keys()).isZero();
    }

    @Test
    void turnsAreTakenInOrderAndKeepTheInterruptFlag() throws Exception {
        UpdateTurns turns = new UpdateTurns();
        List<Integer> order = new CopyOnWriteArrayList<>();
        List<Future<Boolean>> calls = new ArrayList<>();
        try (UpdateTurns.Turn first = turns.join("m", new byte[1])) {
            assertThat(first.await(HOUR, System.nanoTime() + HOUR)).isFalse();
            for (int i = 0; i < 3; i++) {
                int number = i;
                CompletableFuture<Boolean> joined = new CompletableFuture<>();
                calls.add(start(() -> {
                    try (UpdateTurns.Turn turn = turns.join("m", new byte[1])) {
                        joined.complete(true);
                        Thread.currentThread().interrupt();
                        turn.await(HOUR, System.nanoTime() + HOUR);
                        order.add(number);
                        return Thread.interrupted();
                    }
                }));
                joined.get();
            }
            try (UpdateTurns.Turn nested = turns.join("m", new byte[1]);
                    UpdateTurns.Turn otherMap = turns.join("n", new byte[1])) {
                assertThat(nested.await(HOUR, System.nanoTime() + HOUR)).isFalse();
                assertThat(otherMap.await(HOUR, System.nanoTime() + HOUR)).isFalse();
            }
            Future<Boolean> late = start(() -> {
                try (UpdateTurns.Turn turn = turns.join("m", new byte[1])) {
                    return turn.await(HOUR, System.nanoTime());
                }
            });
            assertThat(late.get()).as("a wait ends at its deadline").isTrue();
            assertThat(order).isEmpty();
        }

        for (Future<Boolean> call : calls) {
            assertThat(call.get()).isTrue();
        }
        assertThat(order).containsExactly(0, 1, 2);
        assertThat(turns.keys()).isZero();
    }

    private String increment(String value) {
        attempts.incrementAndGet();
        return "" + (Integer.parseInt(value) + 1);
    }

    private static List<String> inParallel(Callable<String> call) throws Exception {
        CompletableFuture<Boolean> begin = new CompletableFuture<>();
        List<Future<String>> calls = new ArrayList<>();
        for (int i = 0; i < THREADS; i++) {
            calls.add(start(() -> {
                begin.get();
                return call.call();
            }));
        }
        begin.complete(true);
        List<String> results = new ArrayList<>();
        for (Future<String> each : calls) {
            results.add(each.get());
        }
        return results;
    }

    private static <T> Future<T> start(Callable<T> call) {
        FutureTask<T> task = new FutureTask<>(call);
        Thread thread = new Thread(task);
        thread.setDaemon(true);
        thread.start();
        return task;
    }
}

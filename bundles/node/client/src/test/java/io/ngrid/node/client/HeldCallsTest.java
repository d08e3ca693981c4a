package io.ngrid.node.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.api.NoQuorumException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Compares the lines with the rule that they implement, applied to a plain list [S1]. */
class HeldCallsTest {
    private record Held(HeldCalls.Call call, List<Object> keys, List<Prerequisite> prerequisites) {}

    private final OneNodeGrid grid = new OneNodeGrid();
    private final List<ExecutorService> threads =
            Stream.generate(Executors::newSingleThreadExecutor).limit(4).toList();
    private final HeldCalls calls = new HeldCalls();
    private final List<Held> model = new ArrayList<>();
    private final List<Prerequisite> prerequisites = new ArrayList<>();
    private final Random random = new Random(1);

    @AfterEach
    void close() {
        threads.forEach(ExecutorService::shutdown);
        grid.close();
    }

    @Test
    void aCallIsDueExactlyWhenItHasFailedOrNothingPrecedesIt() {
        List<Operation<?, ?>> operations = threads.stream()
                .<Operation<?, ?>>map(thread ->
                        CompletableFuture.supplyAsync(this::operation, thread).join())
                .toList();
        Stream.generate(this::prerequisite).limit(5).forEach(prerequisites::add);
        int released = 0;
        for (int step = 0; step < 20_000; step++) {
            switch (random.nextInt(4)) {
                case 0 -> add(pick(operations));
                case 1 -> endPrerequisite();
                default -> released += releaseOne() ? 1 : 0;
            }
        }
        assertThat(released).isGreaterThan(1_000);
    }

    private Operation<Boolean, Boolean> operation() {
        return new Operation<>(grid.client, 0, 0, nanos -> new CompletableFuture<>(), Function.identity(), null);
    }

    private Prerequisite prerequisite() {
        return new Prerequisite(grid.client.order());
    }

    private <T> T pick(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    /** Names and prerequisites may repeat, as in an atomic step. */
    private void add(Operation<?, ?> operation) {
        List<String> names = Stream.generate(() -> "q" + random.nextInt(6))
                .limit(random.nextInt(3))
                .toList();
        List<Prerequisite> needed = Stream.generate(() -> pick(prerequisites))
                .limit(random.nextInt(3))
                .toList();
        List<Object> keys = new ArrayList<>(names);
        keys.add(operation.caller());
        Held added = new Held(new HeldCalls.Call(operation, names, needed, null), keys, needed);
        model.add(added);
        boolean waits = !due().contains(added.call());

        assertThat(calls.mustWait(added.call())).isEqualTo(waits);
        if (waits) {
            calls.add(added.call());
        } else {
            model.remove(added);
        }
    }

    private void endPrerequisite() {
        int index = random.nextInt(prerequisites.size());
        Prerequisite ended = prerequisites.get(index);
        ended.setOutcome(random.nextInt(4) == 0 ? () -> new NoQuorumException("not executed") : null);
        calls.onDone(ended);
        if (random.nextInt(4) != 0) { // otherwise calls still name it, and it ends again
            prerequisites.set(index, prerequisite());
        }
    }

    private boolean releaseOne() {
        HeldCalls.Call call = calls.firstDue();
        if (call == null) {
            assertThat(due()).isEmpty();
            return false;
        }
        assertThat(due()).contains(call);
        calls.removeDue(call);
        model.removeIf(each -> each.call() == call);
        return true;
    }

    private List<HeldCalls.Call> due() {
        List<HeldCalls.Call> due = new ArrayList<>();
        Set<Object> earlier = new HashSet<>();
        for (Held each : model) {
            boolean ready = each.prerequisites().stream().allMatch(Prerequisite::isDone);
            if (each.call().failure() != null || (ready && Collections.disjoint(earlier, each.keys()))) {
                due.add(each.call());
            }
            earlier.addAll(each.keys());
        }
        return due;
    }
}

package io.ngrid.spi.callback;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.ngrid.api.OverloadedException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class CallbackExecutorTest {
    private static final long FAST = TimeUnit.MILLISECONDS.toNanos(2);
    private static final long NEVER = TimeUnit.DAYS.toNanos(1);
    private static final long OTHER = -1;

    private final CompletableFuture<Boolean> gate = new CompletableFuture<>();

    private static long self() {
        return Thread.currentThread().threadId();
    }

    private static CompletableFuture<Boolean> submit(CallbackExecutor executor, long caller) {
        CompletableFuture<Boolean> done = new CompletableFuture<>();
        executor.execute(caller, 0, () -> done.complete(true));
        return done;
    }

    @Test
    void preservesOrderAfterTaskBlocks() throws Exception {
        try (CallbackExecutor executor = new CallbackExecutor("test")) {
            List<Integer> order = new ArrayList<>();
            executor.execute(self(), 0, gate::join);
            IntStream.range(0, 20_000)
                    .forEach(i -> executor.execute(self(), 0, () -> {
                        order.add(i);
                        if (i == 10_000) {
                            gate.complete(true);
                        }
                    }));
            submit(executor, self()).get();
            assertThat(order).hasSize(20_000).isSorted();
        }
    }

    @Test
    void childIsIndependentOfItsBlockedSibling() throws Exception {
        try (CallbackExecutor parent = new CallbackExecutor("test", FAST)) {
            CallbackExecutor blocked = parent.child("blocked");
            for (long caller = 0; caller < 100; caller++) {
                blocked.execute(-caller, 0, gate::join);
            }
            await().untilAsserted(
                            () -> assertThatThrownBy(() -> blocked.admit(0)).isInstanceOf(OverloadedException.class));

            CallbackExecutor other = parent.child("other");
            other.admit(0);
            submit(other, self()).get();
            gate.complete(true);
        }
    }

    @Test
    void retiredChildEndsItsThreadsAndPassesLaterTasksToItsParent() throws Exception {
        try (CallbackExecutor parent = new CallbackExecutor("test")) {
            CallbackExecutor child = parent.child("bundle");
            CompletableFuture<Thread> first = new CompletableFuture<>();
            child.execute(self(), 0, () -> first.complete(Thread.currentThread()));
            assertThat(first.get().getName()).isEqualTo("test-bundle");
            child.retire();
            first.get().join();

            CompletableFuture<Thread> later = new CompletableFuture<>();
            child.execute(self(), 0, () -> later.complete(Thread.currentThread()));
            assertThat(later.get().getName()).isEqualTo("test");
        }
    }

    @Test
    void suspendsOnlyTheCallerThatBlocksAllThreads() throws Exception {
        try (CallbackExecutor executor = new CallbackExecutor("test", FAST)) {
            AtomicInteger started = new AtomicInteger();
            for (int i = 0; i < 1_000; i++) {
                executor.execute(self(), 0, () -> {
                    started.incrementAndGet();
                    gate.join();
                });
            }
            await().pollInSameThread()
                    .forever()
                    .untilAsserted(() ->
                            assertThatThrownBy(() -> executor.admit(NEVER)).isInstanceOf(OverloadedException.class));
            CompletableFuture.runAsync(() -> executor.admit(0), task -> new Thread(task).start())
                    .get();
            submit(executor, OTHER).get();
            assertThat(started).hasValueLessThanOrEqualTo(CallbackExecutor.MAX_THREADS + 1);

            assertThat(executor.shouldShed(self())).isFalse();
            executor.execute(self(), CallbackExecutor.MAX_BYTES, () -> {});
            assertThat(executor.shouldShed(self())).isTrue();
            assertThat(executor.shouldShed(OTHER)).isFalse();

            gate.complete(true);
            await().forever().until(() -> started.get() == 1_000);
            executor.admit(NEVER);
        }
    }

    @Test
    void moreNestedWaitsThanThreadsDoNotDeadlock() throws Exception {
        try (CallbackExecutor executor = new CallbackExecutor("test", FAST)) {
            CountDownLatch done = new CountDownLatch(500);
            for (int i = 0; i < 500; i++) {
                executor.execute(self(), 0, () -> {
                    submit(executor, self()).join();
                    done.countDown();
                });
            }
            assertThat(done.await(2, TimeUnit.MINUTES)).isTrue();
        }
    }

    @Test
    void otherCallersOvertakeSlowTasks() throws Exception {
        try (CallbackExecutor executor = new CallbackExecutor("test", FAST)) {
            for (int i = 0; i < 30_000; i++) {
                executor.execute(self(), 0, () -> {
                    long end = System.nanoTime() + FAST;
                    while (!gate.isDone() && end - System.nanoTime() > 0) {
                        Thread.onSpinWait();
                    }
                });
            }
            CompletableFuture<Boolean> last = submit(executor, self());
            submit(executor, OTHER).get();
            assertThat(last).isNotDone();
            gate.complete(true);
            last.get();
        }
    }

    @Test
    void fullQueueAppliesBackpressure() {
        try (CallbackExecutor executor = new CallbackExecutor("test", NEVER)) {
            for (int i = 0; i <= CallbackExecutor.MAX_TASKS; i++) {
                executor.execute(self(), 0, gate::join);
            }
            assertThatThrownBy(() -> executor.admit(FAST)).isInstanceOf(OverloadedException.class);
            gate.complete(true);
            executor.admit(NEVER);
        }
    }

    @Test
    void closingFromTaskDropsNoTask() throws Exception {
        CallbackExecutor executor = new CallbackExecutor("test", FAST);
        executor.execute(self(), 0, () -> {
            executor.close();
            gate.complete(Thread.interrupted());
        });
        submit(executor, self()).get();
        assertThat(gate.get()).as("interrupted").isFalse();
        submit(executor, self()).get();
    }

    @Test
    void shedsAtAQuarterOfTheHeapAlthoughNoTaskCountsAsBlocked() {
        CompletableFuture<Boolean> shed = new CompletableFuture<>();
        try (CallbackExecutor executor = new CallbackExecutor("shedding")) {
            executor.execute(OTHER, 0, () -> {
                executor.execute(OTHER, CallbackExecutor.SHED_BYTES, () -> {});
                shed.complete(executor.shouldShed(OTHER));
            });

            assertThat(shed.join()).isTrue();
        }
    }
}

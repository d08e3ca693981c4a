package io.ngrid.storage;

import static io.ngrid.storage.Refusals.FSYNC_FAILED;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.ngrid.spi.storage.Shortage;
import io.ngrid.spi.storage.StorageException;
import io.ngrid.spi.storage.UnfinishedException;
import io.ngrid.storage.NQueueOptions.Durability;
import io.ngrid.testkit.Loss;
import io.ngrid.testkit.MemoryDisk;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests NQueue when disk space or file descriptors run out. */
class NQueueShortageTest {
    private static final int DESCRIPTORS = 100;

    private MemoryDisk disk = new MemoryDisk(1);

    /** Three elements fill a segment, and the cache holds very few. */
    private static NQueueOptions small(Durability durability) {
        return NQueueOptions.defaults().with(durability).withSizes(1_000, 600);
    }

    private static byte[] body(int number) {
        return ByteBuffer.allocate(200).putInt(number).array();
    }

    private static int number(Element element) {
        return ByteBuffer.wrap(element.body()).getInt();
    }

    private static void append(NQueue queue, int first, int last) {
        IntStream.rangeClosed(first, last).forEach(number -> queue.append(body(number)));
    }

    private static List<Integer> drain(NQueue queue) {
        return queue.poll(Integer.MAX_VALUE).stream()
                .map(NQueueShortageTest::number)
                .toList();
    }

    private static List<Integer> numbers(int first, int last) {
        return IntStream.rangeClosed(first, last).boxed().toList();
    }

    @ParameterizedTest
    @EnumSource
    void backlogMayExceedDescriptorLimit(Durability durability) throws IOException {
        disk.descriptors(DESCRIPTORS);
        MemoryDisk killed;
        try (NQueue queue = NQueue.open(disk, small(durability))) {
            append(queue, 1, 1_000);
            queue.sync();
            killed = disk.copy();
        }
        assertThat(disk.files()).hasSizeGreaterThan(3 * DESCRIPTORS);
        assertThat(NQueue.verify(disk).elements()).isEqualTo(1_000);
        assertThat(disk.openDescriptors()).isZero();

        killed.descriptors(DESCRIPTORS);
        try (NQueue queue = NQueue.open(killed, small(durability))) {
            assertThat(drain(queue)).isEqualTo(numbers(1, 1_000));
        }
    }

    @ParameterizedTest
    @EnumSource
    void onlyCallsThatNeedADescriptorFail(Durability durability) {
        try (NQueue queue = NQueue.open(disk, small(durability))) {
            append(queue, 1, 100);
            queue.sync();
            queue.iterate(1).forEachRemaining(element -> {});
            for (int sequence = 40; sequence < 90; sequence++) {
                queue.read(sequence); // evicts the first segment's descriptor, and would evict the last if it could
            }
            disk.descriptors(0);

            append(queue, 101, 102);
            for (Runnable call :
                    List.<Runnable>of(() -> queue.append(body(0)), queue::poll, queue::peek, () -> queue.release(1))) {
                assertThatThrownBy(call::run)
                        .isInstanceOf(UnfinishedException.class)
                        .hasMessageContaining("Too many open files");
            }
            queue.sync();
            assertThat(queue.size()).isEqualTo(102);

            disk.descriptors(DESCRIPTORS);
            append(queue, 103, 110);
            assertThat(drain(queue)).isEqualTo(numbers(1, 110));
        }
    }

    @ParameterizedTest
    @EnumSource
    void deferredSegmentDeletionDoesNotFailPoll(Durability durability) {
        try (NQueue queue = NQueue.open(disk, small(durability))) {
            append(queue, 1, 10);
            disk.descriptors(0);
            assertThat(queue.poll(7)).hasSize(7);
            queue.sync();

            disk.descriptors(DESCRIPTORS);
            assertThat(queue.poll(1)).hasSize(1);
            queue.sync();
            assertThat(disk.files()).filteredOn(path -> path.endsWith(".seg")).hasSize(2);
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"FSYNC", "OS"})
    void drainsAndRefillsOnFullDisk(Durability durability) {
        for (int blocks = 40; blocks < 48; blocks++) {
            disk = new MemoryDisk(blocks);
            disk.allocateBlocks();
            disk.capacity(blocks * 4_096L);
            try (NQueue queue = NQueue.open(disk, small(durability).withSizes(12_288, 600))) {
                for (int round = 0; round < 3; round++) {
                    List<Integer> appended = new ArrayList<>();
                    assertThatThrownBy(() -> {
                                for (int number = 1; number < 1_000; number++) {
                                    queue.append(body(number));
                                    appended.add(number);
                                }
                            })
                            .isInstanceOf(UnfinishedException.class)
                            .hasMessageContaining("No space left on device");
                    assertThat(drain(queue)).isEqualTo(appended);
                    queue.sync();
                    disk.capacity((blocks + 4L * (round + 1)) * 4_096);
                }
            }
        }
    }

    /** A 64-byte record ends at every block boundary, so a failed write never leaves a partial record. */
    @Test
    void drainsWhenLastRecordFillsDiskExactly() {
        disk.allocateBlocks();
        try (NQueue queue = NQueue.open(disk, NQueueOptions.defaults())) {
            disk.capacity(disk.usedBytes() + 4_096);
            assertThatThrownBy(() -> IntStream.range(0, 64).forEach(i -> queue.append(new byte[8])))
                    .isInstanceOf(UnfinishedException.class);

            assertThat(queue.poll(100).size()).isBetween(62, 63); // an idle period may add a seal
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"FSYNC", "OS"})
    void shortageAtAnyOperationLosesAndDuplicatesNothing(Durability durability) {
        boolean faultInjected = true;
        for (int nth = 1; faultInjected; nth++) {
            disk = new MemoryDisk(nth);
            List<Integer> acknowledged = new ArrayList<>();
            List<Integer> failed = new ArrayList<>();
            List<Integer> polled = new ArrayList<>();
            try (NQueue queue = NQueue.open(disk, small(durability))) {
                disk.planShortage(Shortage.SPACE, nth, 1 + nth % 7);
                for (int number = 1; number <= 16; number++) {
                    byte[] body = body(number);
                    (succeeds(() -> queue.append(body)) ? acknowledged : failed).add(number);
                    if (number % 8 == 0) {
                        succeeds(() -> queue.poll(4).forEach(element -> polled.add(number(element))));
                        succeeds(() -> queue.poll().ifPresent(element -> polled.add(number(element))));
                    }
                }
                faultInjected = disk.shortages() > 0;
                disk.clearFaults();
                succeeds(queue::sync); // the queue thread may just have hit the shortage
                polled.addAll(drain(queue));
            }
            assertThat(polled).as("operation %s", nth).isSorted().doesNotHaveDuplicates();
            polled.removeAll(failed);
            assertThat(polled).as("operation %s", nth).isEqualTo(acknowledged);
            assertThat(disk.openDescriptors()).as("operation %s", nth).isZero();
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"FSYNC", "OS"})
    @Tag("slow")
    void concurrentCallersLoseNothingToShortages(Durability durability) throws Exception {
        Collection<Integer> acknowledged = new ConcurrentLinkedQueue<>();
        Collection<Integer> polled = new ConcurrentLinkedQueue<>();
        ExecutorService threads = Executors.newCachedThreadPool();
        try (NQueue queue = NQueue.open(disk, small(durability).withSizes(4_000, 600))) {
            List<Callable<Void>> callers = new ArrayList<>();
            for (int caller = 0; caller < 4; caller++) {
                int first = caller * 1_000;
                callers.add(() -> {
                    Random random = new Random(first);
                    for (int number : numbers(first, first + 999)) {
                        if (random.nextInt(30) == 0) {
                            disk.planShortage(Shortage.SPACE, 1 + random.nextInt(10), 1 + random.nextInt(3));
                        }
                        if (succeeds(() -> queue.append(body(number)))) {
                            acknowledged.add(number);
                        }
                        succeeds(() -> queue.poll().ifPresent(element -> polled.add(number(element))));
                    }
                    return null;
                });
            }
            for (Future<Void> caller : threads.invokeAll(callers)) {
                caller.get();
            }
            disk.clearFaults();
            succeeds(queue::sync);
            polled.addAll(drain(queue));
        } finally {
            threads.shutdownNow();
        }
        assertThat(disk.shortages()).isPositive();
        assertThat(polled).doesNotHaveDuplicates().containsAll(acknowledged);
    }

    @Test
    @Tag("slow")
    void compactionSurvivesShortageAtAnyOperation() {
        boolean faultInjected = true;
        for (int nth = 1; faultInjected; nth++) {
            disk = new MemoryDisk(nth);
            try (NQueue queue = NQueue.open(disk, small(Durability.FSYNC).withSizes(2_700, 100_000))) {
                append(queue, 1, 31);
                disk.planShortage(Shortage.SPACE, nth, 1);
                for (int number : numbers(2, 30)) {
                    Runnable release = () -> assertThat(queue.release(number)).isTrue();
                    if (!succeeds(release)) {
                        release.run();
                    }
                }
                faultInjected = disk.shortages() > 0;
                disk.clearFaults();
                succeeds(queue::sync);
                assertThat(drain(queue)).as("operation %s", nth).containsExactly(1, 31);
            }
            assertThat(disk.openDescriptors()).as("operation %s", nth).isZero();
        }
    }

    /** truncateTail writes the cursor, which also commits the polls in the same batch. */
    @Test
    void pollCommittedByTruncationSucceedsDespiteLaterFailure() throws Exception {
        try (NQueue queue = NQueue.open(disk, NQueueOptions.defaults().withSizes(1_000, 100_000))) {
            append(queue, 1, 3);
            disk.holdForces(path -> path.equals(QueueCore.CURSOR)); // the cursor is synced without the lock
            Future<?> blocking = enqueue(queue::poll);
            await().until(() -> disk.heldForces() == 1);
            Future<Integer> poll = enqueue(() -> number(queue.poll().orElseThrow()));
            enqueue(() -> {
                queue.truncateTail(3);
                return null;
            });
            Future<?> tooLarge = enqueue(() -> queue.append(new byte[100_000]));
            disk.capacity(disk.usedBytes() + 10_000);
            disk.releaseForces();

            blocking.get();
            assertThatThrownBy(tooLarge::get).hasCauseInstanceOf(UnfinishedException.class);
            assertThat(poll.get()).isEqualTo(2);
            assertThat(queue.size()).isZero();
        }
    }

    /** Starts a call and returns once it is waiting for the queue thread. */
    private static <T> Future<T> enqueue(Callable<T> call) {
        FutureTask<T> task = new FutureTask<>(call);
        Thread caller = new Thread(task);
        caller.start();
        await().until(() -> LockSupport.getBlocker(caller) instanceof Waiter);
        return task;
    }

    private static boolean succeeds(Runnable call) {
        try {
            call.run();
            return true;
        } catch (UnfinishedException e) {
            assertThat(Shortage.of(e)).isEqualTo(Shortage.SPACE);
            return false;
        }
    }

    /** Resuming would hide the loss of acknowledged elements that were still buffered. */
    @Test
    void failedWriteIsFatalWithIntervalDurability() {
        NQueueOptions options = NQueueOptions.defaults().withInterval(Duration.ofHours(1));
        NQueue queue = NQueue.open(disk, options);
        append(queue, 1, 2);
        queue.sync();
        disk.capacity(disk.usedBytes());
        assertThatThrownBy(() -> {
                    append(queue, 3, 3);
                    queue.sync();
                })
                .hasMessageContaining("No space left on device");

        disk.clearFaults();
        assertThatThrownBy(queue::poll).isExactlyInstanceOf(StorageException.class);
        assertThatThrownBy(queue::close).hasMessageContaining("No space left on device");
        try (NQueue reopened = NQueue.open(disk, options)) {
            assertThat(drain(reopened)).containsExactly(1, 2);
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"FSYNC", "OS"})
    void failedFsyncIsFatalDuringShortageRecovery(Durability durability) {
        NQueue queue = NQueue.open(disk, small(durability).withSizes(1 << 20, 600));
        append(queue, 1, 2);
        queue.sync();
        disk.planShortage(Shortage.SPACE, 1, Integer.MAX_VALUE);
        assertThatThrownBy(() -> append(queue, 3, 3)).isInstanceOf(UnfinishedException.class);
        assertThatThrownBy(queue::size).isInstanceOf(UnfinishedException.class);
        disk.failForce(path -> path.endsWith(".seg"), 1);
        disk.planShortage(Shortage.SPACE, 1, 0);

        assertThatThrownBy(queue::size).isExactlyInstanceOf(StorageException.class);

        long forces = disk.counters().forces();
        assertThatThrownBy(queue::sync).hasMessageContaining(FSYNC_FAILED);
        assertThatThrownBy(queue::close).hasMessageContaining(FSYNC_FAILED);
        assertThat(disk.counters().forces()).isEqualTo(forces);
        try (NQueue reopened = NQueue.open(disk.crash(Loss.ALL), small(durability))) {
            assertThat(drain(reopened)).startsWith(1, 2);
        }
    }

    /** Callers rely on close to sync everything that was acknowledged. */
    @Test
    void closeAfterAShortageMakesEverythingDurable() {
        NQueueOptions options = small(Durability.OS).withSizes(1 << 20, 600);
        try (NQueue queue = NQueue.open(disk, options)) {
            append(queue, 1, 2);
            disk.planShortage(Shortage.SPACE, 1, Integer.MAX_VALUE);
            assertThatThrownBy(() -> append(queue, 3, 3)).isInstanceOf(UnfinishedException.class);
            disk.clearFaults();
        }
        try (NQueue reopened = NQueue.open(disk.crash(Loss.ALL), options)) {
            assertThat(drain(reopened)).startsWith(1, 2);
        }
    }
}

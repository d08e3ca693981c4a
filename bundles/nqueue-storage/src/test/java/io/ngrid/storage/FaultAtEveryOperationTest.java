package io.ngrid.storage;

import static io.ngrid.storage.QueueCommits.commit;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ngrid.api.Durability;
import io.ngrid.spi.election.Vote;
import io.ngrid.spi.storage.CorruptionException;
import io.ngrid.spi.storage.StorageException;
import io.ngrid.spi.storage.UnfinishedException;
import io.ngrid.testkit.Loss;
import io.ngrid.testkit.MemoryDisk;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Fails each disk operation in turn, whether it is a write, read, fsync or rename. Every failure must surface as the
 * right exception type, and all acknowledged data must survive a crash and restart.
 */
class FaultAtEveryOperationTest {
    /** A workload of votes, appends, checkpoints, segment and log compaction, and a restart. */
    private static final class Script {
        final GroupModel model;
        long epoch = 1;
        boolean open = true;

        Script(int seed, boolean sharesBodies) {
            model = new GroupModel(
                    new MemoryDisk(seed),
                    new Random(7),
                    sharesBodies ? GroupModel.withSharedBodies(Durability.FSYNC) : GroupModel.withLargeQueueSegments());
        }

        void run() throws IOException {
            vote();
            model.offer(50);
            model.append(60);
            model.flush();
            model.applyAll();
            checkpoint();
            model.pollMost();
            checkpoint();
            model.truncate(model.append(5));
            model.offer(40);
            vote();
            model.storage.close();
            model.recover(model.disk);
            model.offer(3);
            checkpoint();
        }

        private void vote() {
            model.group.votes().write(new Vote(epoch + 1, null));
            epoch++;
        }

        /** Retries after a full disk, as a node does. */
        private void checkpoint() {
            try {
                model.checkpoint(true);
            } catch (UnfinishedException e) {
                model.flush();
                model.check();
                model.checkpoint(false);
            }
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    @Tag("slow")
    void H42_groupLosesNoAcknowledgedData(boolean sharesBodies) throws IOException {
        int reported = 0;
        int tolerated = 0;
        boolean faultInjected = true;
        for (int nth = 1; faultInjected; nth++) {
            Script script = new Script(nth, sharesBodies);
            MemoryDisk disk = script.model.disk;
            disk.failOperation(nth);
            boolean failed = false;
            try {
                script.run();
            } catch (StorageException e) {
                assertThat(e).as("operation %s", nth).isNotInstanceOf(CorruptionException.class);
                failed = true;
            }
            faultInjected = !disk.hasPlannedFaults();
            assertThat(failed).as("operation %s", nth).isIn(false, faultInjected);
            reported += failed ? 1 : 0;
            tolerated += faultInjected && !failed ? 1 : 0;
            script.model.recover(disk.crash(Loss.values()[nth % 3]));
            assertThat(script.model.group.votes().read().epoch())
                    .as("operation %s", nth)
                    .isBetween(script.epoch, script.epoch + 1);
            script.model.offer(2);
            script.model.checkpoint(false);
        }
        assertThat(reported).isGreaterThan(180);
        assertThat(tolerated).isGreaterThan(40); // includes the reads of segments, which start a repair [D6]
    }

    @Test
    void H42_queueLosesNoAcknowledgedData() throws IOException {
        int reported = 0;
        boolean faultInjected = true;
        for (int nth = 1; faultInjected; nth++) {
            MemoryDisk disk = new MemoryDisk(nth).imitateWindows();
            disk.failOperation(nth);
            QueueScript script = new QueueScript();
            boolean failed = false;
            try {
                script.run(disk);
            } catch (IOException e) {
                failed = true;
            } catch (StorageException e) {
                assertThat(e).as("operation %s", nth).isNotInstanceOf(CorruptionException.class);
                failed = true;
            }
            faultInjected = !disk.hasPlannedFaults();
            assertThat(failed).as("operation %s", nth).isIn(false, faultInjected);
            reported += failed ? 1 : 0;
            QueueCore core = QueueCore.open(disk.crash(Loss.values()[nth % 3]), QueueScript.OPTIONS, 3);
            script.check(core, "operation " + nth);
            core.append(1, new byte[10]);
            commit(core, 0);
        }
        assertThat(reported).isGreaterThan(100);
    }

    private static final class QueueScript {
        static final NQueueOptions OPTIONS = NQueueOptions.defaults().withSizes(3_000, 2_000);

        private final TreeMap<Long, byte[]> acknowledged = new TreeMap<>();
        private final TreeSet<Long> inFlight = new TreeSet<>(); // in flight at the time of the failure

        void run(MemoryDisk disk) throws IOException {
            QueueCore core = QueueCore.open(disk, OPTIONS, 3);
            appendAll(core, 1, 40);
            for (long sequence = 2; sequence < 30; sequence += sequence == 10 ? 2 : 1) {
                release(core, sequence);
            }
            core.close();
            core = QueueCore.open(disk, OPTIONS, 3);
            appendAll(core, 41, 50);
            inFlight.addAll(List.of(48L, 49L, 50L));
            core.truncateTail(48);
            acknowledged.tailMap(48L, true).clear();
            inFlight.clear();
            release(core, 1);
            core.close();
        }

        private void appendAll(QueueCore core, long from, long to) throws IOException {
            for (long sequence = from; sequence <= to; sequence++) {
                inFlight.add(sequence);
                core.append(sequence, body(sequence));
                commit(core, sequence);
                acknowledged.put(sequence, body(sequence));
                inFlight.clear();
            }
        }

        private void release(QueueCore core, long sequence) throws IOException {
            inFlight.add(sequence);
            assertThat(core.release(sequence)).isTrue();
            commit(core, 100 + sequence);
            acknowledged.remove(sequence);
            inFlight.clear();
        }

        private static byte[] body(long sequence) {
            return new byte[] {(byte) sequence, 1, 2, 3, 4, 5, 6, 7, 8, 9};
        }

        void check(QueueCore core, String when) throws IOException {
            List<Long> found = new ArrayList<>();
            for (List<Element> page = core.page(1); !page.isEmpty(); ) {
                for (Element element : page) {
                    assertThat(element.body()).as(when).isEqualTo(body(element.sequence()));
                    found.add(element.sequence());
                }
                page = core.page(found.get(found.size() - 1) + 1);
            }
            assertThat(found).as(when).isSorted().doesNotHaveDuplicates();
            List<Long> certain = new ArrayList<>(acknowledged.keySet());
            certain.removeAll(inFlight);
            assertThat(found).as(when).containsAll(certain);
            found.removeAll(certain);
            assertThat(inFlight).as(when).containsAll(found);
        }
    }

    @Test
    void failedLogReadThrowsStorageException() {
        GroupModel model = new GroupModel(new MemoryDisk(1), new Random(7));
        model.append(300);
        model.flush();
        model.disk.failOperation(1);
        assertThatThrownBy(() -> model.group.log().entries(2, 1_000))
                .isInstanceOf(StorageException.class)
                .hasMessageContaining("cannot read the log")
                .hasMessageContaining("planned fault");
    }
}

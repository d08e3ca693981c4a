package io.ngrid.storage.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.spi.LogEntry;
import io.ngrid.spi.storage.StorageException;
import io.ngrid.spi.storage.UnfinishedException;
import io.ngrid.testkit.Loss;
import io.ngrid.testkit.MemoryDisk;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.ShrinkingMode;
import net.jqwik.api.Tag;

class SegmentedLogPropertiesTest {
    @Property(tries = 300, shrinking = ShrinkingMode.OFF)
    void randomChangesCrashesAndRestartsMatchTheModel(@ForAll long seed) throws IOException {
        Random random = new Random(seed);
        MemoryDisk current = new MemoryDisk(seed);
        LogModel log = LogModel.create(current, random.nextLong());
        List<LogEntry> durable = List.of();
        for (int step = 0; step < 60; step++) {
            int choice = random.nextInt(20);
            if (choice < 8) {
                log.appendRandom(random);
            } else if (choice < 10 && log.lastIndex() >= log.log.firstIndex()) {
                long first = log.log.firstIndex();
                log.truncate(first + random.nextLong(log.lastIndex() - first + 1));
            } else if (choice < 15) {
                log.flush();
                durable = List.copyOf(log.expected);
            } else if (choice == 15) {
                log.now += 2_000_000_000L;
                log.log.flush(log.now);
                durable = List.copyOf(log.expected);
            } else if (choice == 16 && log.log.flushedIndex() == log.lastIndex() && log.lastIndex() > 0) {
                log.log.setLowSpace(random.nextBoolean());
                log.log.compact(1 + random.nextLong(log.lastIndex()), random.nextInt(3) * 5_000L);
            } else if (choice == 17) {
                current = crash(current, log, random, durable);
                durable = List.copyOf(log.expected);
            }
            log.check();
        }
    }

    /**
     * [D3] The disk may fill up at any time. Entries that do not fit stay pending, and only entries on disk are
     * acknowledged.
     */
    @Property(tries = 50, shrinking = ShrinkingMode.OFF)
    @Tag("slow")
    void stallsOnFullDiskWithoutLosingEntries(@ForAll long seed) throws IOException {
        Random random = new Random(seed);
        MemoryDisk disk = new MemoryDisk(seed);
        LogModel log = LogModel.create(disk, random.nextLong());
        for (int round = 0; round < 4; round++) {
            MemoryDisk current = disk;
            long used = current.files().stream()
                    .mapToLong(f -> current.content(f).length)
                    .sum();
            disk.capacity(used + random.nextInt(40_000));
            long acknowledged = log.ticket;
            List<LogEntry> durable = List.copyOf(log.expected);
            boolean truncationPending = false;
            for (int step = 0; step < 40; step++) {
                if (random.nextInt(8) == 0 && log.lastIndex() > log.log.firstIndex()) {
                    log.truncate(log.lastIndex() - random.nextInt(2));
                    truncationPending = true;
                } else {
                    log.appendRandom(random);
                }
                log.now += random.nextLong(600_000_000L);
                long ticket;
                try {
                    ticket = log.log.flush(log.now);
                } catch (UnfinishedException e) {
                    assertThat(truncationPending)
                            .as("only a truncation may fail instead of waiting for space: %s", e)
                            .isTrue();
                    assertReopensWith(disk, log, durable);
                    return;
                }
                assertThat(ticket).isBetween(acknowledged, log.ticket);
                assertThat(log.log.isStalled() || ticket == log.ticket).isTrue();
                if (ticket == log.ticket) {
                    durable = List.copyOf(log.expected);
                    truncationPending = false;
                }
                acknowledged = ticket;
                log.check();
            }
            disk.capacity(Long.MAX_VALUE);
            log.now = Math.max(log.now + 600_000_000L, log.log.nextFlushNanos());
            log.flush();
            assertThat(log.log.isStalled()).isFalse();
            disk = random.nextBoolean() ? disk.crash(Loss.ALL) : disk;
            log.open(disk);
            log.check();
        }
    }

    @Example
    void truncationOnFullDiskLosesNothing() throws IOException {
        stallsOnFullDiskWithoutLosingEntries(1653394);
    }

    /** [D3] Reopens the log as a suspended node does. It must hold every durable entry that was not being truncated. */
    private static void assertReopensWith(MemoryDisk disk, LogModel log, List<LogEntry> durable) throws IOException {
        int kept = (int) commonLength(durable, log.expected);
        log.log.close();
        disk.capacity(Long.MAX_VALUE);
        log.open(disk);
        LogModel.assertSame(log.readAll().stream().limit(kept).toList(), durable.subList(0, kept));
    }

    /**
     * Crashes during or between flushes. The durable entries must survive, possibly truncated or followed by staged
     * ones.
     */
    private static MemoryDisk crash(MemoryDisk disk, LogModel log, Random random, List<LogEntry> durable)
            throws IOException {
        MemoryDisk[] after = new MemoryDisk[1];
        int atForce = random.nextInt(6);
        Loss loss = Loss.values()[random.nextInt(3)]; // a power failure may follow a kill
        int[] forces = new int[1];
        disk.onForce(path -> {
            if (forces[0]++ == atForce) {
                after[0] = disk.crash(loss);
            }
        });
        try {
            log.log.flush(log.now);
        } catch (StorageException e) {
            assertThat(after[0]).isNotNull();
        }
        MemoryDisk reopened = after[0] != null ? after[0] : disk.crash(loss);
        List<LogEntry> expectedEntries = new ArrayList<>(log.expected);
        log.open(reopened);
        List<LogEntry> found = log.readAll();
        long last = log.log.last().index();
        if (after[0] == null) {
            log.check(); // the flush completed
        } else {
            boolean prefixOfNew = isPrefix(last, log, found, expectedEntries);
            boolean prefixOfOld = isPrefix(last, log, found, durable);
            assertThat(prefixOfNew || prefixOfOld).isTrue();
            long kept = commonLength(durable, expectedEntries);
            assertThat(last).isGreaterThanOrEqualTo(kept);
        }
        log.expected.clear();
        log.expected.addAll(prefixOf(last, found, expectedEntries, durable));
        return reopened;
    }

    private static List<LogEntry> prefixOf(
            long last, List<LogEntry> found, List<LogEntry> expectedEntries, List<LogEntry> durable) {
        List<LogEntry> source = last <= expectedEntries.size()
                        && (found.isEmpty()
                                || expectedEntries
                                        .get((int) last - 1)
                                        .position()
                                        .equals(found.get(found.size() - 1).position()))
                ? expectedEntries
                : durable;
        return new ArrayList<>(source.subList(0, (int) last));
    }

    private static long commonLength(List<LogEntry> a, List<LogEntry> b) {
        int n = 0;
        while (n < a.size()
                && n < b.size()
                && a.get(n).position().equals(b.get(n).position())) {
            n++;
        }
        return n;
    }

    private static boolean isPrefix(long last, LogModel log, List<LogEntry> found, List<LogEntry> of) {
        if (last > of.size()) {
            return false;
        }
        List<LogEntry> expectedEntries = of.subList((int) Math.min(last, log.log.firstIndex() - 1), (int) last);
        if (found.size() != expectedEntries.size()) {
            return false;
        }
        for (int i = 0; i < found.size(); i++) {
            if (!found.get(i).position().equals(expectedEntries.get(i).position())) {
                return false;
            }
        }
        return true;
    }
}

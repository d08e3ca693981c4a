package io.ngrid.storage.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.api.Durability;
import io.ngrid.spi.LogEntry;
import io.ngrid.spi.LogPosition;
import io.ngrid.spi.storage.StorageOptions;
import io.ngrid.storage.file.NioDisk;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The event loop stages and reads while the log-writer thread flushes, on a real disk. */
class SegmentedLogThreadsTest {
    @Test
    void readsStagedEntriesDuringConcurrentFlushes(@TempDir Path directory) throws Exception {
        NioDisk disk = new NioDisk(directory);
        disk.createDirectory("log");
        SegmentedLog.create(disk, "log", 7, 64 << 10, LogPosition.ZERO);
        SegmentedLog log = SegmentedLog.open(
                disk,
                "log",
                Durability.OS,
                64 << 10,
                4 << 10,
                StorageOptions.NEVER,
                null,
                () -> Long.MAX_VALUE,
                () -> false);
        Random random = new Random(1);
        List<LogEntry> expected = new ArrayList<>();
        ExecutorService writer = Executors.newSingleThreadExecutor();
        CompletableFuture<Long> flush = CompletableFuture.completedFuture(0L);
        long ticket = 0;
        long epoch = 1;
        try {
            for (int round = 0; round < 3000; round++) {
                if (random.nextInt(40) == 0 && expected.size() > 20) {
                    long from = Math.max(log.firstIndex(), expected.size() - random.nextInt(15));
                    log.truncate(++ticket, from);
                    expected.subList((int) from - 1, expected.size()).clear();
                    epoch++;
                }
                if (random.nextInt(100) == 0 && log.flushedIndex() > 100) {
                    log.compact(log.flushedIndex() - 100, 0);
                }
                LogEntry entry = LogModel.entry(expected.size() + 1, epoch, random.nextInt(900));
                expected.add(entry);
                log.append(++ticket, List.of(entry));
                if (flush.isDone()) {
                    flush.get();
                    flush = CompletableFuture.supplyAsync(() -> log.flush(0), writer);
                }
                long first = log.firstIndex();
                long from = first + random.nextLong(expected.size() - first + 1);
                List<LogEntry> found = log.entries(from, 5000);
                LogModel.assertSame(found, expected.subList((int) from - 1, (int) from - 1 + found.size()));
                assertThat(log.last()).isEqualTo(entry.position());
                assertThat(log.bytesAfter(from)).isNotNegative();
            }
            flush.get();
            assertThat(log.flush(0)).isEqualTo(ticket);
            log.compact(log.flushedIndex() - 100, 0); // with a slow writer, the loop may never have compacted
            log.flush(0);
            assertThat(log.firstIndex()).isGreaterThan(1);
        } finally {
            writer.shutdown();
            log.close();
        }
        SegmentedLog reopened = SegmentedLog.open(
                disk, "log", Durability.OS, 64 << 10, 4 << 10, StorageOptions.NEVER, null, () -> 0, () -> false);
        List<LogEntry> found = reopened.entries(reopened.firstIndex(), Integer.MAX_VALUE);
        LogModel.assertSame(found, expected.subList((int) reopened.firstIndex() - 1, expected.size()));
        reopened.close();
    }
}

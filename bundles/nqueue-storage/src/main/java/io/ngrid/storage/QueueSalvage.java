package io.ngrid.storage;

import io.ngrid.spi.storage.CorruptionException;
import io.ngrid.spi.storage.Disk;
import io.ngrid.storage.file.Segments;
import io.ngrid.storage.file.SlotFile;
import io.ngrid.storage.file.TolerantFile;
import io.ngrid.storage.segment.IntactRecords;
import io.ngrid.storage.segment.QueueSegment;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.NoSuchFileException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** Reads the intact, unconsumed elements of a damaged queue without modifying its files. */
final class QueueSalvage {
    private final Disk disk;
    private final Consumer<Element> consumer;
    private final List<SalvageReport.Range> lost = new ArrayList<>();
    private Cursor cursor = new Cursor();
    private long elements;

    /** The last sequence that earlier segments account for. Segments cover the sequences without gaps. */
    private long covered;

    QueueSalvage(Disk disk, Consumer<Element> consumer) {
        this.disk = disk;
        this.consumer = consumer;
    }

    SalvageReport run() throws IOException {
        boolean isEndKnown = !disk.exists(QueueCore.SEGMENTS);
        if (isEndKnown && !disk.exists(QueueCore.CURSOR)) {
            throw new NoSuchFileException(disk.root(), null, "the directory holds no queue");
        }
        List<Long> numbers = Segments.numbers(disk, QueueCore.SEGMENTS, QueueSegment.SUFFIX);
        boolean cursorLost = !readCursor();
        if (cursorLost && !numbers.isEmpty()) {
            cursor.advance(numbers.getFirst());
        }
        isEndKnown &= cursor.head() == 1;
        for (long first : numbers) {
            lose(covered + 1, first - 1);
            String path = Segments.path(QueueCore.SEGMENTS, Segments.name(first, QueueSegment.SUFFIX));
            IntactRecords intact = IntactRecords.scan(disk, path, 0, first, Long.MAX_VALUE, this::deliver);
            intact.holes().forEach(this::lose);
            covered = Math.max(covered, intact.last());
            isEndKnown = intact.endsWithSeal();
        }
        if (!isEndKnown) {
            lose(covered + 1, NQueue.MAX_SEQUENCE);
        }
        return new SalvageReport(elements, lost, cursorLost);
    }

    private boolean readCursor() throws IOException {
        try {
            cursor = Cursor.decode(
                    QueueCore.CURSOR, SlotFile.read(disk, QueueCore.CURSOR, QueueCore.MAGIC, Cursor.SLOT_BYTES));
            return true;
        } catch (CorruptionException e) {
            return false;
        } catch (AccessDeniedException e) {
            throw e;
        } catch (IOException e) {
            TolerantFile.rethrowShortage(e);
            return false;
        }
    }

    /** A crash can leave originals after their compacted copy, which has covered their sequences. */
    private void deliver(long sequence, long time, byte[] body) {
        if (sequence > covered && !cursor.isConsumed(sequence)) {
            consumer.accept(new Element(sequence, time, body));
            elements++;
        }
    }

    private void lose(long first, long last) {
        for (long from = cursor.nextUnconsumed(Math.max(first, covered + 1)); from <= last; ) {
            long to = Math.min(last, cursor.nextConsumed(from) - 1);
            boolean adjoins = !lost.isEmpty() && lost.getLast().last() == from - 1;
            long start = adjoins ? lost.removeLast().first() : from;
            lost.add(new SalvageReport.Range(start, to));
            from = cursor.nextUnconsumed(to + 1);
        }
    }
}

package io.ngrid.storage.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ngrid.spi.storage.CorruptionException;
import io.ngrid.spi.storage.DiskFile;
import io.ngrid.storage.file.NioDisk;
import io.ngrid.storage.file.Segments;
import io.ngrid.testkit.MemoryDisk;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Segments that are used again after a start, and those that earlier versions left under their former names. */
class SegmentReuseTest {
    private final MemoryDisk disk = new MemoryDisk(1);

    private static void append(LogModel model, int entries) {
        for (int i = 0; i < entries; i++) {
            model.append(1_000);
            model.flush();
        }
    }

    private static String path(long number) {
        return Segments.path(LogModel.DIRECTORY, Segments.name(number, LogFiles.SUFFIX));
    }

    @Test
    void segmentsFromBeforeAStartAreUsedAgainOnARealDisk(@TempDir Path directory) throws IOException {
        try (NioDisk real = new NioDisk(directory)) {
            LogModel model = LogModel.create(real, 42);
            for (int start = 0; start < 4; start++) {
                model.log.compact(model.lastIndex(), 0);
                append(model, 30);
                model.check();
                model.log.close();
                model.open(real);
                model.check();
            }
            model.log.close();
        }
    }

    /** A log of segments 5 to 7. The last two have the names 2 and 3, and segment 4, which has left, has the name 1. */
    private LogModel logWithFormerNames() throws IOException {
        LogModel model = LogModel.create(disk, 42);
        append(model, 44);
        model.log.close();
        assertThat(disk.list(LogModel.DIRECTORY)).hasSize(7);
        disk.rename(path(4), path(1));
        for (long former = 2; former <= 3; former++) {
            byte[] written = Arrays.copyOf(disk.content(path(former + 4)), LogModel.SEGMENT - 400);
            disk.rename(path(former), path(former + 4));
            try (DiskFile file = disk.open(path(former), true)) {
                file.write(new ByteBuffer[] {ByteBuffer.wrap(written)}, 0);
                file.force();
            }
        }
        disk.forceDirectory(LogModel.DIRECTORY);
        return model;
    }

    @Test
    void aStartRepairsFormerNamesWhereverThePowerFails() throws IOException {
        LogModel model = logWithFormerNames();
        List<MemoryDisk> cuts = new ArrayList<>();
        disk.onForce(path -> cuts.add(disk.copyAfterPowerCut()));
        model.open(disk);

        assertThat(cuts).hasSizeGreaterThan(5);
        for (MemoryDisk cut : cuts) {
            model.open(cut);
            model.check();
            assertThat(Segments.numbers(cut, LogModel.DIRECTORY, LogFiles.SUFFIX))
                    .containsExactly(5L, 6L, 7L);
            assertThat(cut.content(path(7))).hasSize(LogModel.SEGMENT);
        }
    }

    @Test
    void toolsReadFormerNamesAndChangeNothing() throws IOException {
        LogModel model = logWithFormerNames();
        List<String> before = disk.files();

        LogChain chain = new LogChain();
        chain.open(disk, LogModel.DIRECTORY);
        chain.follow();

        assertThat(chain.lastIndex).isEqualTo(model.lastIndex());
        assertThat(disk.files()).isEqualTo(before);
    }

    @Test
    void theEndOfTheLogIsNeverDeletedForItsName() throws IOException {
        LogModel model = logWithFormerNames();
        disk.delete(path(7));

        assertThatThrownBy(() -> model.open(disk)).isInstanceOf(CorruptionException.class);
        assertThat(disk.files()).contains(path(3));
    }

    @Test
    void noFileOfACorruptLogIsDeleted() throws IOException {
        LogModel model = logWithFormerNames();
        disk.flipBit(path(7), 20, 1);

        assertThatThrownBy(() -> model.open(disk)).isInstanceOf(CorruptionException.class);
        assertThat(disk.files()).contains(path(1), path(3));
    }
}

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

/** Tests segment recycling across restarts, and the repair of segments that older versions left under former names. */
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
    void recyclesSegmentsAcrossRestartsOnRealDisk(@TempDir Path directory) throws IOException {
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

    /** Creates a log of segments 5 to 7. Segments 6 and 7 are named 2 and 3, and the compacted segment 4 is named 1. */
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
    void startupRepairsNamesDespitePowerFailures() throws IOException {
        LogModel model = logWithFormerNames();
        List<MemoryDisk> crashedDisks = new ArrayList<>();
        disk.onForce(path -> crashedDisks.add(disk.copyAfterPowerCut()));
        model.open(disk);

        assertThat(crashedDisks).hasSizeGreaterThan(5);
        for (MemoryDisk crashed : crashedDisks) {
            model.open(crashed);
            model.check();
            assertThat(Segments.numbers(crashed, LogModel.DIRECTORY, LogFiles.SUFFIX))
                    .containsExactly(5L, 6L, 7L);
            assertThat(crashed.content(path(7))).hasSize(LogModel.SEGMENT);
        }
    }

    @Test
    void toolsReadMisnamedSegmentsWithoutRenaming() throws IOException {
        LogModel model = logWithFormerNames();
        List<String> before = disk.files();

        LogChain chain = new LogChain();
        chain.open(disk, LogModel.DIRECTORY);
        chain.findEnd();

        assertThat(chain.lastIndex).isEqualTo(model.lastIndex());
        assertThat(disk.files()).isEqualTo(before);
    }

    @Test
    void neverDeletesMisnamedEndOfLog() throws IOException {
        LogModel model = logWithFormerNames();
        disk.delete(path(7));

        assertThatThrownBy(() -> model.open(disk)).isInstanceOf(CorruptionException.class);
        assertThat(disk.files()).contains(path(3));
    }

    @Test
    void deletesNothingFromCorruptLog() throws IOException {
        LogModel model = logWithFormerNames();
        disk.flipBit(path(7), 20, 1);

        assertThatThrownBy(() -> model.open(disk)).isInstanceOf(CorruptionException.class);
        assertThat(disk.files()).contains(path(1), path(3));
    }
}

package io.ngrid.storage.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.spi.storage.FileCheck;
import io.ngrid.spi.storage.SavedClock;
import io.ngrid.testkit.Loss;
import io.ngrid.testkit.MemoryDisk;
import java.io.IOException;
import org.junit.jupiter.api.Test;

class ClockFileTest {
    private static SavedClock clock(long measured) {
        return new SavedClock(4, measured, 3, 2, -1_000, false);
    }

    private static FileCheck.Verdict verdict(MemoryDisk disk) throws IOException {
        return new DirectoryCheck(disk, path -> {})
                .verifyOffline().report().files().stream()
                        .filter(file -> file.file().equals(ClockFile.PATH))
                        .findFirst()
                        .orElseThrow()
                        .verdict();
    }

    @Test
    void damageFallsBackToThePreviousValueAndIsNeverCorruption() throws IOException {
        MemoryDisk disk = new MemoryDisk(1);
        disk.createDirectory(NodeGroup.LOG);
        disk.forceDirectory("");
        assertThat(ClockFile.read(disk)).isEqualTo(SavedClock.NONE);
        for (int measured = 1; measured <= 4; measured++) {
            ClockFile.write(disk, clock(measured));
            disk = disk.crash(Loss.ALL);
            assertThat(ClockFile.read(disk)).isEqualTo(clock(measured));
        }
        assertThat(verdict(disk)).isEqualTo(FileCheck.Verdict.OK);
        disk.flipBit(ClockFile.PATH, 30, 1);
        assertThat(ClockFile.read(disk)).isEqualTo(clock(3));
        disk.flipBit(ClockFile.PATH, 4096 + 30, 1);
        assertThat(ClockFile.read(disk)).isEqualTo(SavedClock.NONE);
        assertThat(verdict(disk)).isEqualTo(FileCheck.Verdict.TORN);
    }
}

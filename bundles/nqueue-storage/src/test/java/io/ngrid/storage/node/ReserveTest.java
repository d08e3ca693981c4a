package io.ngrid.storage.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.testkit.MemoryDisk;
import java.io.IOException;
import org.junit.jupiter.api.Test;

/** Tests the disk space reserve [D3]. */
class ReserveTest {
    private static final int MIB = 1 << 20;

    private final MemoryDisk disk = new MemoryDisk(1);

    private Reserve allocateFully(Reserve reserve, long bytes) throws IOException {
        for (int step = 0; !reserve.allocate(bytes); step++) {
            assertThat(step).isLessThan(100);
        }
        return reserve;
    }

    private long reservedBytes() {
        return disk.content(Reserve.FILE).length;
    }

    @Test
    void growsToTargetSizeAndNeverShrinks() throws IOException {
        Reserve reserve = allocateFully(new Reserve(disk, ""), 3 * MIB);
        assertThat(reservedBytes()).isEqualTo(3 * MIB);
        allocateFully(reserve, 10 * MIB);
        assertThat(reservedBytes()).isEqualTo(10 * MIB);
        allocateFully(reserve, 2 * MIB);
        assertThat(reservedBytes()).isEqualTo(10 * MIB);
        allocateFully(new Reserve(disk, ""), 12 * MIB);
        assertThat(reservedBytes()).isEqualTo(12 * MIB);
    }

    @Test
    void keepsExistingReserveWhenItCannotGrow() throws IOException {
        Reserve reserve = allocateFully(new Reserve(disk, ""), 3 * MIB);
        disk.capacity(4 * MIB);
        allocateFully(reserve, 10 * MIB);
        assertThat(reservedBytes()).isGreaterThanOrEqualTo(3 * MIB);
        assertThat(reserve.release()).isTrue();
        assertThat(reserve.isReleased()).isTrue();
        assertThat(disk.files()).doesNotContain(Reserve.FILE);
    }
}

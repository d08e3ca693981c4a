package io.ngrid.spi;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class HeapSizesTest {
    private static final long MIB = 1 << 20;

    @Test
    void anArrayAboveHalfARegionTakesWholeRegions() {
        assertThat(HeapSizes.ofArray(500 << 10, MIB)).isEqualTo(500 << 10);
        assertThat(HeapSizes.ofArray(512 << 10, MIB)).isEqualTo(MIB);
        assertThat(HeapSizes.ofArray(1 << 20, MIB)).isEqualTo(2 * MIB);
        assertThat(HeapSizes.ofArray(1 << 20, 4 * MIB)).isEqualTo(MIB);
    }

    @Test
    void regionsGrowWithTheHeap() {
        assertThat(HeapSizes.regionBytes(128 * MIB)).isEqualTo(MIB);
        assertThat(HeapSizes.regionBytes(2_048 * MIB)).isEqualTo(MIB);
        assertThat(HeapSizes.regionBytes(6_000 * MIB)).isEqualTo(4 * MIB);
        assertThat(HeapSizes.regionBytes(Long.MAX_VALUE)).isEqualTo(32 * MIB);
    }
}

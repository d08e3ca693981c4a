package io.ngrid.spi;

/** Estimates the heap that an array takes, for the limits that are a fraction of the heap. */
public final class HeapSizes {
    private static final long REGION_BYTES = regionBytes(Runtime.getRuntime().maxMemory());

    private HeapSizes() {}

    /** G1 gives whole regions to an array that exceeds half a region, so such an array can take twice its length. */
    public static long ofArray(int length) {
        return ofArray(length, REGION_BYTES);
    }

    static long ofArray(int length, long regionBytes) {
        long withHeader = length + 16L;
        return withHeader <= regionBytes / 2 ? length : (withHeader + regionBytes - 1) / regionBytes * regionBytes;
    }

    /** By default, G1 divides the heap into at most 2,048 regions, whose size is a power of two from 1 to 32 MiB. */
    static long regionBytes(long maxHeapBytes) {
        long wanted = Math.clamp(maxHeapBytes / 2_048, 1 << 20, 32 << 20);
        return Long.highestOneBit(2 * wanted - 1);
    }
}

package io.ngrid.testkit;

/** The JDK refers to some classes softly, which a test for a leaked class loader must not count as a leak. */
public final class SoftReferences {
    private SoftReferences() {}

    /** Only a lack of memory makes the collector clear all soft references. The heap must be smaller than 16 GiB. */
    public static void clear() {
        long[] tooLarge;
        try {
            tooLarge = new long[Integer.MAX_VALUE - 8];
        } catch (OutOfMemoryError expected) {
            return;
        }
        throw new IllegalStateException("the heap has room for " + tooLarge.length + " longs; lower -Xmx");
    }
}

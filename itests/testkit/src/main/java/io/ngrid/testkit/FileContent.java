package io.ngrid.testkit;

import java.util.Arrays;
import java.util.BitSet;
import org.jspecify.annotations.Nullable;

/** The bytes of a file, stored in pages. A page of zeros uses no memory, so preallocated files are cheap. */
final class FileContent {
    private static final int PAGE = 4096;

    /** Copying and comparing are faster than loops in a JVM without the optimizing compiler. */
    private static final byte[] ZEROS = new byte[PAGE];

    private byte[] @Nullable [] pages;
    private long length;

    /** Pages that have been written. The others are holes, which take no space on the disk. */
    private final BitSet allocated;

    FileContent() {
        this(new byte[4][], 0, new BitSet());
    }

    private FileContent(byte[] @Nullable [] pages, long length, BitSet allocated) {
        this.pages = pages;
        this.length = length;
        this.allocated = allocated;
    }

    FileContent copy() {
        byte[] @Nullable [] copies = new byte[pages.length][];
        for (int i = 0; i < pages.length; i++) {
            byte[] page = pages[i];
            copies[i] = page == null ? null : page.clone();
        }
        return new FileContent(copies, length, (BitSet) allocated.clone());
    }

    long length() {
        return length;
    }

    /** The disk space used. Unless {@code wholePages} is set, only the used part of the last page counts. */
    long space(boolean wholePages) {
        return space(allocated, length, wholePages);
    }

    private static long space(BitSet allocated, long length, boolean wholePages) {
        long unused = wholePages ? 0 : Math.max(0, (long) allocated.length() * PAGE - length);
        return (long) allocated.cardinality() * PAGE - unused;
    }

    /** How many bytes of a write fit into {@code free} additional bytes of disk space. */
    int bytesThatFit(long position, int count, long free, boolean wholePages) {
        long limit = space(wholePages) + free;
        int low = 0;
        int high = count;
        for (int n = count; low < high; n = (low + high + 1) >>> 1) {
            BitSet after = (BitSet) allocated.clone();
            after.set((int) (position / PAGE), pagesFor(position + n));
            if (space(after, Math.max(length, position + n), wholePages) <= limit) {
                low = n;
            } else {
                high = n - 1;
            }
        }
        return low;
    }

    private static int pagesFor(long bytes) {
        return (int) ((bytes + PAGE - 1) / PAGE);
    }

    int read(byte[] target, int offset, int count, long position) {
        int wanted = (int) Math.max(0, Math.min(count, length - position));
        int done = 0;
        while (done < wanted) {
            int inPage = (int) ((position + done) % PAGE);
            int n = Math.min(wanted - done, PAGE - inPage);
            byte[] page = pages[(int) ((position + done) / PAGE)];
            System.arraycopy(page == null ? ZEROS : page, inPage, target, offset + done, n);
            done += n;
        }
        return wanted;
    }

    void write(byte[] source, int offset, int count, long position) {
        grow(position + count);
        int done = 0;
        while (done < count) {
            int number = (int) ((position + done) / PAGE);
            int inPage = (int) ((position + done) % PAGE);
            int n = Math.min(count - done, PAGE - inPage);
            allocated.set(number);
            byte[] page = pages[number];
            if (page == null && !isZero(source, offset + done, n)) {
                page = new byte[PAGE];
                pages[number] = page;
            }
            if (page != null) {
                System.arraycopy(source, offset + done, page, inPage, n);
            }
            done += n;
        }
    }

    /** Extends the file with zeros to at least this length. */
    void grow(long newLength) {
        int needed = pagesFor(newLength);
        if (needed > pages.length) {
            pages = Arrays.copyOf(pages, Math.max(needed, pages.length * 2));
        }
        length = Math.max(length, newLength);
    }

    void truncate(long newLength) {
        if (newLength >= length) {
            return;
        }
        int first = (int) (newLength / PAGE);
        int inPage = (int) (newLength % PAGE);
        byte[] page = first < pages.length ? pages[first] : null;
        if (page != null) {
            Arrays.fill(page, inPage, PAGE, (byte) 0);
        }
        for (int i = first + 1; i < pages.length; i++) {
            pages[i] = null;
        }
        allocated.clear(pagesFor(newLength), pagesFor(length));
        length = newLength;
    }

    private static boolean isZero(byte[] bytes, int offset, int count) {
        return Arrays.equals(bytes, offset, offset + count, ZEROS, 0, count);
    }
}

package io.ngrid.node.collect;

import io.ngrid.node.collect.SequenceTree.Aggregator;
import io.ngrid.node.collect.SequenceTree.Node;
import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * Binary encoding of a {@link PackedMap}: two i32 counts, its pages as they are in memory, and further pages with its recent entries.
 * Writing does not unpack the pages, so equal maps can have different bytes.
 */
public final class PackedMapCodec {
    private PackedMapCodec() {}

    public static <V> void write(DataOutput out, PackedMap<V> map) throws IOException {
        List<Node<V>> recent = new ArrayList<>();
        map.recent().forEach(recent::add);
        out.writeInt(map.pages().size());
        out.writeInt((recent.size() + Page.MAX_ROWS - 1) / Page.MAX_ROWS);
        for (Node<Page> page : map.pages()) {
            page.value.write(out);
        }
        for (int from = 0; from < recent.size(); from += Page.MAX_ROWS) {
            List<Node<V>> part = recent.subList(from, Math.min(recent.size(), from + Page.MAX_ROWS));
            Page.of(part, map.layout(), map.aggregator()).write(out);
        }
    }

    /**
     * Reads a map with the layout of an empty one.
     *
     * @throws IllegalArgumentException if it is malformed
     */
    public static <V> PackedMap<V> read(DataInput in, PackedMap<V> empty) throws IOException {
        int pages = in.readInt();
        int recentPages = in.readInt();
        boolean sum = empty.aggregator().sum();
        PackedMap<V> map = empty.editing(new Object());
        try {
            for (int i = 0; i < pages; i++) {
                Page page = Page.read(in, sum);
                check(page, empty);
                if (map.ceiling(page.key(page.next(0))) != null) {
                    throw new IllegalArgumentException("the pages are not in order");
                }
                map = map.with(page);
            }
            for (int i = 0; i < recentPages; i++) {
                Page page = Page.read(in, sum);
                for (int row = page.next(0); row != Page.NONE; row = page.next(row + 1)) {
                    Node<V> entry = page.entry(row, empty.layout());
                    map = map.with(entry.key, entry.value);
                }
            }
        } catch (IndexOutOfBoundsException e) {
            throw new IllegalArgumentException("a page is malformed", e);
        }
        return map.editing(null);
    }

    /** Searches rely on the order of all keys between the live ones, and on the stored numbers. */
    private static <V> void check(Page page, PackedMap<V> empty) {
        Aggregator<V> aggregator = empty.aggregator();
        for (int row = page.next(0); row < page.last(); row++) {
            if (page.key(row) >= page.key(row + 1)) {
                throw new IllegalArgumentException("the keys of a page are not in order");
            }
        }
        for (int row = page.next(0); row != Page.NONE; row = page.next(row + 1)) {
            V value = page.entry(row, empty.layout()).value;
            if (aggregator.mapper().applyAsLong(value) != page.number(Page.PRIMARY, row)
                    || aggregator.secondary().applyAsLong(value) != page.number(Page.SECONDARY, row)) {
                throw new IllegalArgumentException("the fields of row " + page.key(row) + " contradict each other");
            }
        }
    }

    /** Skips a map without building it. */
    public static void skip(DataInput in) throws IOException {
        try {
            for (long left = (long) in.readInt() + in.readInt(); left > 0; left--) {
                Page.read(in, false);
            }
        } catch (IndexOutOfBoundsException e) {
            throw new IllegalArgumentException("a page is malformed", e);
        }
    }
}

package io.ngrid.node.collect;

import io.ngrid.node.collect.SequenceTree.Aggregator;
import io.ngrid.node.collect.SequenceTree.Node;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A persistent sorted map from numbers to values, with the searches of a {@link SequenceTree}, that takes a few bytes for each entry. New and
 * changed entries are objects in a small tree, so short-lived ones are never packed. When that tree is full, an update moves some
 * neighbouring entries into a {@link Page}. Each entry is in one place only. Equality is by entries.
 */
public final class PackedMap<V> implements Iterable<Node<V>> {
    /** The usual maximum number of entries that are not packed. */
    public static final int MAX_RECENT = 1_024;

    /**
     * That maximum for a map whose entries all keep changing in no order, in about 13 MB. Beyond it, each change rewrites a page, which takes several
     * times as long.
     */
    public static final int MAX_RECENT_IF_SCATTERED = 131_072;

    /**
     * A page with fewer entries is unpacked, and its entries later join a neighbouring page. The first page is exempt, because it is usually
     * being drained.
     */
    private static final int MIN_ROWS = 16;

    /** An entry of {@link #recent} with its share of the branches, without its value. */
    private static final int ENTRY_BYTES = 58;

    private final RowLayout<V> layout;
    private final Aggregator<V> aggregator;
    private final SequenceTree<V> recent;

    /** Each page, by a lower bound of its keys that exceeds the live keys of the previous one. */
    private final SequenceTree<Page> pages;

    private final int size;
    private final long bytes;

    /** The key at which packing continues. It cycles through the keys, so that each entry stays unpacked for a while. */
    private final long cursor;

    private PackedMap(
            PackedMap<V> before, SequenceTree<V> recent, SequenceTree<Page> pages, int size, long bytes, long cursor) {
        this.layout = before.layout;
        this.aggregator = before.aggregator;
        this.recent = recent;
        this.pages = pages;
        this.size = size;
        this.bytes = bytes;
        this.cursor = cursor;
    }

    /** Creates an empty map. */
    public PackedMap(RowLayout<V> layout) {
        this.layout = layout;
        this.aggregator = layout.aggregator();
        this.recent = SequenceTree.empty(aggregator);
        this.pages = SequenceTree.empty(
                new Aggregator<Page>(page -> page.aggregate, aggregator.sum(), page -> page.secondary));
        this.size = 0;
        this.bytes = 0;
        this.cursor = Long.MIN_VALUE;
    }

    RowLayout<V> layout() {
        return layout;
    }

    Aggregator<V> aggregator() {
        return aggregator;
    }

    SequenceTree<V> recent() {
        return recent;
    }

    SequenceTree<Page> pages() {
        return pages;
    }

    public int size() {
        return size;
    }

    public boolean isEmpty() {
        return size == 0;
    }

    /** The estimated heap that the entries retain. */
    public long memoryBytes() {
        return bytes;
    }

    /** The aggregate of all values. */
    public long aggregate() {
        return aggregator.combine(recent.aggregate(), pages.aggregate());
    }

    /** See {@link SequenceTree#editing}. */
    public PackedMap<V> editing(@Nullable Object editor) {
        return new PackedMap<>(this, recent.editing(editor), pages.editing(editor), size, bytes, cursor);
    }

    // ---- searches

    public @Nullable V get(long key) {
        V value = recent.get(key);
        Node<Page> page = value == null ? pages.floor(key) : null;
        int row = page == null ? Page.NONE : page.value.find(key);
        return page == null || row == Page.NONE ? value : page.value.entry(row, layout).value;
    }

    /** The entry with the greatest key at or below the given one. */
    public @Nullable Node<V> floor(long key) {
        Node<Page> page = pages.floor(key);
        if (page == null) {
            return recent.floor(key);
        }
        int row = page.value.previous(key == Long.MAX_VALUE ? Page.MAX_ROWS : page.value.position(key + 1));
        if (row == Page.NONE) {
            page = page.key == Long.MIN_VALUE ? null : pages.floor(page.key - 1);
            row = page == null ? Page.NONE : page.value.last();
        }
        return Nodes.higher(recent.floor(key), entry(page, row));
    }

    /** The entry with the least key at or above the given one. */
    public @Nullable Node<V> ceiling(long key) {
        return ceiling(key, Long.MAX_VALUE);
    }

    /** Like {@link #ceiling(long)}, but skips values whose number exceeds a bound. Requires a minimum as the aggregate. */
    public @Nullable Node<V> ceiling(long key, long bound) {
        Node<Page> page = pages.floor(key);
        int row = page == null ? Page.NONE : page.value.firstAtMost(Page.PRIMARY, page.value.position(key), bound);
        if (row == Page.NONE && key != Long.MAX_VALUE) {
            page = pages.ceiling(key + 1, bound);
            row = page == null ? Page.NONE : page.value.firstAtMost(Page.PRIMARY, 0, bound);
        }
        return Nodes.lower(recent.ceiling(key, bound), entry(page, row));
    }

    /** See {@link SequenceTree#firstBySecondary}. */
    public @Nullable Node<V> firstBySecondary(long bound) {
        Node<Page> page = pages.firstBySecondary(bound);
        int row = page == null ? Page.NONE : page.value.firstAtMost(Page.SECONDARY, 0, bound);
        return Nodes.lower(recent.firstBySecondary(bound), entry(page, row));
    }

    /** See {@link SequenceTree#sumBelow}. */
    long sumBelow(long key) {
        long sum = recent.sumBelow(key);
        Node<Page> page = pages.floor(key);
        if (page == null) {
            return sum;
        }
        Page rows = page.value;
        for (int row = rows.previous(rows.position(key)); row != Page.NONE; row = rows.previous(row)) {
            sum += rows.number(Page.PRIMARY, row);
        }
        return sum + pages.sumBelow(page.key);
    }

    private @Nullable Node<V> entry(@Nullable Node<Page> page, int row) {
        return page == null || row == Page.NONE ? null : page.value.entry(row, layout);
    }

    // ---- updates

    public PackedMap<V> with(long key, V value) {
        PackedMap<V> rest = recent.get(key) == null ? withoutPacked(key) : this;
        return rest.withRecent(key, value).packed();
    }

    public PackedMap<V> without(long key) {
        V value = recent.get(key);
        return value == null
                ? withoutPacked(key).packed()
                : new PackedMap<>(this, recent.without(key), pages, size - 1, bytes - bytes(value), cursor);
    }

    /** The key must not be in a page. */
    private PackedMap<V> withRecent(long key, V value) {
        V old = recent.get(key);
        return new PackedMap<>(
                this,
                recent.with(key, value),
                pages,
                old == null ? size + 1 : size,
                bytes + bytes(value) - (old == null ? 0 : bytes(old)),
                cursor);
    }

    private long bytes(V value) {
        return ENTRY_BYTES + layout.bytes(value);
    }

    private PackedMap<V> withoutPacked(long key) {
        Node<Page> page = pages.floor(key);
        int row = page == null ? Page.NONE : page.value.find(key);
        if (page == null || row == Page.NONE) {
            return this;
        }
        Page rest = page.value.without(row, aggregator.sum());
        if (rest.size() >= MIN_ROWS || (rest.size() > 0 && isFirst(page))) {
            return new PackedMap<>(this, recent, pages.with(page.key, rest), size - 1, bytes, cursor);
        }
        PackedMap<V> unpacked = beginEdit().without(page);
        for (Node<V> entry : entries(rest)) {
            unpacked = unpacked.withRecent(entry.key, entry.value);
        }
        return unpacked.editing(recent.editor());
    }

    private boolean isFirst(Node<Page> page) {
        return page.key == Objects.requireNonNull(pages.ceiling(Long.MIN_VALUE)).key;
    }

    /** Continues the caller's series of updates, or begins one. */
    private PackedMap<V> beginEdit() {
        return recent.editor() == null ? editing(new Object()) : this;
    }

    /** Adds a page that overlaps no other. */
    PackedMap<V> with(Page page) {
        return new PackedMap<>(
                this, recent, pages.with(page.key(page.next(0)), page), size + page.size(), bytes + page.bytes, cursor);
    }

    private PackedMap<V> without(Node<Page> page) {
        return new PackedMap<>(
                this, recent, pages.without(page.key), size - page.value.size(), bytes - page.value.bytes, cursor);
    }

    private PackedMap<V> packed() {
        if (recent.size() <= layout.maxRecent()) {
            return this;
        }
        PackedMap<V> map = beginEdit();
        while (map.recent.size() > layout.maxRecent()) {
            map = map.packNext();
        }
        return map.editing(recent.editor());
    }

    /** Packs the next recent entries that lie between the starts of two pages, with the entries of a neighbouring page if necessary. */
    private PackedMap<V> packNext() {
        Node<V> atCursor = recent.ceiling(cursor);
        long first = Objects.requireNonNull(atCursor != null ? atCursor : recent.ceiling(Long.MIN_VALUE)).key;
        Node<Page> before = pages.floor(first);
        Node<Page> after = first == Long.MAX_VALUE ? null : pages.ceiling(first + 1);
        List<Node<V>> entries = new ArrayList<>(2 * Page.MAX_ROWS);
        for (Iterator<Node<V>> next = recent.from(first); next.hasNext() && entries.size() < Page.MAX_ROWS; ) {
            Node<V> entry = next.next();
            if (after != null && entry.key >= after.key) {
                break;
            }
            entries.add(entry);
        }
        long last = entries.getLast().key;
        PackedMap<V> map = new PackedMap<>(this, recent, pages, size, bytes, last + 1);
        for (Node<V> entry : entries) {
            map = map.without(entry.key);
        }
        boolean overlaps = before != null && first <= before.value.key(before.value.last());
        Node<Page> joined = before != null ? before : after;
        if (joined != null && (overlaps || entries.size() < Page.MAX_ROWS)) {
            map = map.without(joined);
            entries.addAll(entries(joined.value));
            entries.sort(Comparator.comparingLong(entry -> entry.key));
        }
        int split = entries.size() <= Page.MAX_ROWS ? entries.size() : entries.size() / 2;
        map = map.with(Page.of(entries.subList(0, split), layout, aggregator));
        return split == entries.size()
                ? map
                : map.with(Page.of(entries.subList(split, entries.size()), layout, aggregator));
    }

    private List<Node<V>> entries(Page page) {
        List<Node<V>> entries = new ArrayList<>(page.size());
        for (int row = page.next(0); row != Page.NONE; row = page.next(row + 1)) {
            entries.add(page.entry(row, layout));
        }
        return entries;
    }

    // ---- iteration

    /** Reports all keys as inclusive ranges, in no particular order. Creates no values, and takes one step for a page without gaps. */
    public void forEachKeyRange(RangeConsumer consumer) {
        JoinedRanges ranges = new JoinedRanges(consumer);
        for (Node<Page> page : pages) {
            page.value.forEachKeyRange(ranges);
        }
        for (Node<V> entry : recent) {
            ranges.accept(entry.key, entry.key);
        }
        ranges.flush();
    }

    @Override
    public Iterator<Node<V>> iterator() {
        return from(Long.MIN_VALUE);
    }

    /** Iterates over the entries with keys at or above the given one. */
    public Iterator<Node<V>> from(long key) {
        Node<Page> first = pages.floor(key);
        Iterator<Node<Page>> rest = pages.from(first == null ? key : first.key);
        return Nodes.merged(recent.from(key), new Iterator<>() {
            private @Nullable Page page;
            private int row = Page.NONE;

            @Override
            public boolean hasNext() {
                while (row == Page.NONE && rest.hasNext()) {
                    page = rest.next().value;
                    row = page.next(page.position(key));
                }
                return row != Page.NONE;
            }

            @Override
            public Node<V> next() {
                if (!hasNext() || page == null) {
                    throw new NoSuchElementException();
                }
                Node<V> entry = page.entry(row, layout);
                row = page.next(row + 1);
                return entry;
            }
        });
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other == this || (other instanceof PackedMap<?> map && map.size == size && Nodes.areEqual(this, map));
    }

    @Override
    public int hashCode() {
        return Nodes.hash(this);
    }

    @Override
    public String toString() {
        return Nodes.text(this);
    }
}

package io.ngrid.node.client.map;

import io.ngrid.api.CodecException;
import java.util.AbstractCollection;
import java.util.AbstractSet;
import java.util.Collection;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.Spliterator;
import java.util.Spliterators;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Live, weakly consistent views of a map. Removal through a value or an entry is conditional: a value that another
 * caller has put in the meantime stays.
 */
final class MapViews {
    private static final int CHARACTERISTICS = Spliterator.CONCURRENT | Spliterator.NONNULL;

    private MapViews() {}

    private abstract static class SetView<K, V, T> extends AbstractSet<T> {
        final MapHandle<K, V> map;

        SetView(MapHandle<K, V> map) {
            this.map = map;
        }

        @Override
        public Spliterator<T> spliterator() {
            return Spliterators.spliteratorUnknownSize(iterator(), CHARACTERISTICS | Spliterator.DISTINCT);
        }

        @Override
        public int size() {
            return map.size();
        }

        @Override
        public void clear() {
            map.clear();
        }

        /** The encoding of an element, as an object that compares by content. */
        abstract Object contentOf(Object element);

        /** Removes the elements without scanning the map. */
        abstract boolean removeEach(Collection<?> elements);

        /** Iterates over the smaller collection, like {@link AbstractSet#removeAll}. */
        @Override
        public boolean removeAll(Collection<?> elements) {
            Objects.requireNonNull(elements, "elements");
            return size() > elements.size()
                    ? removeEach(elements)
                    : removeIf(new ContentFilter(elements, this::contentOf));
        }

        @Override
        public boolean retainAll(Collection<?> elements) {
            Objects.requireNonNull(elements, "elements");
            return removeIf(new ContentFilter(elements, this::contentOf).negate());
        }

        /** Like {@link AbstractSet#equals}, but in one pass over the map instead of one request per element. */
        @Override
        public boolean equals(@Nullable Object object) {
            if (object == this) {
                return true;
            }
            if (!(object instanceof Set<?> other)) {
                return false;
            }
            int count = 0;
            for (Object element : this) {
                if (!safeContains(other, element)) {
                    return false;
                }
                count++;
            }
            return count == other.size();
        }

        @Override
        public int hashCode() {
            return super.hashCode();
        }
    }

    static final class Keys<K, V> extends SetView<K, V, K> {

        Keys(MapHandle<K, V> map) {
            super(map);
        }

        @Override
        public Iterator<K> iterator() {
            return new ViewIterator<>(
                    map.pages(), entry -> map.payloads().decodeKey(entry.key), entry -> map.removeKey(entry.key));
        }

        @Override
        public boolean contains(Object key) {
            return map.containsKey(key);
        }

        @Override
        public boolean remove(Object key) {
            return map.removeKey(map.payloads().encodeKey(key));
        }

        @Override
        public boolean removeIf(Predicate<? super K> filter) {
            return map.removals().keysIf(Objects.requireNonNull(filter, "filter"));
        }

        @Override
        boolean removeEach(Collection<?> keys) {
            return map.removals().keys(keys);
        }

        @Override
        Object contentOf(Object key) {
            return map.payloads().contentOfKey(key);
        }
    }

    static final class Values<K, V> extends AbstractCollection<V> {
        private final MapHandle<K, V> map;

        Values(MapHandle<K, V> map) {
            this.map = map;
        }

        @Override
        public Iterator<V> iterator() {
            return new ViewIterator<>(map.pages(), this::value, map::removeUnchanged);
        }

        @Override
        public Spliterator<V> spliterator() {
            return Spliterators.spliteratorUnknownSize(iterator(), CHARACTERISTICS);
        }

        @Override
        public int size() {
            return map.size();
        }

        @Override
        public boolean contains(@Nullable Object value) {
            return value != null && map.containsValue(value);
        }

        @Override
        public boolean remove(@Nullable Object value) {
            if (value == null) {
                return false;
            }
            MapEntryCodec<K, V>.ValueMatcher matcher = map.payloads().matcher(value);
            MapPageIterator pages = map.pages();
            while (pages.hasNext()) {
                MapPageIterator.StoredEntry entry = pages.next();
                if (matcher.matches(entry.value) && map.removeUnchanged(entry)) {
                    return true;
                }
            }
            return false;
        }

        @Override
        public boolean removeIf(Predicate<? super V> filter) {
            Objects.requireNonNull(filter, "filter");
            return map.removals().unchangedIf(entry -> filter.test(value(entry)));
        }

        @Override
        public boolean removeAll(Collection<?> values) {
            Objects.requireNonNull(values, "values");
            return removeIf(new ContentFilter(values, map.payloads()::contentOf));
        }

        @Override
        public boolean retainAll(Collection<?> values) {
            Objects.requireNonNull(values, "values");
            return removeIf(new ContentFilter(values, map.payloads()::contentOf).negate());
        }

        @Override
        public void clear() {
            map.clear();
        }

        private V value(MapPageIterator.StoredEntry entry) {
            return map.payloads().decodeValue(entry.value);
        }
    }

    static final class Entries<K, V> extends SetView<K, V, Map.Entry<K, V>> {

        Entries(MapHandle<K, V> map) {
            super(map);
        }

        @Override
        public Iterator<Map.Entry<K, V>> iterator() {
            return new ViewIterator<>(map.pages(), entry -> new MapEntry<>(map, entry), map::removeUnchanged);
        }

        @Override
        public boolean contains(@Nullable Object object) {
            return object instanceof Map.Entry<?, ?> entry
                    && entry.getKey() != null
                    && entry.getValue() != null
                    && map.contains(entry.getKey(), entry.getValue());
        }

        @Override
        public boolean remove(@Nullable Object object) {
            return object instanceof Map.Entry<?, ?> entry
                    && entry.getKey() != null
                    && entry.getValue() != null
                    && map.remove(entry.getKey(), entry.getValue());
        }

        @Override
        public boolean removeIf(Predicate<? super Map.Entry<K, V>> filter) {
            Objects.requireNonNull(filter, "filter");
            return map.removals().unchangedIf(entry -> filter.test(new MapEntry<>(map, entry)));
        }

        @Override
        boolean removeEach(Collection<?> entries) {
            return map.removals().entries(entries);
        }

        @Override
        Object contentOf(Object element) {
            Map.Entry<?, ?> entry = (Map.Entry<?, ?>) element;
            return List.of(
                    map.payloads().contentOfKey(entry.getKey()), map.payloads().contentOf(entry.getValue()));
        }
    }

    private static boolean safeContains(Set<?> set, Object element) {
        try {
            return set.contains(element);
        } catch (ClassCastException | NullPointerException | CodecException e) { // a set of another type
            return false;
        }
    }

    /** If an element cannot be decoded, {@link #next} throws and moves past it. It can still be removed. */
    private static final class ViewIterator<T> implements Iterator<T> {
        private final MapPageIterator pages;
        private final Function<MapPageIterator.StoredEntry, T> element;
        private final Consumer<MapPageIterator.StoredEntry> removal;
        private MapPageIterator.@Nullable StoredEntry last;

        ViewIterator(
                MapPageIterator pages,
                Function<MapPageIterator.StoredEntry, T> element,
                Consumer<MapPageIterator.StoredEntry> removal) {
            this.pages = pages;
            this.element = element;
            this.removal = removal;
        }

        @Override
        public boolean hasNext() {
            return pages.hasNext();
        }

        @Override
        public T next() {
            MapPageIterator.StoredEntry entry = pages.next();
            last = entry;
            return element.apply(entry);
        }

        @Override
        public void remove() {
            if (last == null) {
                throw new IllegalStateException("next() was not called since the last remove()");
            }
            removal.accept(last);
            last = null;
        }
    }
}

package io.ngrid.node.client.map;

import io.ngrid.api.CodecException;
import io.ngrid.runtime.CodecUnavailableException;
import java.util.Collection;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Tests whether a collection has an element that is equal or has the same encoding. The map returns copies, so an array
 * would otherwise never match, and {@code retainAll} would remove it. Not thread-safe.
 */
final class ContentFilter implements Predicate<Object> {
    private final Collection<?> elements;
    private final Function<Object, ?> encoding;
    private @Nullable Set<Object> encodings;

    ContentFilter(Collection<?> elements, Function<Object, ?> encoding) {
        this.elements = elements;
        this.encoding = encoding;
    }

    @Override
    public boolean test(Object element) {
        if (elements.contains(element)) {
            return true;
        } else if (element instanceof String) {
            return false;
        }
        if (encodings == null) {
            encodings = elements.stream()
                    .filter(Objects::nonNull)
                    .flatMap(this::encoded)
                    .collect(Collectors.toSet());
        }
        return encoded(element).anyMatch(encodings::contains);
    }

    private Stream<Object> encoded(Object element) {
        try {
            return Stream.of(encoding.apply(element));
        } catch (ClassCastException | NullPointerException | IllegalArgumentException | CodecException e) {
            if (CodecUnavailableException.causeOf(e) != null) {
                throw e;
            }
            return Stream.empty(); // the map cannot contain such an object
        }
    }
}

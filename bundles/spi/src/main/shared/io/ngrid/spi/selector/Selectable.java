package io.ngrid.spi.selector;

import org.jspecify.annotations.Nullable;

/** A message as a selector sees it. No method blocks or throws. */
public interface Selectable {
    /**
     * The value of a JMS header or a property, or null if it is absent. It is a Boolean, Integer, Long, BigInteger, Float, Double, String,
     * Instant, UUID or byte array, or a plain object for any other type.
     */
    @Nullable
    Object property(String name);

    /** Whether the properties were the headers of an element, which are text even if they stand for numbers or booleans. */
    boolean isUntyped();
}

package io.ngrid.spi.selector;

import org.jspecify.annotations.Nullable;

/** A part of a selector. */
@FunctionalInterface
interface Term {
    /** Returns the value, or null if it is unknown. */
    @Nullable
    Object evaluate(Evaluation evaluation);
}

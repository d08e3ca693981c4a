package io.ngrid.spi.admin;

import io.ngrid.api.ElementState;
import java.util.Arrays;
import java.util.Locale;

/** A selection of elements by their state, which can distinguish the two kinds of delayed element. */
public enum ElementGroup {
    READY(ElementState.READY),
    /** All elements that are {@link #SCHEDULED} or {@link #BLOCKED}. */
    DELAYED(ElementState.DELAYED),
    /** Waiting for the end of a delay, which an offer or a retry has set. */
    SCHEDULED(ElementState.DELAYED),
    /** Waiting for an earlier element with the same ordering key, whether or not it also has a delay. */
    BLOCKED(ElementState.DELAYED),
    IN_FLIGHT(ElementState.IN_FLIGHT),
    DEAD(ElementState.DEAD);

    private final ElementState state;

    ElementGroup(ElementState state) {
        this.state = state;
    }

    /** The state of its elements. */
    public ElementState state() {
        return state;
    }

    /** Parses a name in either case, with a hyphen or an underscore. */
    public static ElementGroup parse(String text) {
        try {
            return valueOf(text.toUpperCase(Locale.ROOT).replace('-', '_'));
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(
                    "state = " + text + " is not allowed: one of " + Arrays.toString(values()), e);
        }
    }
}

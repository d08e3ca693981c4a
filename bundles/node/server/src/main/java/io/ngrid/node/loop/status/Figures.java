package io.ngrid.node.loop.status;

import io.ngrid.node.loop.group.ReplicatedGroup;
import io.ngrid.spi.view.Figure;
import java.util.Collections;
import java.util.EnumMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Measures every {@link Figure} for each new status, so none may block or take long. Event loop only. */
public final class Figures {
    private Figures() {}

    public static Map<Figure, Long> of(@Nullable ReplicatedGroup group) {
        Map<Figure, Long> values = new EnumMap<>(Figure.class);
        if (group != null) {
            for (Figure figure : Figure.values()) {
                values.put(figure, measure(figure, group));
            }
        }
        return Collections.unmodifiableMap(values);
    }

    private static long measure(Figure figure, ReplicatedGroup group) {
        return switch (figure) {
            case LOG_BYTES -> group.log().bytesAfter(group.log().firstIndex() - 1);
        };
    }
}

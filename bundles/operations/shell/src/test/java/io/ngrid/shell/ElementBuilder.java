package io.ngrid.shell;

import io.ngrid.api.ElementState;
import io.ngrid.api.OfferOptions;
import io.ngrid.spi.admin.Content;
import io.ngrid.spi.admin.ElementView;
import java.util.Map;

/** Builds the view of an element that has no known blocker or holder, and is not a message. */
final class ElementBuilder {
    private final long sequence;
    private final ElementState state;
    private final Content content;
    private int attempts;
    private long ageMillis;
    private long remainingMillis = -1;
    private String node = "";
    private String reason = "";
    private String orderingKey = "";
    private Map<String, String> headers = Map.of();
    private int priority = OfferOptions.DEFAULT_PRIORITY;
    private long ttlMillis = -1;

    ElementBuilder(long sequence, ElementState state, Content content) {
        this.sequence = sequence;
        this.state = state;
        this.content = content;
    }

    ElementBuilder attempts(int value) {
        attempts = value;
        return this;
    }

    ElementBuilder ageMillis(long value) {
        ageMillis = value;
        return this;
    }

    ElementBuilder remainingMillis(long value) {
        remainingMillis = value;
        return this;
    }

    ElementBuilder node(String value) {
        node = value;
        return this;
    }

    ElementBuilder reason(String value) {
        reason = value;
        return this;
    }

    ElementBuilder orderingKey(String value) {
        orderingKey = value;
        return this;
    }

    ElementBuilder headers(Map<String, String> value) {
        headers = value;
        return this;
    }

    ElementBuilder priority(int value) {
        priority = value;
        return this;
    }

    ElementBuilder ttlMillis(long value) {
        ttlMillis = value;
        return this;
    }

    ElementView build() {
        return new ElementView(
                sequence,
                state,
                attempts,
                ageMillis,
                remainingMillis,
                node,
                reason,
                content,
                orderingKey,
                "",
                headers,
                priority,
                ttlMillis,
                -1,
                "",
                -1,
                "",
                Map.of());
    }
}

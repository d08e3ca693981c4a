package io.ngrid.node.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.node.command.Action;
import io.ngrid.node.command.QueueAction;
import io.ngrid.node.state.GridState;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The cases that the tests of the library {@code tracing} cannot reach. */
class TraceHeadersTest {
    private static final Map<String, String> PARENT = Map.of("traceparent", "p");

    @Test
    void keepsTheFirstHeaderIfOnlyTheOthersExceedTheSize() {
        Map<String, String> both = new LinkedHashMap<>(PARENT);
        both.put("tracestate", "s".repeat(500));

        assertThat(added(Action.MAX_BYTES - 200, both)).isEqualTo(PARENT);
    }

    private static Map<String, String> added(int bytes, Map<String, String> headers) {
        Action offer = new QueueAction.Offer("orders", List.of(new byte[bytes]));
        Action traced = TraceHeaders.add(offer, Map.of("orders", headers), GridState.EMPTY);
        return TraceHeaders.byDestination(traced).get("orders").get(0);
    }
}

package io.ngrid.node.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.node.command.Action;
import io.ngrid.node.command.QueueAction;
import io.ngrid.spi.FeatureLevel;
import io.ngrid.spi.ReplayLevels;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The cases that the tests of the library {@code tracing} cannot reach. */
class TraceHeadersTest {
    private static final Map<String, String> PARENT = Map.of("traceparent", "p");

    @Test
    void addsNoHeadersUnlessTheClusterIsKnownToHaveThem() {
        assertThat(added(0, PARENT, GridClient.UNKNOWN)).isEmpty();
        assertThat(added(0, PARENT, ReplayLevels.OFFER_OPTIONS - 1)).isEmpty();
        assertThat(added(0, PARENT, ReplayLevels.OFFER_OPTIONS)).isEqualTo(PARENT);
    }

    @Test
    void keepsTheFirstHeaderIfOnlyTheOthersExceedTheSize() {
        Map<String, String> both = new LinkedHashMap<>(PARENT);
        both.put("tracestate", "s".repeat(500));

        assertThat(added(Action.MAX_BYTES - 200, both, FeatureLevel.LATEST)).isEqualTo(PARENT);
    }

    private static Map<String, String> added(int bytes, Map<String, String> headers, int level) {
        Action offer = new QueueAction.Offer("orders", List.of(new byte[bytes]));
        Action traced = TraceHeaders.add(offer, Map.of("orders", headers), level, null);
        return TraceHeaders.byDestination(traced).get("orders").get(0);
    }
}

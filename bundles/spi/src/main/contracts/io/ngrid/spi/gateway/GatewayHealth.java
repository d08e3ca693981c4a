package io.ngrid.spi.gateway;

import io.ngrid.spi.finding.NodeCondition;
import java.util.List;

/** Implemented by a {@link io.ngrid.api.ClientGateway} that reports more than what keeps it from accepting connections. */
public interface GatewayHealth {
    /**
     * The state of a gateway.
     *
     * @param certificateExpiryMillis the earliest expiry in its certificate chain, in epoch milliseconds; 0 if it has none
     * @param missedMessages the publications that its non-durable subscribers have missed since it started
     */
    record Report(List<NodeCondition> warnings, long certificateExpiryMillis, long missedMessages) {
        /** The report of a gateway that has nothing to report. */
        public static final Report NONE = new Report(List.of(), 0, 0);
    }

    /**
     * Returns the current state. It can be called on any thread, and does not block.
     *
     * @return the report
     */
    Report health();
}

package io.ngrid.spi.admin;

import io.ngrid.api.ClientLink;
import java.util.List;

/**
 * A client's connection with its producers, consumers and browsers.
 *
 * @since 1.5
 */
public record ConnectionDetail(ConnectionSummary connection, List<Link> links) {
    /**
     * See {@link ClientLink}. Text that the client chooses is escaped and truncated.
     *
     * @param displayName that of its queue
     */
    public record Link(
            ClientLink.Role role,
            String address,
            String queue,
            String topic,
            String selector,
            long credit,
            long unsettled,
            String blocked,
            String displayName) {}
}

package io.ngrid.management.status;

import io.ngrid.api.ClientLink;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/** Sums up the links of a connection or a gateway. */
public final class LinkCounts {
    private final Map<ClientLink.Role, Integer> byRole = new EnumMap<>(ClientLink.Role.class);
    private int blockedProducers;
    private long unsettled;

    public void add(List<ClientLink> links) {
        for (ClientLink link : links) {
            byRole.merge(link.role(), 1, Integer::sum);
            blockedProducers +=
                    link.role() == ClientLink.Role.PRODUCER && !link.blocked().isEmpty() ? 1 : 0;
            unsettled += link.unsettled();
        }
    }

    public int of(ClientLink.Role role) {
        return byRole.getOrDefault(role, 0);
    }

    public int blockedProducers() {
        return blockedProducers;
    }

    public long unsettled() {
        return unsettled;
    }
}

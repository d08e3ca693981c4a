package io.ngrid.node.loop.repair;

import io.ngrid.spi.Member;
import io.ngrid.spi.message.Heartbeat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The peers that have recently reported that they are not degraded. Event loop only. */
public final class HealthyPeers {

    private record Contact(long lastIndex, long nanos) {}

    private final long timeoutNanos;
    private final Map<Member, Contact> contacts = new LinkedHashMap<>();
    private long arrivals;

    public HealthyPeers(long timeoutNanos) {
        this.timeoutNanos = timeoutNanos;
    }

    public void onHeartbeat(Member from, Heartbeat heartbeat, long now) {
        if (heartbeat.healthy()) {
            arrivals += contains(from, now) ? 0 : 1;
            contacts.put(from, new Contact(heartbeat.last().index(), now));
        } else {
            contacts.remove(from);
        }
    }

    /** Other data has taken the place of a heartbeat [E8]. */
    public void onContact(Member from, long now) {
        contacts.computeIfPresent(from, (peer, contact) -> new Contact(contact.lastIndex, now));
    }

    public void disconnected(Member peer) {
        contacts.remove(peer);
    }

    boolean contains(Member peer, long now) {
        return hasEntry(peer, 0, now);
    }

    /** Whether a peer is healthy, and its log reaches an index. */
    boolean hasEntry(Member peer, long index, long now) {
        Contact contact = contacts.get(peer);
        return contact != null && now - contact.nanos < timeoutNanos && contact.lastIndex >= index;
    }

    List<Member> all(long now) {
        return contacts.keySet().stream().filter(peer -> contains(peer, now)).toList();
    }

    /** Moves a peer to the end of {@link #all}. */
    void demote(Member peer) {
        Contact contact = contacts.remove(peer);
        if (contact != null) {
            contacts.put(peer, contact);
        }
    }

    /** A number that increases whenever a peer becomes healthy. */
    long arrivals() {
        return arrivals;
    }
}

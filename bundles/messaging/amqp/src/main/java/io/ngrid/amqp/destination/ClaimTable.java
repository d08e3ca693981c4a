package io.ngrid.amqp.destination;

import io.ngrid.api.AtomicPart;
import io.ngrid.api.Codecs;
import io.ngrid.api.DistributedMap;
import io.ngrid.api.Expiry;
import io.ngrid.api.MapSettings;
import io.ngrid.api.Versioned;
import io.ngrid.spi.gateway.GatewayNode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * The map in which all servers record their claims. A holder counts only while its server has a heartbeat, an entry that expires.
 * A crash, backup or restore therefore leaves nothing that lasts. All methods block, except {@link #exists}, {@link #beat} and {@link #local}.
 */
final class ClaimTable {
    static final String NAME = GatewayNode.CLAIMS;

    /** How long the claims of a dead server last. It is well below the 15 s for which Qpid JMS waits for a connection. */
    static final Duration LEASE = Duration.ofSeconds(8);

    private static final String HEARTBEAT = "server ";

    /**
     * A claim as it was read.
     *
     * @param holders without those whose server is dead or has dropped the claim
     * @param heartbeats the versions of the heartbeats of the other servers among the holders
     * @param conditions what must still be true when the claim is changed
     */
    record Entry(String key, Holders holders, Map<String, Long> heartbeats, List<AtomicPart> conditions) {}

    private final GatewayNode node;
    private final DistributedMap<String, String> map;
    private final String server;
    private final Predicate<String> isHeld;

    /** @param isHeld whether this server still holds one of its tokens */
    ClaimTable(GatewayNode node, String server, Predicate<String> isHeld) {
        this.node = node;
        this.map = node.map(NAME, Codecs.string(), Codecs.string());
        this.server = server;
        this.isHeld = isHeld;
    }

    boolean exists() {
        return node.hasMap(NAME);
    }

    /** Creates the map, even if an operator has deleted it. */
    void create() {
        if (!exists()) {
            node.createMap(
                    MapSettings.of(NAME, Codecs.string().name(), Codecs.string().name()));
        }
    }

    /** A put rather than a touch, because other servers take a new version as proof that this one is alive. */
    CompletableFuture<?> beat() {
        return node.renewClaims(HEARTBEAT + server, LEASE);
    }

    /** Frees all claims of this server. */
    CompletableFuture<?> resign() {
        return map.removeAsync(HEARTBEAT + server);
    }

    /** Returns a claim as this node's replica has it. */
    Holders local(String key) {
        return Holders.parse(map.getLocal(key));
    }

    Entry read(String key) {
        Versioned<String> stored = map.getVersioned(key);
        Holders holders = Holders.parse(stored.value());
        List<AtomicPart> conditions = new ArrayList<>(List.of(map.expecting(key, stored.version())));
        Map<String, Long> heartbeats = new HashMap<>();
        for (String other : holders.tokens().stream().map(Holders::server).collect(Collectors.toSet())) {
            if (!other.equals(server)) {
                Versioned<String> heartbeat = map.getVersioned(HEARTBEAT + other);
                if (heartbeat.value() == null) {
                    conditions.add(map.expecting(HEARTBEAT + other, heartbeat.version()));
                } else {
                    heartbeats.put(other, heartbeat.version());
                }
            }
        }
        List<String> live = holders.tokens().stream()
                .filter(token -> isHeld.test(token) || heartbeats.containsKey(Holders.server(token)))
                .toList();
        return new Entry(key, holders.withTokens(live), heartbeats, conditions);
    }

    boolean isHeld(String key) {
        return !read(key).holders().tokens().isEmpty();
    }

    /** Replaces a claim, or removes it if it has no holder. Returns false if it has changed since it was read. */
    boolean write(Entry read, Holders next) {
        List<AtomicPart> parts = new ArrayList<>(read.conditions());
        parts.add(next.tokens().isEmpty() ? map.removing(read.key()) : map.putting(read.key(), next.text()));
        if (next.tokens().stream().anyMatch(isHeld)) {
            parts.add(map.putting(HEARTBEAT + server, node.id().toString(), Expiry.after(LEASE)));
        }
        return node.atomically(parts).isDone();
    }

    /** Removes the holders that no longer count, which crashes and restores leave behind. */
    void tidy() {
        for (Map.Entry<String, String> claim : map.entrySet()) {
            if (!claim.getKey().startsWith(HEARTBEAT)
                    && Holders.parse(claim.getValue()).tokens().stream().anyMatch(this::looksStale)) {
                Entry read = read(claim.getKey());
                write(read, read.holders());
            }
        }
    }

    private boolean looksStale(String token) {
        String owner = Holders.server(token);
        return owner.equals(server) ? !isHeld.test(token) : map.getLocal(HEARTBEAT + owner) == null;
    }
}

package io.ngrid.itests.processes;

import io.ngrid.api.Codecs;
import io.ngrid.api.DistributedMap;
import io.ngrid.api.HeldEntry;
import io.ngrid.api.NGridNode;
import io.ngrid.spi.gateway.GatewayHost;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;

/**
 * The commands of a {@link PlainNode} for held entries.
 *
 * <pre>
 * hold-entry KEY    holds an entry, and prints "hold-entry VERSION"
 * entry-held KEY    prints "entry-held VERSION", or "entry-held lost"
 * entry-holder KEY  prints "entry-holder NODE", or "entry-holder none"
 * </pre>
 */
final class HoldCommands {
    private static final Duration LEASE = Duration.ofSeconds(30);
    private static final String MAP = "announced";
    private static final Map<String, HeldEntry<String>> HELD = new HashMap<>();

    private HoldCommands() {}

    static String execute(NGridNode node, String command, String key) {
        DistributedMap<String, String> map = node.map(MAP, Codecs.string(), Codecs.string());
        if (command.equals("entry-holder")) {
            return holder(node, key);
        } else if (command.equals("hold-entry")) {
            HELD.put(key, map.hold(key, "up", LEASE));
        }
        long version = map.getVersioned(key).version();
        return HELD.get(key).isHeld() ? String.valueOf(version) : "lost";
    }

    private static String holder(NGridNode node, String key) {
        return ((GatewayHost) node)
                .gateway()
                .holder(MAP, key.getBytes(StandardCharsets.UTF_8))
                .map(holder -> holder.node())
                .orElse("none");
    }
}

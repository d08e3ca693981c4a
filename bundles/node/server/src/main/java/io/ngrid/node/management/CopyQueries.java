package io.ngrid.node.management;

import io.ngrid.api.NodeId;
import io.ngrid.node.client.session.EventLoopClient;
import io.ngrid.node.loop.NodeEngine;
import io.ngrid.spi.Configuration;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/** Verifies this node's copy for refilling peers that have no room to keep their old files [D2]. One thread at a time. */
final class CopyQueries {
    private record Running(long id, CopyCheck check) {}

    private final NodeEngine engine;
    private final EventLoopClient client;
    private final Map<NodeId, Running> byPeer = new HashMap<>();

    CopyQueries(NodeEngine engine, EventLoopClient client) {
        this.engine = engine;
        this.client = client;
    }

    /** The peer repeats its query, which advances the check. Only a check that has passed is answered. */
    void received(NodeId from, Notice.CopyQuery query) {
        Running running = byPeer.get(from);
        if (running == null || running.id() != query.id()) {
            running = new Running(query.id(), new CopyCheck(engine, client));
            byPeer.put(from, running);
        }
        Configuration configuration = running.check().poll();
        if (configuration != null) {
            Notice answer = new Notice.CopyVerified(
                    query.id(),
                    configuration.cluster().toString(),
                    configuration.voters().stream()
                            .map(voter -> voter.node().value())
                            .toList(),
                    configuration.quorums().replication());
            var _ = engine.operations().send(from, NoticeCodec.encode(answer));
        }
    }

    void retain(Set<NodeId> peers) {
        byPeer.keySet().retainAll(peers);
    }
}

package io.ngrid.node.management;

import io.ngrid.api.NodeId;
import io.ngrid.node.loop.NodeEngine;
import io.ngrid.spi.view.NodeStatus;
import java.util.Objects;

/** Sends notices. Peers that miss one, or do not support it, are skipped; the next report repairs the difference. Thread-safe. */
record NoticeSender(NodeEngine engine) {
    void send(NodeId peer, Notice notice) {
        var _ = engine.operations().send(peer, NoticeCodec.encode(notice));
    }

    void broadcast(Notice notice) {
        byte[] body = NoticeCodec.encode(notice);
        for (NodeStatus.PeerView peer : Objects.requireNonNull(engine.status()).peers()) {
            if (peer.connected()) {
                var _ = engine.operations().send(peer.node(), body);
            }
        }
    }
}

package io.ngrid.replication.core;

import io.ngrid.api.NodeId;
import io.ngrid.spi.Member;
import io.ngrid.spi.message.Message;
import io.ngrid.spi.replication.ReplicationEffect;
import java.util.ArrayList;
import java.util.List;

/**
 * Collects the effects of one event in order: log changes, then messages [R4], then local notifications. The caller can
 * therefore submit the next event while executing an effect: the log already matches the core's view, and requests are
 * sent in order.
 */
final class Effects {
    private final List<ReplicationEffect> all = new ArrayList<>();
    private int changes;
    private int messages;

    void change(ReplicationEffect effect) {
        all.add(changes++, effect);
    }

    void send(Member to, Message message) {
        send(to.node(), message);
    }

    void send(NodeId to, Message message) {
        all.add(changes + messages++, new ReplicationEffect.Send(to, message));
    }

    void emit(ReplicationEffect effect) {
        all.add(effect);
    }

    List<ReplicationEffect> list() {
        return List.copyOf(all);
    }
}

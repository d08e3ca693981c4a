package io.ngrid.node.management;

import io.ngrid.api.NodeId;
import io.ngrid.api.Printable;
import io.ngrid.spi.admin.NodeAdmin;
import io.ngrid.spi.view.Actor;
import io.ngrid.spi.view.ClusterEvent;
import io.ngrid.spi.view.NodeStatus;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Records the administrative changes and the cluster's events, and keeps them equal on all nodes. Thread-safe. */
public final class AuditTrail {
    private static final Logger AUDIT = LoggerFactory.getLogger("io.ngrid.audit");
    private static final long RESEND_NANOS = 3_000_000_000L;
    private static final int MAX_RESULT = 500;
    private static final int MAX_ACTION = 64;

    private final NodeId self;
    private final NoticeSender sender;
    private final @Nullable EventFile file;
    private final EventLog events = new EventLog();
    private final OutageEvents outages = new OutageEvents(events, this::audit);
    private final Map<NodeId, Long> sentNanos = new ConcurrentHashMap<>();
    private final AtomicLong eventIds =
            new AtomicLong(ThreadLocalRandom.current().nextLong(Long.MAX_VALUE / 2));
    private final AtomicBoolean unsaved = new AtomicBoolean();

    /** @param file null if the events are not saved */
    AuditTrail(NodeId self, NoticeSender sender, @Nullable EventFile file) {
        this.self = self;
        this.sender = sender;
        this.file = file;
    }

    void load() {
        if (file != null) {
            events.merge(file.read());
        }
    }

    /** Blocks on the disk. */
    void save() {
        if (file != null && unsaved.getAndSet(false) && !file.write(events.entries())) {
            unsaved.set(true);
        }
    }

    /** See {@link NodeAdmin#audit}. */
    public void audit(Actor actor, String action, String target, boolean succeeded, String result) {
        ClusterEvent event = new ClusterEvent(
                System.currentTimeMillis(),
                self.value(),
                Texts.bounded(actor.user(), Printable.MAX_VALUE),
                actor.channel(),
                Texts.bounded(action, MAX_ACTION),
                Texts.bounded(target, Printable.MAX_VALUE),
                succeeded,
                Texts.bounded(result, MAX_RESULT));
        AUDIT.info(
                "node={} user={} channel={} action={} target={} succeeded={} result={}",
                event.node(),
                quoted(event.user()),
                event.channel(),
                event.action(),
                quoted(event.target()),
                succeeded,
                quoted(event.result()));
        List<EventLog.Entry> added = List.of(new EventLog.Entry(eventIds.incrementAndGet(), event));
        merge(added);
        sender.broadcast(new Notice.Events(added));
    }

    /** Quotes a value, so that it cannot imitate the fields that follow it. */
    private static String quoted(String text) {
        return '"' + text.replace("\\", "\\\\").replace("\"", "\\\"") + '"';
    }

    public List<ClusterEvent> events() {
        return events.entries().stream().map(EventLog.Entry::event).toList();
    }

    /** Records the outages that a status implies, and forgets the peers that it does not list. One thread at a time. */
    void observe(NodeStatus status, Set<NodeId> peers) {
        outages.observe(status);
        sentNanos.keySet().retainAll(peers);
    }

    long digest() {
        return events.digest();
    }

    /** Sends all events to a peer whose digest differs. */
    void compare(NodeId peer, long digest, long now) {
        if (digest != events.digest() && now - sentNanos.getOrDefault(peer, now - RESEND_NANOS) >= RESEND_NANOS) {
            sentNanos.put(peer, now);
            sender.send(peer, new Notice.Events(events.entries()));
        }
    }

    void merge(List<EventLog.Entry> entries) {
        if (events.merge(entries)) {
            unsaved.set(true);
        }
    }
}

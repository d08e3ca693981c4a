package io.ngrid.node.backup;

import io.ngrid.api.DeliverySettings;
import io.ngrid.api.Names;
import io.ngrid.api.QueueSettings;
import io.ngrid.node.state.GridState;
import io.ngrid.node.state.ScheduleMap;
import io.ngrid.node.state.map.MapState;
import io.ngrid.node.state.queue.ReadOnlyQueue;
import io.ngrid.runtime.Outboxes;
import io.ngrid.spi.gateway.GatewayNode;
import io.ngrid.spi.settings.Settings;
import io.ngrid.spi.settings.Topics;
import io.ngrid.spi.storage.SavedState;
import io.ngrid.spi.view.Selection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Finds the queues, topics and maps of a saved state that an operator has selected, and the names that they get. */
record SavedSelection(GridState state, Selection selection) {
    /** Throws an {@link IllegalArgumentException} if the selected queue or map does not exist. */
    void check(SavedState files) {
        String queue = selection.queue();
        String map = selection.map();
        if (queue != null && state.queues().isEmpty() && !files.unlistedBodies().isEmpty()) {
            throw new IllegalArgumentException("the names of the queues are lost with the checkpoint: omit --queue to"
                    + " export the elements into queues named possibly-consumed-N");
        }
        if (queue != null && (!state.queues().containsKey(queue) || Names.isTemporary(queue))) {
            boolean isTopic = Names.isTopic(queue);
            throw new IllegalArgumentException(
                    "there is no " + (isTopic ? "topic " + Names.unqualified(queue) : "queue " + queue)
                            + " in the saved data; available: "
                            + state.queues()
                                    .keySet()
                                    .filter(name -> (!isTopic || Names.isTopic(name)) && !Names.isTemporary(name))
                                    .mkString(", "));
        }
        if (map != null && !state.maps().containsKey(map)) {
            throw new IllegalArgumentException("there is no map " + map + " in the saved data; available: "
                    + String.join(", ", state.maps().keySet()));
        }
    }

    /** The selected queues and subscriptions. A dead-letter queue counts only if it is named, or has outlived its queue. */
    List<ReadOnlyQueue> queues() {
        return state.queues()
                .values()
                .filter(queue -> !queue.isTemporary() && !queue.isTopic())
                .filter(queue -> selection.hasQueue(queue.settings().name()) || isTopicSelected(queue))
                .filter(queue -> selection.queue() != null
                        || queue.origin() == null
                        || (origin(queue) == null && queue.totalSize() > 0))
                .toJavaList();
    }

    List<ReadOnlyQueue> topics() {
        return state.queues()
                .values()
                .filter(queue ->
                        queue.isTopic() && selection.hasQueue(queue.settings().name()))
                .toJavaList();
    }

    List<MapState> maps() {
        return state.maps()
                .values()
                .filter(map -> selection.hasMap(map.settings().name()))
                .filter(map ->
                        selection.map() != null || !isInternal(map.settings().name()))
                .toJavaList();
    }

    private boolean isInternal(String map) {
        return map.equals(GatewayNode.CLAIMS) || map.equals(Outboxes.MAP) || ScheduleMap.isInternal(map, state.level());
    }

    private boolean isTopicSelected(ReadOnlyQueue subscription) {
        String topic = subscription.settings().deliveries().topic();
        return topic != null && Names.ofTopic(topic).equals(selection.queue());
    }

    /** The subscriptions of a renamed topic are renamed with it. A subscription that is renamed alone becomes an ordinary queue. */
    QueueSettings settingsFor(ReadOnlyQueue queue) {
        QueueSettings saved = queue.settings();
        String topic = saved.deliveries().topic();
        String as = selection.as();
        boolean withTopic = isTopicSelected(queue);
        if (as == null || as.equals(withTopic ? topic : saved.name())) {
            return saved;
        }
        // A copy cannot share the dead-letter queue of its original.
        DeliverySettings deliveries = saved.deliveries().withDeadLetters(null);
        if (!withTopic) {
            return Settings.QUEUE.renamed(saved.with(deliveries.withTopic(null).withFilter(null)), as);
        }
        String prefix = topic + ".";
        String subscription = saved.name().substring(saved.name().startsWith(prefix) ? prefix.length() : 0);
        return Settings.QUEUE.renamed(saved.with(deliveries.withTopic(as)), Topics.queueName(as, subscription));
    }

    /** The selected queues by the name of the queue that gets their dead letters. One that becomes an ordinary queue has none. */
    Map<String, ReadOnlyQueue> byTarget() {
        Map<String, ReadOnlyQueue> targets = new TreeMap<>();
        for (ReadOnlyQueue queue : queues()) {
            String name = settingsFor(queue).name();
            ReadOnlyQueue origin = origin(queue);
            if (queue.origin() == null) {
                targets.put(name, queue);
            } else if (origin != null && name.equals(queue.settings().name())) {
                targets.put(origin.settings().name(), queue);
            }
        }
        return targets;
    }

    /** The queue that a dead-letter queue belongs to; null for an ordinary queue, or if that queue no longer exists. */
    @Nullable
    ReadOnlyQueue origin(ReadOnlyQueue queue) {
        return queue.origin() == null ? null : state.queue(queue.origin());
    }
}

package io.ngrid.node.client.remote;

import io.ngrid.api.HeaderFilter;
import io.ngrid.node.collect.OrderedMap;
import io.ngrid.node.state.CatalogView;
import io.ngrid.node.state.map.MapProfile;
import io.ngrid.node.state.queue.QueueProfile;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The views that a client has received, as a catalog. Immutable.
 *
 * @param withSubscriptions the number of topics that have subscriptions
 */
record FollowedCatalog(
        OrderedMap<String, ClientFrame.View> queues,
        OrderedMap<String, ClientFrame.View> maps,
        int withSubscriptions,
        long changedIndex)
        implements CatalogView {
    static final FollowedCatalog EMPTY = new FollowedCatalog(OrderedMap.empty(), OrderedMap.empty(), 0, 0);

    private static final ObjectView.OfQueue NO_QUEUE = new ObjectView.OfQueue(null, null, false, 0, false, List.of());

    FollowedCatalog with(ClientFrame.View view) {
        String name = view.object().name();
        boolean isAbsent = view.view() instanceof ObjectView.Absent;
        FollowedCatalog next = view.object().kind() == ObjectName.Kind.MAP
                ? new FollowedCatalog(queues, isAbsent ? maps.remove(name) : maps.put(name, view), 0, 0)
                : new FollowedCatalog(isAbsent ? queues.remove(name) : queues.put(name, view), maps, 0, 0);
        int topics = withSubscriptions
                + Integer.signum(next.subscriptionsOf(name).size())
                - Integer.signum(subscriptionsOf(name).size());
        List<Object> before = definition(view.object());
        boolean changed = !before.isEmpty() && !before.equals(next.definition(view.object()));
        return new FollowedCatalog(next.queues, next.maps, topics, changedIndex + (changed ? 1 : 0));
    }

    /** Forgets all views. */
    FollowedCatalog cleared() {
        return new FollowedCatalog(EMPTY.queues, EMPTY.maps, 0, changedIndex + 1);
    }

    private List<Object> definition(ObjectName object) {
        MapProfile map = object.kind() == ObjectName.Kind.MAP ? map(object.name()) : null;
        QueueProfile queue = object.kind() == ObjectName.Kind.QUEUE ? queue(object.name()) : null;
        return map != null
                ? List.of(map.created(), map.settings())
                : queue != null ? List.of(queue.created(), queue.settings()) : List.of();
    }

    private ObjectView.OfQueue ofQueue(String name) {
        ClientFrame.View found = queues.get(name);
        return found != null && found.view() instanceof ObjectView.OfQueue queue ? queue : NO_QUEUE;
    }

    @Override
    public @Nullable QueueProfile queue(String name) {
        return ofQueue(name).queue();
    }

    @Override
    public @Nullable MapProfile map(String name) {
        ClientFrame.View found = maps.get(name);
        return found != null && found.view() instanceof ObjectView.OfMap map ? map : null;
    }

    @Override
    public @Nullable QueueProfile ownerOf(String queue) {
        return ofQueue(queue).owner();
    }

    @Override
    public boolean isUsed(String queue) {
        return ofQueue(queue).used();
    }

    @Override
    public List<ObjectView.Queue> subscriptionsOf(String topic) {
        return ofQueue(topic).subscriptions();
    }

    @Override
    public List<ObjectView.Queue> subscriptionsWithSelectors(String topic) {
        return subscriptionsOf(topic).stream()
                .filter(queue -> queue.settings().deliveries().filter() instanceof HeaderFilter filter
                        && filter.selector().isPresent())
                .toList();
    }

    @Override
    public boolean hasSubscriptions() {
        return withSubscriptions > 0;
    }

    @Override
    public long indexOf(boolean isMap, String name) {
        ClientFrame.View found = (isMap ? maps : queues).get(name);
        return found == null ? 0 : found.index();
    }

    @Override
    public long pausedAfter(String queue) {
        return ofQueue(queue).pausedAfter();
    }

    @Override
    public boolean hasBacklog(String queue) {
        return ofQueue(queue).hasBacklog();
    }
}

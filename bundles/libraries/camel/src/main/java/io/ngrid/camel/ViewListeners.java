package io.ngrid.camel;

import java.lang.reflect.Method;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.apache.camel.cluster.CamelClusterEventListener;
import org.apache.camel.cluster.CamelClusterEventListener.Leadership;
import org.apache.camel.cluster.CamelClusterEventListener.Membership;
import org.apache.camel.cluster.CamelClusterMember;
import org.apache.camel.cluster.CamelClusterView;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The listeners of a view. Camel's own list holds a lock while it notifies them, which deadlocks with a policy that removes its listener.
 * It also skips the others after an exception, whose routes would keep running without the lock. Thread-safe.
 */
final class ViewListeners {
    private static final Logger LOG = LoggerFactory.getLogger(ViewListeners.class);
    private static final String MASTER_PACKAGE = "org.apache.camel.component.master.";

    /** Its second parameter is an {@link Optional} in Camel 3, and a nullable member in Camel 4. */
    private static final Method CHANGED = Stream.of(Leadership.class.getMethods())
            .filter(method -> method.getName().equals("leadershipChanged"))
            .findAny()
            .orElseThrow();

    private final CamelClusterView view;
    private final List<Leadership> listeners = new CopyOnWriteArrayList<>();

    ViewListeners(CamelClusterView view) {
        this.view = view;
    }

    /** @param started whether to notify the listener of the current state */
    void add(CamelClusterEventListener listener, boolean started) {
        if (listener instanceof Leadership leadership) {
            listeners.add(leadership);
            if (started) {
                notifyUntilCurrent(leadership);
            }
        }
        if (started && listener instanceof Membership membership) {
            membership.memberAdded(view, view.getLocalMember());
        }
    }

    void remove(CamelClusterEventListener listener) {
        listeners.removeIf(each -> each == listener);
    }

    /** @param preparation runs after the listeners have been selected */
    void notifyAll(Runnable preparation) {
        List<Leadership> selected = List.copyOf(listeners);
        preparation.run();
        selected.forEach(listener -> notify(listener, view.getLeader()));
    }

    /** A {@code master:} route stops its own consumer, without the lock of its context, so any thread may notify it. */
    List<Runnable> masterNotifications() {
        return listeners.stream()
                .filter(listener -> listener.getClass().getName().startsWith(MASTER_PACKAGE))
                .<Runnable>map(listener -> () -> notifyUntilCurrent(listener))
                .toList();
    }

    /** Repeats the notification, because a concurrent one of a later state may have overtaken it. */
    private void notifyUntilCurrent(Leadership listener) {
        Optional<CamelClusterMember> leader;
        do {
            leader = view.getLeader();
            notify(listener, leader);
        } while (!leader.equals(view.getLeader()));
    }

    private void notify(Leadership listener, Optional<CamelClusterMember> leader) {
        try {
            CHANGED.invoke(
                    listener, view, CHANGED.getParameterTypes()[1] == Optional.class ? leader : leader.orElse(null));
        } catch (ReflectiveOperationException e) {
            LOG.warn(
                    "event=camel_listener_failed namespace={} class={}: the other listeners are still notified",
                    view.getNamespace(),
                    listener.getClass().getName(),
                    e.getCause());
        }
    }
}

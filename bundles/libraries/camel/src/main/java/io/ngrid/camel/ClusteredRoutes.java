package io.ngrid.camel;

import java.lang.reflect.Field;
import java.lang.reflect.InaccessibleObjectException;
import java.util.List;
import org.apache.camel.CamelContext;
import org.apache.camel.Consumer;
import org.apache.camel.Endpoint;
import org.apache.camel.Route;
import org.apache.camel.ServiceStatus;
import org.apache.camel.ShutdownRunningTask;
import org.apache.camel.StatefulService;
import org.apache.camel.cluster.CamelClusterView;
import org.apache.camel.spi.InflightRepository;
import org.apache.camel.spi.RouteController;
import org.apache.camel.spi.RouteError;
import org.apache.camel.spi.RoutePolicy;
import org.apache.camel.spi.ShutdownAware;
import org.apache.camel.support.service.ServiceHelper;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Observes and halts the routes of a namespace. Camel's listeners can return while exchanges are in progress: that of a
 * {@code master:} route always, and that of a policy after the shutdown timeout.
 *
 * <p>Both kinds are recognized by class names, because an application need not have their libraries.
 */
final class ClusteredRoutes {
    private static final Logger LOG = LoggerFactory.getLogger(ClusteredRoutes.class);
    private static final String MASTER = "org.apache.camel.component.master.MasterEndpoint";
    private static final String POLICY = "org.apache.camel.impl.cluster.ClusteredRoutePolicy";

    private final CamelContext camel;
    private final InflightRepository inflight;
    private final CamelClusterView view;

    ClusteredRoutes(CamelClusterView view) {
        this.camel = view.getCamelContext();
        this.inflight = camel.getInflightRepository();
        this.view = view;
    }

    /** Whether no consumer is still stopping, and no exchange is in progress. */
    boolean areIdle() {
        // A context that stops discards the counts of its routes.
        if ((camel.isStopping() || camel.isStopped()) && inflight.size() > 0) {
            return false;
        }
        // The listeners of a context that stops are not notified, so their routes may still be running.
        if (camel.isStopping()
                && camel.getRoutes().stream()
                        .anyMatch(route -> (isMaster(route) || mayFollow(route)) && isStarted(route))) {
            return false;
        }
        return camel.getRoutes().stream()
                .filter(route -> isMaster(route) || isStoppedByPolicy(route))
                .noneMatch(route -> isStopping(route) || inflight.size(route.getId()) > 0);
    }

    /** Returns one action for the current consumer of each route with a policy. A route that starts again gets a new consumer. */
    List<Runnable> suspensions() {
        return camel.getRoutes().stream()
                .filter(this::follows)
                .map(Route::getConsumer)
                .<Runnable>map(consumer -> () -> suspend(consumer))
                .toList();
    }

    /** Takes the first step of Camel's own shutdown, which lets the exchanges in progress finish. */
    private static void suspend(Consumer consumer) {
        if (!(consumer instanceof StatefulService state && (state.isStarted() || state.isStarting()))) {
            return;
        }
        // This also ends a poll's batch. Consumers such as direct: defer, because they serve exchanges that have begun.
        if (consumer instanceof ShutdownAware aware
                && aware.deferShutdown(ShutdownRunningTask.CompleteCurrentTaskOnly)) {
            return;
        }
        ServiceHelper.suspendService(consumer); // stops one that cannot be suspended
    }

    /** A policy stops only the routes that it has started. Any other would count as started, with a suspended consumer. */
    void stopRemaining() {
        RouteController controller = camel.getRouteController();
        for (Route route : camel.getRoutes()) {
            ServiceStatus status = controller.getRouteStatus(route.getId());
            if (status != null && status.isStoppable() && !camel.isStopping() && follows(route)) {
                try {
                    controller.stopRoute(route.getId());
                } catch (Exception e) {
                    LOG.warn(
                            "event=camel_route_not_stopped namespace={} route={}",
                            view.getNamespace(),
                            route.getId(),
                            e);
                }
            }
        }
    }

    /** The last errors of the routes that a policy has failed to start. */
    List<RouteError> startErrors() {
        return camel.getRoutes().stream()
                .filter(this::isStoppedByPolicy)
                .map(Route::getLastError)
                .filter(error -> error != null && error.getPhase() == RouteError.Phase.START)
                .toList();
    }

    /**
     * Waits for the routes that another thread is adding, because a policy counts a route as started even if Camel does not know it yet.
     * The context's list of definitions has the lock that an addition holds.
     */
    void awaitAdditions() {
        try {
            var _ = camel.getClass().getMethod("getRouteDefinitions").invoke(camel);
        } catch (ReflectiveOperationException e) {
            // A context without definitions cannot add routes.
        }
    }

    /** Whether a route may start its consumer some time after it was notified of the leadership. */
    boolean haveDelayedStart() {
        return !camel.getVersion().startsWith("3.")
                && camel.getRoutes().stream().anyMatch(route -> isMaster(route) && isStarted(route));
    }

    private boolean isMaster(Route route) {
        Endpoint endpoint = route.getEndpoint();
        try {
            return endpoint.getClass().getName().equals(MASTER)
                    && view.getNamespace()
                            .equals(endpoint.getClass()
                                    .getMethod("getNamespace")
                                    .invoke(endpoint));
        } catch (ReflectiveOperationException e) {
            return true; // waiting for the routes of another namespace is safe
        }
    }

    private boolean isStoppedByPolicy(Route route) {
        return !isStarted(route) && mayFollow(route);
    }

    /** Whether the route certainly has a policy of this namespace. Only such a route may be halted. */
    boolean follows(Route route) {
        return hasPolicy(route, false);
    }

    /** Waiting for the routes of another namespace is safe. */
    private boolean mayFollow(Route route) {
        return hasPolicy(route, true);
    }

    private boolean hasPolicy(Route route, boolean ifUnknown) {
        return route.getRoutePolicyList().stream()
                .anyMatch(policy -> policy.getClass().getName().equals(POLICY) && usesView(policy, ifUnknown));
    }

    /** A policy has no method that reveals its namespace. */
    private boolean usesView(RoutePolicy policy, boolean ifUnknown) {
        try {
            Field field = policy.getClass().getDeclaredField("clusterView");
            field.setAccessible(true);
            return view.equals(field.get(policy));
        } catch (ReflectiveOperationException | InaccessibleObjectException | SecurityException e) {
            if (!ifUnknown) {
                LOG.warn(
                        "event=camel_policy_unknown namespace={} camel={}: its routes take messages without the lock"
                                + " until Camel stops them. Use master: endpoints with this version of Camel",
                        view.getNamespace(),
                        camel.getVersion(),
                        e);
            }
            return ifUnknown;
        }
    }

    private static boolean isStarted(Route route) {
        return route.getConsumer() instanceof StatefulService consumer && consumer.isStarted();
    }

    private static boolean isStopping(Route route) {
        return route.getConsumer() instanceof StatefulService consumer && consumer.isStopping();
    }
}

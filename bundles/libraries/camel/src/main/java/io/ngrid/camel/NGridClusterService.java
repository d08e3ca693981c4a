package io.ngrid.camel;

import io.ngrid.api.DistributedLock;
import io.ngrid.api.Grid;
import io.ngrid.api.HeldLock;
import io.ngrid.api.NGridClient;
import io.ngrid.api.NGridNode;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.camel.cluster.CamelClusterView;
import org.apache.camel.support.cluster.AbstractCamelClusterService;

/**
 * Runs the routes of a namespace in one Camel context of the cluster at a time. Add it with
 * {@code CamelContext.addService}, and give the routes a {@code ClusteredRoutePolicy} or a {@code master:} endpoint.
 *
 * <p>A context leads a namespace while it holds the lock {@code camel.NAMESPACE}. It starts without a quorum, and
 * releases the lock only after its routes have stopped and their exchanges have ended. If the lock is lost, the
 * routes stop taking messages immediately. A view knows only its local member, so it reports no leader while another
 * context leads.
 *
 * <p>This class is thread-safe. In OSGi, use {@link OsgiClusterService}, which survives restarts of the node.
 *
 * @since 1.10
 */
public class NGridClusterService extends AbstractCamelClusterService<CamelClusterView> {
    private final SingletonHost host;
    private final Map<String, NamespaceView> views = new ConcurrentHashMap<>();
    private final ContextEvents events = new ContextEvents(views.values());
    private final StartGuard guard = new StartGuard(views.values());
    private volatile Duration lease = DistributedLock.DEFAULT_LEASE;

    /**
     * Creates a service whose routes can run until the node closes.
     *
     * @param node the node; stopping this service does not close it
     */
    public NGridClusterService(NGridNode node) {
        this(hostOn(node), node.id().toString());
    }

    /**
     * Creates a service whose routes can run until the client closes. Its user needs the permission {@code lock} for the lock of each namespace.
     *
     * @param client the client; stopping this service does not close it
     * @since 1.13
     */
    public NGridClusterService(NGridClient client) {
        this(hostOn(client), client.name());
    }

    NGridClusterService(SingletonHost host) {
        this(host, UUID.randomUUID().toString());
    }

    private NGridClusterService(SingletonHost host, String id) {
        super(id);
        this.host = host;
    }

    private static SingletonHost hostOn(Grid grid) {
        return (name, lease, grace, singleton) -> grid.singleton(name, lease, grace, singleton)::close;
    }

    /**
     * Sets how long the other contexts wait after the leading one has died. Call it before Camel starts.
     *
     * @param lease from one second to one hour; the default is {@link DistributedLock#DEFAULT_LEASE}
     * @throws IllegalArgumentException if the lease is out of range
     */
    public void setLease(Duration lease) {
        if (lease.compareTo(DistributedLock.MIN_LEASE) < 0 || lease.compareTo(DistributedLock.MAX_LEASE) > 0) {
            throw new IllegalArgumentException(
                    "the lease " + lease + " of the cluster service is not allowed: choose 1 s to 1 h");
        }
        this.lease = lease;
    }

    /**
     * Returns the lock under which the routes of a namespace run, for fencing. It is also present while they stop, even
     * if it is lost. Closing it moves the routes to another context.
     *
     * @param namespace the namespace
     * @return the lock, or an empty optional if this context does not run these routes
     */
    public Optional<HeldLock> heldLock(String namespace) {
        return Optional.ofNullable(views.get(namespace)).flatMap(NamespaceView::heldLock);
    }

    @Override
    public CamelClusterView getView(String namespace) throws Exception {
        view(namespace).addUser();
        return super.getView(namespace);
    }

    @Override
    public void releaseView(CamelClusterView view) throws Exception {
        view(view.getNamespace()).removeUser();
        super.releaseView(view);
    }

    @Override
    public void stopView(String namespace) throws Exception {
        super.stopView(namespace);
        NamespaceView view = views.get(namespace);
        if (view != null) {
            view.awaitWithdrawal();
        }
    }

    @Override
    protected void doStart() throws Exception {
        getCamelContext().getManagementStrategy().addEventNotifier(events);
        getCamelContext().addLifecycleStrategy(guard);
        super.doStart();
    }

    @Override
    protected void doStop() throws Exception {
        getCamelContext().getManagementStrategy().removeEventNotifier(events);
        super.doStop();
        for (NamespaceView view : views.values()) {
            view.awaitWithdrawal();
        }
        getCamelContext().getLifecycleStrategies().remove(guard);
    }

    @Override
    protected CamelClusterView createView(String namespace) {
        return view(namespace);
    }

    private NamespaceView view(String namespace) {
        return views.computeIfAbsent(namespace, name -> new NamespaceView(this, name, host, () -> lease));
    }
}

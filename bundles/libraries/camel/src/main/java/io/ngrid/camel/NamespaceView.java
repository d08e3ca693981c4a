package io.ngrid.camel;

import io.ngrid.api.ConsumerSettings;
import io.ngrid.api.HeldLock;
import io.ngrid.api.Names;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;
import org.apache.camel.CamelContext;
import org.apache.camel.ExtendedStartupListener;
import org.apache.camel.Route;
import org.apache.camel.cluster.CamelClusterEventListener;
import org.apache.camel.cluster.CamelClusterMember;
import org.apache.camel.cluster.CamelClusterService;
import org.apache.camel.spi.ShutdownStrategy;
import org.apache.camel.support.cluster.AbstractCamelClusterView;
import org.jspecify.annotations.Nullable;

/** One namespace in one Camel context. It has a {@link Candidate} while it is started and a route uses it. */
final class NamespaceView extends AbstractCamelClusterView implements ExtendedStartupListener {
    private final String lockName;
    private final SingletonHost host;
    private final Supplier<Duration> lease;
    private final CamelClusterMember local = new LocalMember();
    private final ViewListeners listeners = new ViewListeners(this);
    private final ReentrantLock term = new ReentrantLock();

    /** Held while the listeners start or stop routes, which deadlocks if Camel stops the same routes. */
    private final ReentrantLock announcing = new ReentrantLock();

    /** Camel also starts views that no route uses, and they must not keep the lock from other contexts. */
    private final AtomicInteger users = new AtomicInteger();

    /** Includes withdrawn candidates whose routes are still stopping. */
    private final List<Candidate> candidates = new CopyOnWriteArrayList<>();

    private volatile @Nullable Candidate current;

    NamespaceView(CamelClusterService service, String namespace, SingletonHost host, Supplier<Duration> lease) {
        super(service, namespace);
        this.lockName = Names.checkLock("camel." + namespace);
        this.host = host;
        this.lease = lease;
    }

    void addUser() {
        users.incrementAndGet();
    }

    void removeUser() {
        users.decrementAndGet();
    }

    @Override
    protected void doStart() throws Exception {
        CamelContext camel = getCamelContext();
        if (camel.isStarted() || camel.isSuspended()) {
            compete();
        } else {
            // A ClusteredRoutePolicy can miss a leadership that it gets from another thread while Camel starts.
            camel.addStartupListener(this);
        }
    }

    @Override
    public void onCamelContextStarted(CamelContext camel, boolean alreadyStarted) {
        if (alreadyStarted) {
            compete();
        }
    }

    @Override
    public void onCamelContextFullyStarted(CamelContext camel, boolean alreadyStarted) {
        compete();
    }

    void compete() {
        synchronized (candidates) {
            if (current == null && isRunAllowed() && users.get() > 0) {
                candidates.removeIf(Candidate::hasEnded);
                Candidate candidate = new Candidate(this, term, shutdownGrace());
                current = candidate; // before the registration, because the candidate can start immediately
                candidates.add(candidate);
                try {
                    candidate.register(host, lockName, lease.get());
                } catch (RuntimeException e) {
                    current = null;
                    candidates.remove(candidate);
                    throw e;
                }
            }
        }
    }

    private Duration shutdownGrace() {
        ShutdownStrategy camel = getCamelContext().getShutdownStrategy();
        long millis = camel.getTimeUnit().toMillis(camel.getTimeout());
        return Duration.ofMillis(Math.min(millis, ConsumerSettings.MAX_SHUTDOWN_GRACE.toMillis()));
    }

    /** Must not wait, because a {@code master:} route releases its view first, and stops its consumer afterwards. */
    @Override
    protected void doStop() {
        synchronized (candidates) {
            Candidate candidate = current;
            current = null;
            if (candidate != null) {
                candidate.withdraw();
            }
        }
    }

    /** A policy does not start the routes of a suspended context, even when that resumes. So the view competes again then. */
    boolean withdrawIfSuspended() {
        synchronized (candidates) {
            boolean suspended =
                    getCamelContext().isSuspended() || getCamelContext().isSuspending();
            if (suspended) {
                doStop();
            }
            return suspended;
        }
    }

    void awaitWithdrawal() throws InterruptedException {
        for (Candidate candidate : candidates) {
            candidate.awaitWithdrawal();
        }
    }

    Optional<HeldLock> heldLock() {
        return candidates.stream()
                .flatMap(candidate -> candidate.lock().stream())
                .findFirst();
    }

    /** Returns when the listeners have started or stopped their routes. It does nothing if Camel is stopping all routes anyway. */
    void announce(Runnable preparation) {
        announcing.lock();
        try {
            if (!getCamelContext().isStopping()) {
                listeners.notifyAll(preparation);
                if (!local.isLeader()) {
                    new ClusteredRoutes(this).stopRemaining();
                }
            }
        } finally {
            announcing.unlock();
        }
    }

    /**
     * Makes the routes take no further message, without waiting. An announcement is too late for that, because Camel stops
     * one route of a context at a time, and waits for its exchanges. Each consumer gets a thread, because it can block too.
     */
    void haltConsumers() {
        List<Runnable> halts = new ArrayList<>(new ClusteredRoutes(this).suspensions());
        halts.addAll(listeners.masterNotifications());
        if (local.isLeader()) { // a late callback must not halt the consumers of the next lock
            return;
        }
        for (Runnable halt : halts) {
            Thread thread = new Thread(halt, "ngrid-camel-halt-" + getNamespace());
            thread.setDaemon(true);
            thread.start();
        }
    }

    /** Fails if an announcement is about to start a route whose lock has been lost meanwhile. */
    void checkStart(Route route) {
        if (announcing.isHeldByCurrentThread() && !local.isLeader() && new ClusteredRoutes(this).follows(route)) {
            throw new IllegalStateException("the route " + route.getId() + " does not start, because its context no"
                    + " longer leads the namespace " + getNamespace() + ". It starts when the lock returns");
        }
    }

    void awaitAnnouncement() {
        try {
            if (announcing.tryLock(shutdownGrace().toMillis(), TimeUnit.MILLISECONDS)) {
                announcing.unlock();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public void addEventListener(CamelClusterEventListener listener) {
        listeners.add(listener, isRunAllowed());
        candidates.forEach(Candidate::listenerNotified);
    }

    @Override
    public void removeEventListener(CamelClusterEventListener listener) {
        listeners.remove(listener);
    }

    @Override
    public Optional<CamelClusterMember> getLeader() {
        return Optional.of(local).filter(CamelClusterMember::isLeader);
    }

    @Override
    public CamelClusterMember getLocalMember() {
        return local;
    }

    @Override
    public List<CamelClusterMember> getMembers() {
        return List.of(local);
    }

    private final class LocalMember implements CamelClusterMember {
        @Override
        public boolean isLeader() {
            Candidate candidate = current;
            return candidate != null && candidate.leads();
        }

        @Override
        public boolean isLocal() {
            return true;
        }

        @Override
        public String getId() {
            return getClusterService().getId();
        }
    }
}

package io.ngrid.node.client.remote;

import io.ngrid.api.ConfigurationException;
import io.ngrid.api.NoQuorumException;
import io.ngrid.api.NodeClosedException;
import io.ngrid.api.NodeId;
import io.ngrid.api.OverloadedException;
import io.ngrid.api.Printable;
import io.ngrid.node.client.RemoteViews;
import io.ngrid.node.client.StateWatch;
import io.ngrid.node.client.session.BacklogLimit;
import io.ngrid.node.client.session.ClientProxy;
import io.ngrid.node.client.session.CompletionQueue;
import io.ngrid.node.client.session.EventLoopClient;
import io.ngrid.node.client.session.FlowLimits;
import io.ngrid.node.client.session.PendingCall;
import io.ngrid.node.command.Outcome;
import io.ngrid.node.command.Result;
import io.ngrid.node.command.ResultCodec;
import io.ngrid.node.rpc.ClientCodec;
import io.ngrid.node.rpc.Outbox;
import io.ngrid.node.rpc.Request;
import io.ngrid.node.rpc.Response;
import io.ngrid.node.rpc.SizeLimits;
import io.ngrid.node.rpc.WriteBatcher;
import io.ngrid.node.state.CatalogView;
import io.ngrid.node.state.GridState;
import io.ngrid.node.state.lock.Locks;
import io.ngrid.spi.FeatureLevel;
import io.ngrid.spi.Member;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the {@link ClientProxy} of a client on its event loop, over the link to a relay. The public methods may be called from any thread.
 *
 * <p>It has no threads, clock or sockets of its own, so the simulator runs it too.
 */
public final class RemoteEngine implements EventLoopClient.Inbox, RemoteViews {
    private static final Logger LOG = LoggerFactory.getLogger(RemoteEngine.class);

    /** An idle client settles its results after this time, because every node keeps them until then [K4]. */
    private static final long SETTLE_NANOS = 250_000_000L;

    private static final long ELEMENT_BYTES = 32;

    /** The process around the engine. */
    public interface Host {
        /** Runs a task on the event loop, followed by {@link RemoteEngine#tick}. Returns false if the loop has stopped. */
        boolean execute(Runnable task);

        /** Runs completions in order, on another thread than the event loop. */
        void complete(Runnable completions);

        long nanoTime();

        /** Reports the locks that the client follows. Must not block. */
        void locksChanged(Locks locks);

        /** Sends a write without a caller; see {@link Request.Write#PROBE}. Must not block. */
        void probe();
    }

    private final Host host;
    private final SizeLimits limits;
    private final RandomGenerator random;
    private final Member self;
    private final StateWatch stateWatch;
    private final CompletionQueue completions;
    private final ClientProxy proxy;
    private final WriteBatcher batches;
    private final Outbox requests;
    private final Followed followed;
    private final RelayLink link;
    private final CompletableFuture<@Nullable Void> connected = new CompletableFuture<>();
    private final CompletableFuture<@Nullable Void> finished = new CompletableFuture<>();

    /** Null while no relay has accepted the client. */
    private volatile ClientFrame.@Nullable Status status;

    private volatile String reason = "the client is connecting";
    private volatile int level;
    private volatile @Nullable UUID cluster;
    private boolean isProvisional = true;
    private boolean inOutage;
    private boolean isRefused;
    private boolean hasSeenOtherCluster;
    private volatile boolean needsRestart;
    private long unsettledBytes;
    private long settleNanos;
    private boolean retired;
    private boolean endingSession;

    /** @param random must be unpredictable, because it yields the client's secret */
    public RemoteEngine(
            String user, Dialer dialer, SizeLimits limits, FlowLimits flow, RandomGenerator random, Host host) {
        this.host = host;
        this.limits = limits;
        this.random = random;
        UUID secret = newUuid();
        self = ClientIdentity.of(user, secret);
        stateWatch = new StateWatch(self.node());
        completions = new CompletionQueue(host::complete);
        proxy = new ClientProxy(newUuid(), ClientProxy.CLIENT, limits, flow, new ProxyOut(), host.nanoTime());
        link = new RelayLink(
                dialer, host::execute, host::nanoTime, random, secret, 2 * limits.frameBytes(), new LinkListener());
        requests = new Outbox(limits, this::sendCalls);
        batches = new WriteBatcher(
                limits,
                request -> requests.send(() -> ClientCodec.encode(request), request instanceof Request.Read, () -> {}));
        followed = new Followed(link::send, completions::add, host::locksChanged);
    }

    private UUID newUuid() {
        return new UUID(random.nextLong(), random.nextLong());
    }

    private boolean sendCalls(byte[] body) {
        ClientFrame.Status current = status;
        if (current != null) {
            link.send(new ClientFrame.Calls(current.link(), body));
        }
        return true; // the windows of the proxy bound the send buffer
    }

    /** Ends a turn of the event loop, and returns when the next is due. */
    public long tick(long now) {
        long next = link.tick(now);
        if (proxy.nextTickNanos() - now <= 0) {
            proxy.tick(now);
        }
        next = followed.tick(now, next, this::viewTimeout);
        if (unsettledBytes >= limits.clients().idleResultBytes() && !retired) {
            if (settleNanos - now <= 0) {
                unsettledBytes = 0;
                completions.add(host::probe);
            } else if (settleNanos - next < 0) {
                next = settleNanos;
            }
        }
        if (retired && !endingSession && proxy.pendingCount() == 0) {
            endingSession = true;
            if (!proxy.endSession()) {
                finished.complete(null);
            }
        }
        batches.flush();
        requests.flush();
        completions.endTurn();
        long proxyNanos = proxy.nextTickNanos();
        return proxyNanos - next < 0 ? proxyNanos : next;
    }

    private RuntimeException viewTimeout() {
        return canServe()
                ? new OverloadedException("not executed: the node at " + link.address() + " lags behind the leader")
                : new NoQuorumException("not executed: " + reason);
    }

    /** Repairs the proxy after a turn has failed, which may have lost any frame. Runs on the event loop. */
    public void recover() {
        batches.discard();
        requests.clear();
        proxy.recover(host.nanoTime());
        link.reconnect("the client has failed to handle a frame");
    }

    private final class LinkListener implements RelayLink.Listener {
        @Override
        public @Nullable String onStatus(ClientFrame.Status next, boolean isFirst) {
            UUID theirs = next.cluster();
            boolean isOther = theirs != null && cluster != null && !theirs.equals(cluster);
            if (isOther && !isProvisional) { // [K3] the client's locks, leases and order belong to one cluster
                hasSeenOtherCluster = true;
                return "it belongs to cluster " + theirs + ", but this client has used cluster " + cluster
                        + ". Correct the addresses, or restart the client if the cluster was restored";
            } else if (isOther) {
                followed.onOtherCluster();
            }
            if (theirs != null) {
                isProvisional = next.isProvisional() && isProvisional;
                cluster = theirs;
                level = Math.min(FeatureLevel.LATEST, Math.max(isOther ? 0 : level, next.level()));
            }
            ClientFrame.Status before = status;
            status = next;
            setReason(next.canServe() ? "" : link.address() + ": " + Printable.message(next.reason()), next.canServe());
            if (isFirst || isOther) {
                followed.onConnected();
            }
            if (before == null || before.link() != next.link() || next.leader() == null) {
                changeLeader(next.leader());
            }
            proxy.onQuorum(next.canServe());
            return null;
        }

        @Override
        public void onFrame(ClientFrame.Down frame) {
            if (frame instanceof ClientFrame.Results(byte[] body)) {
                ClientCodec.decodeResponses(body).forEach(RemoteEngine.this::onResponse);
            } else if (frame instanceof ClientFrame.View view) {
                followed.onView(view);
            }
        }

        @Override
        public void onLost(String why, boolean isFinal) {
            status = null;
            setReason(why, false);
            changeLeader(null);
            if (isFinal) {
                onRefused(why);
            }
            if (retired) {
                finished.complete(null); // its session expires
            }
        }
    }

    /** All addresses have refused the client, which keeps trying. The first cause of the outage has usually been another. */
    private void onRefused(String why) {
        if (connected.state() == Future.State.SUCCESS && !isRefused && !retired) {
            LOG.error("event=client_refused client={}: every address refuses it. {}", self.node(), why);
        }
        isRefused = true;
        needsRestart = hasSeenOtherCluster;
        connected.completeExceptionally(new ConfigurationException("the client cannot use " + why));
    }

    /** Whether all addresses refuse the client, and one of them leads to another cluster than it has used. Any thread. */
    public boolean needsRestart() {
        return needsRestart;
    }

    private void setReason(String why, boolean canServe) {
        reason = why;
        if (canServe) {
            isRefused = false;
            hasSeenOtherCluster = false;
            needsRestart = false;
        }
        if (canServe && inOutage) {
            LOG.info("event=client_connected client={} address={}", self.node(), link.address());
        } else if (!canServe && !inOutage && connected.state() == Future.State.SUCCESS && !retired) {
            LOG.warn(
                    "event=client_disconnected client={}: calls wait until a node serves it again. {}",
                    self.node(),
                    why);
        }
        inOutage = !canServe && connected.isDone();
        if (canServe) {
            connected.complete(null);
        }
    }

    private void changeLeader(@Nullable NodeId leader) {
        batches.discard();
        requests.clear();
        proxy.onLeaderChange(leader, 0, "no node serves this client: " + reason, host.nanoTime());
    }

    private void onResponse(Response response) {
        long now = host.nanoTime();
        if (endingSession) {
            if (response instanceof Response.SessionUnknown
                    || (response instanceof Response.Executed executed && executed.sequence() == 0)) {
                finished.complete(null);
            }
            return;
        }
        if (response instanceof Response.Executed executed) {
            unsettled(executed.result(), 1, now);
        } else if (response instanceof Response.Results results) {
            results.results()
                    .forEach(part -> unsettled(((Outcome.Executed) part.outcome()).result(), part.count(), now));
        }
        proxy.onResponse(response, now);
    }

    /** An upper bound, since later writes settle results too. */
    private void unsettled(Result result, int count, long now) {
        unsettledBytes += count
                * (Request.OVERHEAD_BYTES + ELEMENT_BYTES * result.elements().size() + ResultCodec.size(result));
        settleNanos = now + SETTLE_NANOS;
    }

    private final class ProxyOut implements ClientProxy.Out {
        @Override
        public void send(Request request) {
            batches.send(request, proxy.batchBytes());
        }

        @Override
        public void complete(Runnable completion) {
            completions.add(completion);
        }

        @Override
        public void wake(Runnable completion) {
            completions.addWake(completion);
        }

        @Override
        public CatalogView knownObjects() {
            return followed.catalog();
        }

        @Override
        public int level() {
            return level;
        }

        @Override
        public UUID newSession() {
            return newUuid();
        }
    }

    // ---- any thread

    /** The identity under which the client holds locks and elements. */
    public Member self() {
        return self;
    }

    /** Completes when a node first serves the client, and fails if all addresses have refused it before that. */
    public CompletableFuture<@Nullable Void> connected() {
        return connected;
    }

    /** Why the client cannot serve; empty while it can. */
    public String reason() {
        return reason;
    }

    public Optional<UUID> clusterId() {
        return Optional.ofNullable(cluster);
    }

    /** Fails the calls that have not been sent, and all later ones. The result completes when the others and the session have ended. */
    public CompletableFuture<@Nullable Void> retire() {
        boolean running = host.execute(() -> {
            retired = true;
            proxy.retire(host.nanoTime());
        });
        return running ? finished : CompletableFuture.completedFuture(null);
    }

    /** Fails all remaining calls, and closes the connection. */
    public void close() {
        var _ = host.execute(() -> {
            retired = true;
            endingSession = true;
            status = null;
            reason = "the client is closed";
            link.close();
            proxy.close(host.nanoTime());
            followed.close(RemoteEngine::closedError);
        });
        stateWatch.close();
    }

    private static RuntimeException closedError() {
        return new NodeClosedException("not executed: the client is closed");
    }

    @Override
    public boolean submit(PendingCall<?> call) {
        return host.execute(() -> proxy.submit(call, host.nanoTime()));
    }

    @Override
    public void cancel(PendingCall<?> call) {
        var _ = host.execute(() -> proxy.cancel(call, host.nanoTime()));
    }

    @Override
    public void flush() {
        var _ = host.execute(() -> proxy.release(host.nanoTime()));
    }

    @Override
    public CompletableFuture<?> follow(boolean isMap, String name, long index, long timeoutNanos) {
        CompletableFuture<?> known = new CompletableFuture<>();
        boolean running = host.execute(() -> {
            followed.follow(ObjectName.of(isMap, name), index, host.nanoTime() + timeoutNanos, known);
            if (retired) {
                followed.close(RemoteEngine::closedError);
            }
        });
        return running ? known : CompletableFuture.failedFuture(closedError());
    }

    @Override
    public Runnable followLock(String name) {
        var _ = host.execute(() -> followed.followLock(name));
        return () -> host.execute(() -> followed.unfollowLock(name));
    }

    @Override
    public BacklogLimit backlogLimit() {
        return proxy.backlogLimit();
    }

    @Override
    public @Nullable GridState state() {
        return null;
    }

    @Override
    public CatalogView catalog() {
        return followed.catalog();
    }

    @Override
    public RemoteViews remote() {
        return this;
    }

    @Override
    public StateWatch stateWatch() {
        return stateWatch;
    }

    @Override
    public int level() {
        return level;
    }

    @Override
    public boolean canServe() {
        ClientFrame.Status current = status;
        return current != null && current.canServe();
    }
}

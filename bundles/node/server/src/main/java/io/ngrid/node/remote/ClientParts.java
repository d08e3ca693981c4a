package io.ngrid.node.remote;

import io.ngrid.api.NodeId;
import io.ngrid.api.Printable;
import io.ngrid.node.client.lock.LeaseClock;
import io.ngrid.node.client.lock.NodeLocks;
import io.ngrid.node.client.remote.Dialer;
import io.ngrid.node.client.remote.RemoteEngine;
import io.ngrid.node.client.session.EventLoopClient;
import io.ngrid.node.client.session.FlowLimits;
import io.ngrid.node.loop.lanes.Lane;
import io.ngrid.node.loop.lanes.ThreadLanes;
import io.ngrid.node.metrics.Consumers;
import io.ngrid.node.rpc.Request;
import io.ngrid.node.rpc.SizeLimits;
import io.ngrid.node.state.lock.Locks;
import io.ngrid.runtime.worker.Workers;
import io.ngrid.spi.callback.CallbackExecutor;
import io.ngrid.spi.callback.ListenerThreads;
import io.ngrid.spi.callback.Uninterruptibly;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Constructs and closes the parts of a client, and runs its {@link RemoteEngine} on threads. */
final class ClientParts implements RemoteEngine.Host {
    private static final Logger LOG = LoggerFactory.getLogger(RemoteGrid.class);

    /** How long {@link #close} waits for the calls in flight, and for the end of the session. */
    private static final long CLOSE_NANOS = 2_000_000_000L;

    private static final long PRUNE_NANOS = TimeUnit.MINUTES.toNanos(1);

    final long timeoutNanos;
    final RemoteEngine engine;
    final EventLoopClient client;
    final NodeLocks locks;

    /** Workers are keyed by the class of their listener. */
    final Workers<Class<?>> workers = new Workers<>();

    final Consumers consumers = new Consumers();

    private final CallbackExecutor callbacks;
    private final ListenerThreads listenerThreads;
    private final Lane completions;
    private final Lane loop;

    /** The first turn of the event loop precedes the end of the constructor. */
    private volatile boolean started;

    /** Only the event loop uses it. */
    private long prunedNanos = System.nanoTime();

    ClientParts(String user, Dialer dialer, Duration operationTimeout) {
        timeoutNanos = operationTimeout.toNanos();
        SizeLimits limits = SizeLimits.DEFAULT;
        engine = new RemoteEngine(
                user, dialer, limits, FlowLimits.ofClient(operationTimeout, limits), new SecureRandom(), this);
        NodeId name = engine.self().node();
        LeaseClock leaseClock = new LeaseClock();
        callbacks = new CallbackExecutor("ngrid-" + name + "-callback");
        listenerThreads = new ListenerThreads("ngrid-" + name + "-listener");
        client = new EventLoopClient(name, engine, System::nanoTime, leaseClock, callbacks);
        locks = new NodeLocks(name, client, timeoutNanos, listenerThreads, leaseClock);
        ThreadLanes lanes = new ThreadLanes(name);
        completions = lanes.start(
                "completion", _ -> Long.MAX_VALUE, e -> LOG.error("a call could not be completed", Printable.trace(e)));
        completions.execute(client::enterCallbackThread);
        try {
            loop = lanes.start("loop", now -> started ? tick(now) : Long.MAX_VALUE, this::failed);
        } catch (RuntimeException e) {
            completions.stop();
            callbacks.close();
            throw e;
        }
    }

    void start() {
        started = true;
        loop.wake();
    }

    private long tick(long now) {
        if (now - prunedNanos >= PRUNE_NANOS) {
            prunedNanos = now;
            var _ = consumers.report("", now); // it discards the idle meters
        }
        return engine.tick(now);
    }

    private void failed(Throwable failure) {
        engine.recover();
        LOG.error(
                "client={}: its event loop has failed, so it connects again",
                engine.self().node(),
                Printable.trace(failure));
    }

    /** Stops the workers and singletons while calls still work, so that their elements and locks pass on immediately. */
    void close() {
        locks.beginStoppingSingletons();
        workers.closeAll();
        locks.close();
        CountDownLatch retired = new CountDownLatch(1);
        var _ = engine.retire().thenRun(retired::countDown);
        var _ = Uninterruptibly.until(
                System.nanoTime() + CLOSE_NANOS, nanos -> retired.await(nanos, TimeUnit.NANOSECONDS));
        engine.close();
        loop.stop();
        completions.stop();
        callbacks.close();
        listenerThreads.close();
    }

    @Override
    public boolean execute(Runnable task) {
        return loop.execute(task);
    }

    @Override
    public void complete(Runnable batch) {
        completions.execute(batch);
    }

    @Override
    public long nanoTime() {
        return System.nanoTime();
    }

    @Override
    public void locksChanged(Locks followed) {
        locks.changed(followed);
    }

    @Override
    public void probe() {
        var _ = client.write(Request.Write.PROBE, timeoutNanos);
    }
}

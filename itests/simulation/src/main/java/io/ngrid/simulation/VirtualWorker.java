package io.ngrid.simulation;

import static io.ngrid.simulation.WorkerProfile.millis;

import io.ngrid.node.client.GridClient;
import io.ngrid.runtime.worker.core.Agent;
import io.ngrid.runtime.worker.core.Agent.Role;
import io.ngrid.runtime.worker.core.Effect;
import io.ngrid.runtime.worker.core.Element;
import io.ngrid.runtime.worker.core.WorkerCore;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Runs a real {@link WorkerCore} on a simulated node or on the client beside it, in virtual time. It supervises, pauses and closes its {@link VirtualAgent}s as the product
 * does with threads, and shows every event and effect to a {@link CoreMonitor}. It stands still while its node is paused, and ends with that node.
 */
final class VirtualWorker {
    /** How long a close waits after the grace period. */
    private static final long CLEANUP_NANOS = millis(2_000);

    private static final long PAUSE_POLL_NANOS = millis(20);

    final WorkerProfile profile;
    final WorkerCalls calls;
    final SplittableRandom random;
    final String queue;

    private final WorkerWorkload workload;
    private final SimulatedCluster cluster;
    private final SimulatedNode node;
    private final int starts;
    private final LongSupplier clock;
    private final String name;
    private final WorkerCore core;
    private final CoreMonitor monitor;

    /** The caller that supervises, pauses and closes. */
    private final long owner;

    /** Those that have not stopped. */
    private final List<VirtualAgent> agents = new ArrayList<>();

    private boolean isClosing;
    private boolean isTerminated;

    VirtualWorker(
            WorkerWorkload workload,
            SimulatedNode node,
            GridClient client,
            String queue,
            WorkerProfile profile,
            SplittableRandom random) {
        this.workload = workload;
        this.cluster = workload.cluster();
        this.node = node;
        this.starts = node.starts();
        this.clock = client.leaseClock();
        this.queue = queue;
        this.profile = profile;
        this.random = random;
        this.owner = workload.nextCaller();
        this.name = "worker " + owner;
        this.calls = new WorkerCalls(workload, node, client, queue, profile, random.split());
        this.core =
                new WorkerCore(profile.settings(), profile.batchMax(), profile.batchWaitNanos(), random.split(), now());
        this.monitor = new CoreMonitor(new WorkerLedger(cluster.monitor(), name, queue, profile));
    }

    void start() {
        cluster.trace().note(name + " starts on " + node + ": queue=" + queue + " " + profile);
        if (profile.prefetch() > 0) {
            start(Role.ACKNOWLEDGER);
        }
        for (int i = 0; i < profile.settings().concurrency(); i++) {
            start(Role.HANDLER);
        }
        start(Role.RECEIVER);
        start(Role.TIMER);
        later(owner, profile.leaseNanos() / 3, this::supervise);
    }

    private void start(Role role) {
        VirtualAgent agent = new VirtualAgent(this, role, workload.nextCaller());
        agents.add(agent);
        monitor.started(agent, role);
        agent.start();
    }

    boolean isRunning() {
        return !isTerminated && node.isUp() && node.starts() == starts;
    }

    boolean isClosing() {
        return isClosing;
    }

    // ---- the core

    long now() {
        return clock.getAsLong();
    }

    /** Reports the result of an agent's effect, and returns its next one, with no step of another agent between them. */
    Effect next(VirtualAgent agent, WorkerEvent result) {
        apply(result);
        Effect effect = core.next(agent, now());
        cluster.trace().detail(agent.caller, () -> name + " " + agent + " <- " + effect);
        monitor.effect(agent, effect, now());
        wake();
        return effect;
    }

    /** Reports an event outside the sequence of an agent. */
    void report(WorkerEvent event) {
        apply(event);
        wake();
    }

    /** Also sends the releases that are then due, as the current caller. */
    void reportAndRelease(WorkerEvent event) {
        report(event);
        Effect.Release release = core.nextRelease();
        if (release != null) {
            cluster.trace().detail(owner, () -> name + " <- " + release);
            monitor.releasing(release);
            release(release);
        }
    }

    /** Returns the receive that must accompany an acknowledgement of the listener, if any. */
    Effect.@Nullable Receive listenerAcknowledges(VirtualAgent handler, VirtualDelivery delivery) {
        Effect.Receive receive = core.listenerAcknowledges(handler, delivery.traits(), now());
        monitor.listenerAcknowledges(handler, delivery, receive);
        wake();
        return receive;
    }

    private void apply(WorkerEvent event) {
        if (event instanceof Record) { // the text of a lambda differs between runs
            cluster.trace().detail(owner, () -> name + " -> " + event);
        }
        monitor.event(event, now());
        event.apply(core, now());
    }

    private void wake() {
        for (Agent agent = core.pollWoken(); agent != null; agent = core.pollWoken()) {
            ((VirtualAgent) agent).unpark();
        }
    }

    /** A wait may end early. If an agent then gets work, although no other is about to take that, the core has failed to wake it. */
    void probeSleepers() {
        if (isClosing || agents.stream().anyMatch(VirtualAgent::isAboutToAsk)) {
            return;
        }
        VirtualAgent agent = agents.get(random.nextInt(agents.size()));
        if (agent.sleepsForever()) {
            monitor.wokenWithoutReason(agent);
            agent.resume();
        }
    }

    // ---- the effects that any caller executes

    /** The application's callbacks can delay the result for a wrapped delivery. */
    void release(Effect.Release release) {
        for (Element element : release.elements()) {
            long delayNanos = profile.isWrapped() ? random.nextLong(millis(300)) : 0;
            when(
                    owner,
                    calls.release(VirtualDelivery.of(element), 0),
                    reply ->
                            later(owner, delayNanos, () -> report(new WorkerEvent.Released(element, reply.outcome()))));
        }
    }

    void renew(Effect.Renew renewal) {
        for (Element element : renewal.elements()) {
            when(
                    owner,
                    calls.renew(VirtualDelivery.of(element)),
                    reply -> report(new WorkerEvent.Renewed(element, renewal.sentNanos(), reply.outcome())));
        }
    }

    // ---- supervision

    /** An interrupted listener has until the next check to return. */
    private void supervise() {
        boolean hasTimedOut = false;
        for (VirtualAgent agent : List.copyOf(agents)) {
            if (agent.retireIfHung()) {
                report((target, _) -> target.retire(agent));
                if (!isClosing) {
                    start(Role.HANDLER);
                }
            }
            hasTimedOut |= agent.interruptIfOverdue();
        }
        if (hasTimedOut) {
            report((target, _) -> target.listenerTimedOut());
        }
        later(owner, profile.leaseNanos() / 3, this::supervise);
    }

    /** Pauses the worker after a delay, and resumes it after a further one. */
    void pause(long delayNanos, long durationNanos) {
        later(owner, delayNanos, () -> {
            stopReceiving(new WorkerEvent.Paused(true));
            later(owner, durationNanos, () -> report(new WorkerEvent.Paused(false)));
        });
    }

    /** Closes the worker after a delay, unless it is closing by then. */
    void close(long delayNanos) {
        later(owner, delayNanos, () -> {
            if (!isClosing) {
                isClosing = true;
                stopReceiving(new WorkerEvent.Closed());
                later(owner, profile.settings().shutdownGrace().toNanos(), this::endGrace);
            }
        });
    }

    private void stopReceiving(WorkerEvent event) {
        reportAndRelease(event);
        agents.forEach(VirtualAgent::interruptReceive);
    }

    private void endGrace() {
        report(new WorkerEvent.GraceEnded());
        agents.forEach(VirtualAgent::interruptForClose);
        awaitCleanup(now() + CLEANUP_NANOS);
    }

    private void awaitCleanup(long deadlineNanos) {
        boolean hasOnlyTimer = agents.size() == 1;
        if (hasOnlyTimer && !core.hasReleasesInFlight()) {
            monitor.terminated();
            isTerminated = true;
        } else if (now() - deadlineNanos >= 0) {
            monitor.abandoned(
                    agents.stream().filter(VirtualAgent::sleepsForever).toList());
            isTerminated = true;
        } else {
            later(owner, millis(50), () -> awaitCleanup(deadlineNanos));
        }
    }

    void stopped(VirtualAgent agent) {
        agents.remove(agent);
    }

    // ---- time

    /** Runs an action as a caller once the node's clock has advanced by a delay. */
    void later(long caller, long delayNanos, Runnable action) {
        cluster.time().at(node.clock().toVirtual(now() + delayNanos), () -> {
            if (isRunning() && node.isPaused()) {
                later(caller, PAUSE_POLL_NANOS, action);
            } else if (isRunning()) {
                runAs(caller, action);
            }
        });
    }

    /** Runs an action after the delay of a thread switch, so that the agents interleave in every order. */
    void soon(long caller, Runnable action) {
        later(caller, 1_000 + random.nextLong(random.nextInt(30) == 0 ? millis(5) : 100_000), action);
    }

    <T> void when(long caller, CompletableFuture<T> call, Consumer<T> action) {
        var _ = call.whenComplete((_, _) -> soon(caller, () -> action.accept(call.join())));
    }

    private void runAs(long caller, Runnable action) {
        long before = cluster.caller();
        cluster.caller(caller);
        try {
            action.run();
        } catch (RuntimeException e) {
            monitor.threw(e);
        } finally {
            cluster.caller(before);
        }
    }
}

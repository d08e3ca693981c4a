package io.ngrid.runtime.worker;

import io.ngrid.api.Printable;
import io.ngrid.runtime.worker.core.Effect;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The loop of each thread of a worker: executes the effects of the core, and reports their results. It decides nothing. */
record EffectLoop<E>(
        String queue,
        SharedCore core,
        Receiver<E> receiver,
        ListenerCalls<E> calls,
        Settler<E> settler,
        LeaseCalls leases) {
    private static final Logger LOG = LoggerFactory.getLogger(EffectLoop.class);
    private static final long FAILURE_PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(200);

    /** Executes a {@link Effect.Wait}. */
    @FunctionalInterface
    interface Waiter {
        /** Waits for at most the given time, or until the thread is unparked. Returns false to end the loop. */
        boolean await(long nanos) throws InterruptedException;
    }

    void run(ConsumerThread thread) {
        run(thread, EffectLoop::park);
    }

    /** Survives every error, because the leases and the collected acknowledgements depend on it. */
    void run(ConsumerThread thread, Waiter waiter) {
        Throwable failure = null;
        while (true) {
            try {
                if (failure != null) { // not in the catch block, where running out of memory would end the thread
                    Throwable logged = failure;
                    failure = null;
                    TimeUnit.NANOSECONDS.sleep(FAILURE_PAUSE_NANOS);
                    LOG.error(
                            "queue={} thread={}: the worker has failed outside its listener, and continues",
                            queue,
                            thread.thread().getName(),
                            Printable.trace(logged));
                }
                Effect effect = core.next(thread, SharedCore.Event.NONE);
                while (effect != null) {
                    effect = step(thread, effect, waiter);
                }
                return;
            } catch (Throwable e) {
                failure = e;
                thread.exit();
                core.failed(thread);
            }
        }
    }

    /** A separate method, so that a result does not keep its elements on the heap during the next wait. Returns null if the loop must end. */
    private @Nullable Effect step(ConsumerThread thread, Effect effect, Waiter waiter) throws InterruptedException {
        SharedCore.Event result = execute(thread, effect, waiter);
        return result == null ? null : core.next(thread, result);
    }

    /** Returns the event that reports the result, or null if the loop must end. */
    private SharedCore.@Nullable Event execute(ConsumerThread thread, Effect effect, Waiter waiter)
            throws InterruptedException {
        return switch (effect) {
            case Effect.Check check -> calls.check(thread, check.elements());
            case Effect.Handle handle -> calls.handle(thread, handle.elements());
            case Effect.Wait wait -> waiter.await(wait.nanos()) ? SharedCore.Event.NONE : null;
            case Effect.Acknowledge ack -> settler.acknowledge(thread, ack);
            case Effect.AwaitAck ack -> settler.await(thread, ack);
            case Effect.Receive receive -> receiver.receive(thread, receive);
            case Effect.ReadOrder _ -> receiver.readOrder(thread);
            case Effect.ReadTraits read -> receiver.readTraits(thread, read.element());
            case Effect.Inspect inspect -> receiver.inspect(thread, inspect);
            case Effect.ConfirmRelease release -> receiver.confirmRelease(thread, release.element());
            case Effect.Return back -> settler.giveBack(thread, back);
            case Effect.GiveUp giveUp -> settler.giveUp(giveUp);
            case Effect.Release release -> leases.release(release);
            case Effect.Renew renewal -> leases.renew(renewal);
            case Effect.Stop _ -> null;
        };
    }

    static boolean park(long nanos) {
        if (nanos == Effect.Wait.FOREVER) {
            LockSupport.park();
        } else {
            LockSupport.parkNanos(nanos);
        }
        Thread.interrupted(); // a late interrupt by the application would prevent every further wait
        return true;
    }
}

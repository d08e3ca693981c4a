package io.ngrid.runtime.worker;

import io.ngrid.api.ConfigurationException;
import io.ngrid.api.ConsumerSettings;
import io.ngrid.api.Delivery;
import io.ngrid.api.DistributedQueue;
import io.ngrid.api.Names;
import io.ngrid.api.NotExecutedException;
import io.ngrid.api.OutcomeUnknownException;
import io.ngrid.api.Printable;
import io.ngrid.runtime.Growth;
import io.ngrid.runtime.LeaseTimer;
import io.ngrid.runtime.QueueTraits;
import io.ngrid.runtime.Standing;
import io.ngrid.runtime.WorkerDelivery;
import io.ngrid.runtime.worker.core.Effect;
import io.ngrid.runtime.worker.core.Element;
import io.ngrid.runtime.worker.core.Outcome;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Executes the effects that receive elements, or that read what the core needs to know before it receives. */
final class Receiver<E> {
    private static final Logger LOG = LoggerFactory.getLogger(Receiver.class);

    /**
     * Karaf starts a feature's bundles before it reads the feature's files, so a worker can start just before its queue is
     * declared. With the backoff, this many failures last about 6 s.
     */
    static final int QUIET_FAILURES_AT_START = 6;

    private final DistributedQueue<E> queue;
    private final String name;
    private final ConsumerSettings settings;
    private final BatchLimits batches;
    private final OutageLog outageLog;
    private final Runnable closeConsumer;

    /** Written only by the receiver thread. It is 0 after the first success. */
    private volatile int quietFailures = QUIET_FAILURES_AT_START;

    Receiver(DistributedQueue<E> queue, ConsumerSettings settings, BatchLimits batches, Runnable closeConsumer) {
        this.queue = queue;
        this.name = queue.name();
        this.settings = settings;
        this.batches = batches;
        this.outageLog = new OutageLog(name, "receive");
        this.closeConsumer = closeConsumer;
    }

    /** The thread must have {@linkplain ConsumerThread#enter entered} the effect. */
    SharedCore.Event receive(ConsumerThread thread, Effect.Receive receive) {
        long decodedBefore = thread.decodedBytes();
        // Before the call, so that a late response does not postpone the first renewal.
        long askedNanos = System.nanoTime();
        List<Delivery<E>> received;
        try {
            received = queue.receive(receive.max(), Duration.ofNanos(receive.waitNanos()), settings.lease());
        } catch (InterruptedException e) { // by a pause or close, or by a codec
            thread.exitReceive();
            if (thread.isInListener()) {
                Thread.currentThread().interrupt(); // it was meant for the listener
            }
            return (core, now) -> core.received(thread, List.of(), QueueTraits.UNKNOWN, true, now);
        } catch (RuntimeException | Error e) {
            thread.exitReceive();
            return failed(thread, e);
        }
        boolean isAborted = thread.exitReceive();
        List<Element> held = hold(received, thread.decodedBytes() - decodedBefore, askedNanos);
        QueueTraits traits = held.isEmpty()
                ? QueueTraits.UNKNOWN
                : HeldDelivery.of(held.getFirst()).port().traits();
        if (thread.isReceiver()) {
            quietFailures = 0;
            outageLog.recovered();
        }
        return (core, now) -> core.received(thread, held, traits, isAborted, now);
    }

    private List<Element> hold(List<Delivery<E>> received, long decodedBytes, long askedNanos) {
        if (received.isEmpty()) {
            return List.of();
        }
        long leaseNanos = settings.lease().toNanos();
        long sentNanos = sentAt(WorkerDelivery.of(received.getFirst()), leaseNanos, askedNanos);
        boolean needsSizes = settings.autoPrefetch() || batches.max() > 1;
        List<Element> held = new ArrayList<>(received.size());
        for (Delivery<E> delivery : received) {
            WorkerDelivery port = WorkerDelivery.of(delivery);
            if (port instanceof Delivery<?> own) { // only these learn of the call of the listener
                own.reportHolder("", false);
            }
            long bytes = needsSizes ? Math.ceilDiv(decodedBytes, received.size()) + metadataBytes(delivery) : 0;
            held.add(new HeldDelivery<>(delivery, port, bytes, new LeaseTimer(leaseNanos, sentNanos)));
        }
        return held;
    }

    /** The time for which a receive has waited for an element is not part of the lease, and must not cause a renewal. */
    private static long sentAt(WorkerDelivery first, long leaseNanos, long askedNanos) {
        long remaining = first.remainingLeaseNanos();
        long now = System.nanoTime();
        long age = new LeaseTimer(leaseNanos, 0).validUntil() - remaining;
        return remaining == 0 ? askedNanos : now - Math.min(age, now - askedNanos);
    }

    /** The approximate size of the attachment and headers, which the codec does not see. */
    private static long metadataBytes(Delivery<?> delivery) {
        long bytes = delivery.attachment().map(data -> data.length).orElse(0);
        for (Map.Entry<String, String> header : delivery.headers().entrySet()) {
            bytes += header.getKey().length() + header.getValue().length();
        }
        return bytes;
    }

    /** A handler turns to the buffer after a failure, so the receiver thread reports every lasting one. */
    private SharedCore.Event failed(ConsumerThread thread, Throwable e) {
        if (!thread.isReceiver()) {
            LOG.debug("queue={}: cannot receive further elements", name, Printable.trace(e));
        } else if (e instanceof ConfigurationException && Names.isTemporary(name)) {
            // Any other queue can be recreated or changed, so no other error is fatal.
            LOG.warn("queue={}: closing its consumer: {}", name, Printable.message(e.getMessage()));
            closeConsumer.run();
        } else {
            int quiet = quietFailures;
            quietFailures = Math.max(0, quiet - 1);
            if (quiet == 0 || !(e instanceof ConfigurationException)) {
                outageLog.failed("receive", e);
            }
        }
        return (core, now) -> core.receiveFailed(thread, now);
    }

    SharedCore.Event confirmRelease(ConsumerThread thread, Element element) {
        try {
            HeldDelivery.of(element).delivery().release(); // it has no effect if the earlier call had one
        } catch (NotExecutedException | OutcomeUnknownException e) {
            return failed(thread, e);
        } catch (RuntimeException e) {
            LOG.debug(
                    "queue={} {}: cannot release the element; its lease will expire",
                    name,
                    element,
                    Printable.trace(e));
        }
        return (core, _) -> core.released(element, Outcome.DONE);
    }

    SharedCore.Event readOrder(ConsumerThread thread) {
        try {
            boolean strict = queue.isStrictlyOrdered();
            return (core, now) -> core.orderRead(thread, strict, now);
        } catch (RuntimeException e) {
            LOG.debug("queue={}: cannot read its order", name, Printable.trace(e));
            return (core, now) -> core.orderRead(thread, null, now);
        }
    }

    SharedCore.Event readTraits(ConsumerThread thread, Element element) {
        QueueTraits traits = HeldDelivery.of(element).port().traits();
        return (core, _) -> core.traitsRead(thread, traits);
    }

    SharedCore.Event inspect(ConsumerThread thread, Effect.Inspect inspect) {
        List<Element> elements = inspect.elements();
        Standing first = HeldDelivery.of(elements.getFirst()).port().standing();
        Growth growth = HeldDelivery.of(elements.getLast())
                .port()
                .growth(elements.stream().map(Element::id).toList(), inspect.keyBacklog(), batches.waitNanos());
        return (core, now) -> core.inspected(thread, first, growth, now);
    }
}

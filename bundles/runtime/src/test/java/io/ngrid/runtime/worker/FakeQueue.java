package io.ngrid.runtime.worker;

import io.ngrid.api.AtomicPart;
import io.ngrid.api.AtomicResult;
import io.ngrid.api.Delivery;
import io.ngrid.api.DeliveryId;
import io.ngrid.api.DistributedQueue;
import io.ngrid.api.StaleDeliveryException;
import io.ngrid.runtime.Growth;
import io.ngrid.runtime.LimitedPrefetch;
import io.ngrid.runtime.QueueTraits;
import io.ngrid.runtime.StackTraceText;
import io.ngrid.runtime.Standing;
import io.ngrid.runtime.WorkerDelivery;
import io.ngrid.runtime.WorkerDelivery.PendingAck;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

/**
 * An in-memory queue that supports deliveries. It has no clock: leases and delays expire only when a test expires them.
 */
public final class FakeQueue {
    private final TreeMap<Long, String> ready = new TreeMap<>();
    private final TreeMap<Long, String> delayed = new TreeMap<>();
    private final TreeMap<Long, FakeDelivery> leased = new TreeMap<>();
    private final TreeMap<Long, Integer> attempts = new TreeMap<>();
    private final List<Duration> receiveWaits = new ArrayList<>();
    private final List<String> log = new ArrayList<>();
    private final List<RuntimeException> injectedFailures = new ArrayList<>();
    private final List<RuntimeException> releaseFailures = new ArrayList<>();
    private final List<Runnable> acksInFlight = new ArrayList<>();
    private Standing standing = Standing.HELD;
    private boolean delayingAcks;
    private boolean conflicting;
    private boolean startedStepsConflict;
    private boolean losingAsyncReleases;
    private Map<String, String> headers = Map.of();
    private Optional<byte[]> attachment = Optional.empty();
    private long lastSequence;
    private long receipts;

    /** Returns the queue as a consumer sees it. */
    @SuppressWarnings("unchecked")
    public DistributedQueue<String> queue() {
        return (DistributedQueue<String>) Proxy.newProxyInstance(
                FakeQueue.class.getClassLoader(), new Class<?>[] {DistributedQueue.class}, (proxy, method, args) -> {
                    switch (method.getName()) {
                        case "name":
                            return "orders";
                        case "receive":
                            return receive((int) args[0], (Duration) args[1]);
                        case "isStrictlyOrdered":
                            return false;
                        case "closeOnBundleStop":
                            return null;
                        default:
                            throw new UnsupportedOperationException(method.toString());
                    }
                });
    }

    public synchronized void offer(String... elements) {
        for (String element : elements) {
            ready.put(++lastSequence, element);
        }
        notifyAll();
    }

    /** Makes the consumer's next call throw the given exception. */
    public synchronized void failNext(RuntimeException error) {
        injectedFailures.add(error);
    }

    /** Keeps pipelined acknowledgements in flight until {@link #completeAcks}. */
    public synchronized void delayAcks() {
        delayingAcks = true;
    }

    /** Returns how long each receive that did not fail was prepared to wait. */
    public synchronized List<Duration> receiveWaits() {
        return List.copyOf(receiveWaits);
    }

    public synchronized int acksInFlight() {
        return acksInFlight.size();
    }

    /** Executes the acknowledgements in flight, and later ones at once. */
    public synchronized void completeAcks() {
        delayingAcks = false;
        acksInFlight.forEach(Runnable::run);
        acksInFlight.clear();
    }

    /** Makes asynchronous releases neither take effect nor complete. */
    public synchronized void loseAsyncReleases() {
        losingAsyncReleases = true;
    }

    /** Sets the metadata of all deliveries. To be called before the first receive. */
    public void setMetadata(Map<String, String> headers, byte[] attachment) {
        this.headers = headers;
        this.attachment = Optional.of(attachment);
    }

    /** Makes the next releases fail, whether they are asynchronous or not. */
    public synchronized void failReleases(RuntimeException... errors) {
        releaseFailures.addAll(List.of(errors));
    }

    /** Sets what every delivery reports to its worker. */
    public synchronized void setStanding(Standing value) {
        standing = value;
    }

    public synchronized void allowAtomicOperations(boolean allowed) {
        conflicting = !allowed;
    }

    /** Like {@link #allowAtomicOperations}, but only for steps that were started without waiting. */
    public synchronized void allowStartedSteps(boolean allowed) {
        startedStepsConflict = !allowed;
    }

    /** Returns the consumers' calls in order, such as {@code ack a} or {@code nack b reason}. */
    public synchronized List<String> log() {
        return List.copyOf(log);
    }

    public synchronized List<String> ready() {
        return List.copyOf(ready.values());
    }

    public synchronized List<String> leased() {
        return leased.values().stream().map(FakeDelivery::element).toList();
    }

    /** Makes all delayed elements available. */
    public synchronized void expireDelays() {
        ready.putAll(delayed);
        delayed.clear();
        notifyAll();
    }

    /** Expires all leases. */
    public synchronized void expireLeases() {
        leased.forEach((sequence, delivery) -> ready.put(sequence, delivery.element()));
        leased.clear();
        notifyAll();
    }

    private synchronized List<Delivery<String>> receive(int max, Duration wait) throws InterruptedException {
        throwInjectedFailure();
        receiveWaits.add(wait);
        long end = System.nanoTime() + wait.toNanos();
        while (ready.isEmpty()) {
            long remainingMillis = (end - System.nanoTime()) / 1_000_000;
            if (remainingMillis <= 0) {
                return List.of();
            }
            wait(remainingMillis);
        }
        List<Delivery<String>> received = new ArrayList<>();
        while (received.size() < max && !ready.isEmpty()) {
            var first = ready.pollFirstEntry();
            int attempt = attempts.merge(first.getKey(), 1, Integer::sum);
            FakeDelivery delivery = new FakeDelivery(first.getKey(), ++receipts, attempt, first.getValue());
            leased.put(first.getKey(), delivery);
            received.add(delivery);
        }
        return received;
    }

    private void throwInjectedFailure() {
        if (!injectedFailures.isEmpty()) {
            throw injectedFailures.remove(0);
        }
    }

    private final class FakeDelivery implements Delivery<String>, WorkerDelivery {
        private final long sequence;
        private final long receipt;
        private final int attempt;
        private final String element;

        FakeDelivery(long sequence, long receipt, int attempt, String element) {
            this.sequence = sequence;
            this.receipt = receipt;
            this.attempt = attempt;
            this.element = element;
        }

        @Override
        public String element() {
            return element;
        }

        @Override
        public Map<String, String> headers() {
            return headers;
        }

        @Override
        public Optional<byte[]> attachment() {
            return attachment;
        }

        @Override
        public long sequence() {
            return sequence;
        }

        @Override
        public int attempt() {
            return attempt;
        }

        @Override
        public DeliveryId id() {
            return new DeliveryId(1, sequence, receipt);
        }

        @Override
        public void ack() {
            synchronized (FakeQueue.this) {
                throwInjectedFailure();
                requireValid();
                leased.remove(sequence);
                log.add("ack " + element);
                FakeQueue.this.notifyAll();
            }
        }

        @Override
        public Standing standing() {
            synchronized (FakeQueue.this) {
                return standing;
            }
        }

        @Override
        public long remainingLeaseNanos() {
            return 0; // this queue has no clock, so workers time the lease from their call
        }

        @Override
        public void handlingStarted(long nowNanos) {}

        @Override
        public void handlingEnded(long nowNanos) {}

        @Override
        public String node() {
            return "";
        }

        @Override
        public QueueTraits traits() {
            return new QueueTraits(LimitedPrefetch.Limit.NONE, false, false, false, !ready().isEmpty(), true, false);
        }

        @Override
        public Growth growth(List<DeliveryId> batch, int keyBacklog, long waitNanos) {
            return Growth.POSSIBLE;
        }

        @Override
        public void fail(Duration delay, String reason, StackTraceText trace) {
            nack(delay, reason);
        }

        @Override
        public void backOff(Duration delay) {
            release(delay);
        }

        @Override
        public CompletableFuture<Boolean> startRenewal(Duration lease, Duration timeout) {
            return extendAsync(lease).thenApply(_ -> true);
        }

        @Override
        public CompletableFuture<?> startRelease() {
            return releaseAsync();
        }

        @Override
        public PendingAck startAck(List<AtomicPart> parts, boolean withNext) {
            CompletableFuture<AtomicResult> outcome = new CompletableFuture<>();
            synchronized (FakeQueue.this) {
                acksInFlight.add(() -> {
                    try {
                        outcome.complete(apply(parts));
                    } catch (RuntimeException e) {
                        outcome.completeExceptionally(e);
                    }
                });
                if (!delayingAcks) {
                    completeAcks();
                }
            }
            return () -> {
                try {
                    return outcome.join();
                } catch (CompletionException e) {
                    throw (RuntimeException) Objects.requireNonNull(e.getCause());
                }
            };
        }

        private AtomicResult apply(List<AtomicPart> parts) {
            if (parts.isEmpty()) {
                ack();
                return AtomicResult.DONE;
            }
            return startedStepsConflict
                    ? new AtomicResult(AtomicResult.Status.CHANGED, 0)
                    : ackWith(parts.toArray(AtomicPart[]::new));
        }

        @Override
        public void nack(Duration delay, String reason) {
            synchronized (FakeQueue.this) {
                throwInjectedFailure();
                if (leased.get(sequence) == this) {
                    leased.remove(sequence);
                    log.add("nack " + element + " " + reason);
                    (delay.isZero() ? ready : delayed).put(sequence, element);
                    FakeQueue.this.notifyAll();
                }
            }
        }

        @Override
        public void release(Duration delay) {
            synchronized (FakeQueue.this) {
                if (!releaseFailures.isEmpty()) {
                    throw releaseFailures.removeFirst();
                }
                throwInjectedFailure();
                if (leased.get(sequence) == this) {
                    leased.remove(sequence);
                    attempts.merge(sequence, -1, Integer::sum);
                    log.add("release " + element);
                    (delay.isZero() ? ready : delayed).put(sequence, element);
                    FakeQueue.this.notifyAll();
                }
            }
        }

        @Override
        public void extend(Duration lease) {
            synchronized (FakeQueue.this) {
                throwInjectedFailure();
                requireValid();
                log.add("extend " + element);
            }
        }

        @Override
        public void reject(String reason) {
            synchronized (FakeQueue.this) {
                throwInjectedFailure();
                requireValid();
                leased.remove(sequence);
                log.add("reject " + element + " " + reason);
            }
        }

        private void requireValid() {
            if (leased.get(sequence) != this) {
                throw new StaleDeliveryException("delivery of " + element + " is not valid any more");
            }
        }

        @Override
        public CompletableFuture<Void> ackAsync() {
            return async(this::ack);
        }

        @Override
        public CompletableFuture<Void> extendAsync(Duration lease) {
            return async(() -> extend(lease));
        }

        @Override
        public CompletableFuture<Void> releaseAsync() {
            synchronized (FakeQueue.this) {
                return losingAsyncReleases ? new CompletableFuture<>() : async(this::release);
            }
        }

        private CompletableFuture<Void> async(Runnable call) {
            try {
                call.run();
                return CompletableFuture.completedFuture(null);
            } catch (RuntimeException e) {
                return CompletableFuture.failedFuture(e);
            }
        }

        /** Acknowledges unless the test has enabled conflicts. */
        @Override
        public AtomicResult ackWith(AtomicPart... others) {
            synchronized (FakeQueue.this) {
                if (conflicting) {
                    return new AtomicResult(AtomicResult.Status.CHANGED, 0);
                }
                List<FakeDelivery> acked = new ArrayList<>(List.of(this));
                for (AtomicPart part : others) {
                    if (part instanceof AtomicPart.Ack other) {
                        FakeDelivery delivery = leased.get(other.delivery().sequence());
                        if (delivery == null || !delivery.id().equals(other.delivery())) {
                            throw new StaleDeliveryException("another delivery is not valid any more");
                        }
                        acked.add(delivery);
                    }
                }
                acked.forEach(FakeDelivery::ack);
                return AtomicResult.DONE;
            }
        }

        @Override
        public AtomicPart acking() {
            return new AtomicPart.Ack("orders", id());
        }
    }
}

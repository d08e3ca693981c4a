package io.ngrid.api.consumer;

import io.ngrid.api.AtomicPart;
import io.ngrid.api.AtomicResult;
import io.ngrid.api.Delivery;
import io.ngrid.api.DeliveryId;
import io.ngrid.api.DistributedQueue;
import io.ngrid.api.StaleDeliveryException;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;

/** A queue in memory with deliveries. Time does not pass here: leases and pauses end when a test says so. */
public final class FakeQueue {
    private final TreeMap<Long, String> ready = new TreeMap<>();
    private final TreeMap<Long, String> paused = new TreeMap<>();
    private final TreeMap<Long, Lent> lent = new TreeMap<>();
    private final TreeMap<Long, Integer> attempts = new TreeMap<>();
    private final List<String> log = new ArrayList<>();
    private final List<RuntimeException> troubles = new ArrayList<>();
    private boolean stepsAreInTheWay;
    private long last;
    private long receipts;

    /** What a consumer sees. */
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
            ready.put(++last, element);
        }
        notifyAll();
    }

    /** The next call of a consumer ends with this. */
    public synchronized void failNext(RuntimeException trouble) {
        troubles.add(trouble);
    }

    public synchronized void letSteps(boolean happen) {
        stepsAreInTheWay = !happen;
    }

    /** What consumers did, in order: {@code ack a}, {@code nack b PT1S reason}, ... */
    public synchronized List<String> log() {
        return List.copyOf(log);
    }

    public synchronized List<String> ready() {
        return List.copyOf(ready.values());
    }

    public synchronized List<String> lent() {
        return lent.values().stream().map(Lent::element).toList();
    }

    /** The pauses of elements that were given back for later are over. */
    public synchronized void endPauses() {
        ready.putAll(paused);
        paused.clear();
        notifyAll();
    }

    /** All leases are over. */
    public synchronized void endLeases() {
        lent.forEach((sequence, delivery) -> ready.put(sequence, delivery.element()));
        lent.clear();
        notifyAll();
    }

    private synchronized List<Delivery<String>> receive(int max, Duration wait) throws InterruptedException {
        trouble();
        long end = System.nanoTime() + wait.toNanos();
        while (ready.isEmpty()) {
            long left = (end - System.nanoTime()) / 1_000_000;
            if (left <= 0) {
                return List.of();
            }
            wait(left);
        }
        List<Delivery<String>> received = new ArrayList<>();
        while (received.size() < max && !ready.isEmpty()) {
            var first = ready.pollFirstEntry();
            int attempt = attempts.merge(first.getKey(), 1, Integer::sum);
            Lent delivery = new Lent(first.getKey(), ++receipts, attempt, first.getValue());
            lent.put(first.getKey(), delivery);
            received.add(delivery);
        }
        return received;
    }

    private void trouble() {
        if (!troubles.isEmpty()) {
            throw troubles.remove(0);
        }
    }

    private final class Lent implements Delivery<String> {
        private final long sequence;
        private final long receipt;
        private final int attempt;
        private final String element;

        Lent(long sequence, long receipt, int attempt, String element) {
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
                trouble();
                requireValid();
                lent.remove(sequence);
                log.add("ack " + element);
                FakeQueue.this.notifyAll();
            }
        }

        @Override
        public void nack(Duration delay, String reason) {
            synchronized (FakeQueue.this) {
                trouble();
                if (lent.get(sequence) == this) {
                    lent.remove(sequence);
                    log.add("nack " + element + " " + reason);
                    (delay.isZero() ? ready : paused).put(sequence, element);
                    FakeQueue.this.notifyAll();
                }
            }
        }

        @Override
        public void release(Duration delay) {
            synchronized (FakeQueue.this) {
                trouble();
                if (lent.get(sequence) == this) {
                    lent.remove(sequence);
                    attempts.merge(sequence, -1, Integer::sum);
                    log.add("release " + element);
                    (delay.isZero() ? ready : paused).put(sequence, element);
                    FakeQueue.this.notifyAll();
                }
            }
        }

        @Override
        public void extend(Duration lease) {
            synchronized (FakeQueue.this) {
                trouble();
                requireValid();
                log.add("extend " + element);
            }
        }

        @Override
        public void reject(String reason) {
            synchronized (FakeQueue.this) {
                trouble();
                requireValid();
                lent.remove(sequence);
                log.add("reject " + element + " " + reason);
            }
        }

        private void requireValid() {
            if (lent.get(sequence) != this) {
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
            return async(this::release);
        }

        private CompletableFuture<Void> async(Runnable call) {
            try {
                call.run();
                return CompletableFuture.completedFuture(null);
            } catch (RuntimeException e) {
                return CompletableFuture.failedFuture(e);
            }
        }

        /** The step happens if the element may leave. */
        @Override
        public AtomicResult ackWith(AtomicPart... others) {
            synchronized (FakeQueue.this) {
                if (stepsAreInTheWay) {
                    return new AtomicResult(AtomicResult.Status.CHANGED, 0);
                }
                ack();
                return AtomicResult.DONE;
            }
        }

        @Override
        public AtomicPart acking() {
            return new AtomicPart.Ack("orders", id());
        }
    }
}

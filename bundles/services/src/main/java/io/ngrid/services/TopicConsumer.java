package io.ngrid.services;

import io.ngrid.api.ConfigurationException;
import io.ngrid.api.ConsumerSettings;
import io.ngrid.api.DistributedQueue;
import io.ngrid.api.NGridNode;
import io.ngrid.api.Printable;
import io.ngrid.api.QueueConsumer;
import io.ngrid.api.QueueListener;
import io.ngrid.api.StorageFullException;
import io.ngrid.spi.callback.OutOfMemory;
import io.ngrid.spi.callback.Threads;
import io.ngrid.spi.settings.ListenerSettings;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs a listener service that names a topic. A dedicated thread subscribes as soon as the cluster can serve and the topic is
 * known, keeps a consumer on the current subscription, and calls {@link QueueListener#onMissed}.
 *
 * <p>No lock is held while a consumer closes or the listener runs, because it may modify or unregister its own service.
 */
final class TopicConsumer implements QueueConsumer {
    private static final Logger LOG = LoggerFactory.getLogger(TopicConsumer.class);
    private static final long MAX_RETRY_SECONDS = 30;
    private static final long INTERRUPTED_SECONDS = 2;

    private final GridServices grid;
    private final ListenerSubscription subscription;
    private final QueueListener<Object> listener;
    private final String source;
    private final ListenerReport report;
    private final Thread thread;
    private final Semaphore wakeUps = new Semaphore(0);
    private final CountDownLatch firstAttempt = new CountDownLatch(1);
    private volatile ConsumerSettings settings;
    private volatile boolean attempted;
    private volatile @Nullable DistributedQueue<Object> consumed;

    /** The name of its queue; null during an attempt to subscribe, and after a failed one. */
    private volatile @Nullable String subscribedQueue;

    /** Held while a consumer starts, which can wait for a node, so that a close does not miss it. */
    private final Object starting = new Object();

    private @Nullable QueueConsumer consumer; // guarded by starting

    // Guarded by this.
    private boolean late;
    private boolean notifying;
    private boolean closed;

    // Only on the thread.
    private @Nullable ConsumerSettings startedWith;
    private @Nullable String loggedProblem;
    private long retrySeconds;

    /**
     * Creates a consumer that has not started.
     *
     * @param source identifies the listener in messages
     * @param declarer identifies it across restarts
     * @param late whether the listener was registered earlier, and has not been subscribed all the time
     */
    TopicConsumer(
            GridServices grid,
            ClientBundle client,
            ListenerSettings.Topic topic,
            ConsumerSettings settings,
            QueueListener<Object> listener,
            String source,
            String declarer,
            boolean late) {
        this.grid = grid;
        this.subscription = new ListenerSubscription(grid, client, topic, source, declarer, this::wakeUp);
        this.settings = settings;
        this.listener = listener;
        this.source = source;
        this.report = grid.newReport();
        this.late = late;
        this.thread = Threads.daemon("ngrid-services-subscription-" + topic.name(), this::run);
        thread.setContextClassLoader(listener.getClass().getClassLoader());
    }

    TopicConsumer start() {
        grid.subscribers().add(this);
        thread.start();
        return this;
    }

    /**
     * Lets the registration of the listener wait for its subscription, so that it gets what is published afterwards. Does not
     * wait if the cluster is unavailable. A listener that is not subscribed on return is notified when it is.
     */
    void awaitSubscription() {
        NGridNode node = grid.nodes().get();
        try {
            if (node != null && node.canServe()) {
                var _ = firstAttempt.await(grid.nodes().operationTimeoutNanos(), TimeUnit.NANOSECONDS);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        synchronized (starting) { // a consumer that is starting has its subscription already
            synchronized (this) {
                late |= consumed == null;
            }
        }
    }

    /** Replaces the consumer in the background, and keeps the subscription. */
    void change(ConsumerSettings changed) {
        settings = changed;
        wakeUp();
    }

    /** Whether publications would not reach the listener yet, unless its topic has turned out to be unknown. */
    boolean isPending() {
        return consumed == null && (!attempted || subscription.isTopicKnown());
    }

    void wakeUp() {
        wakeUps.release();
    }

    /** Whether a change of these objects may concern it. While it has no subscription, any change may remove the obstacle. */
    boolean dependsOn(Set<String> topics, Set<String> queues) {
        String queue = subscribedQueue;
        return queue == null || queues.contains(queue) || topics.contains(subscription.topic());
    }

    private void run() {
        while (!isClosed()) {
            try {
                wakeUps.drainPermits();
                boolean subscribed = reconcile();
                firstAttempt.countDown();
                if (subscribed) {
                    notifyIfMissed();
                }
                if (isClosed()) {
                    break; // its wake-up may have been drained
                } else if (subscribed) {
                    wakeUps.acquire();
                } else {
                    var _ = wakeUps.tryAcquire(retrySeconds, TimeUnit.SECONDS);
                }
            } catch (InterruptedException e) {
                // the listener may have set the flag, so only closing ends the thread
            } catch (Error e) {
                OutOfMemory.backOff(e);
            }
        }
    }

    /** Returns false if it must be repeated. */
    private boolean reconcile() {
        subscribedQueue = null;
        NGridNode node = grid.nodes().get();
        if (node == null || !node.canServe()) {
            retrySeconds = 1; // a node does not notify its listeners when the leader begins to accept writes
            return false;
        }
        try {
            if (consumed == null) {
                CurrentNode.awaitCatalog(node);
            }
            DistributedQueue<Object> queue = subscription.ensure(node);
            String name = queue.name();
            report.set(null);
            ConsumerSettings wanted = settings;
            if (queue != consumed || !wanted.equals(startedWith)) {
                restart(queue, wanted);
            }
            loggedProblem = null;
            retrySeconds = 0;
            subscribedQueue = name;
            return true;
        } catch (RuntimeException | LinkageError e) {
            // Compares without numbers, because a message may contain the time that a call has waited.
            String problem = Objects.toString(e.getMessage()).replaceAll("\\d+", "");
            if (!problem.equals(loggedProblem) && !isClosed()) {
                LOG.warn(
                        "{}: cannot subscribe to topic {}, retrying: {}",
                        source,
                        subscription.topic(),
                        Printable.message(e.getMessage()));
            }
            loggedProblem = problem;
            // These usually last until a topic, queue or file changes, which ends the wait.
            boolean lasting = e instanceof ConfigurationException || e instanceof StorageFullException;
            retrySeconds = lasting ? Math.min(2 * retrySeconds + 1, MAX_RETRY_SECONDS) : 1;
            report.set(
                    lasting
                            ? source + ": cannot subscribe to topic " + subscription.topic() + ": " + e.getMessage()
                            : null);
            if (e instanceof ConfigurationException) { // the queue is gone, or its elements are not publications
                consumed = null;
                closeConsumer();
            }
            if (!attempted) {
                attempted = true;
                grid.refresh(); // ClusterReady may be waiting
            }
            return false;
        }
    }

    private void restart(DistributedQueue<Object> queue, ConsumerSettings wanted) {
        closeConsumer();
        synchronized (starting) {
            if (isClosed()) {
                return;
            }
            consumer = QueueConsumer.start(queue, wanted, listener);
            consumed = queue;
        }
        startedWith = wanted;
        LOG.info(
                "topic={} queue={} listener=\"{}\" concurrency={}",
                subscription.topic(),
                queue.name(),
                source,
                wanted.concurrency());
        grid.refresh(); // ClusterReady may be waiting
    }

    private void notifyIfMissed() {
        synchronized (this) {
            notifying = !closed && (subscription.takeMissed() || (late && subscription.isTemporary()));
            late = false;
            if (!notifying) {
                return;
            }
        }
        try {
            listener.onMissed();
        } catch (Throwable e) {
            LOG.warn("{}: onMissed failed; the notification is not repeated", source, Printable.trace(e));
        } finally {
            synchronized (this) {
                notifying = false;
            }
        }
    }

    private synchronized boolean isClosed() {
        return closed;
    }

    private void closeConsumer() {
        QueueConsumer current;
        synchronized (starting) {
            current = consumer;
        }
        if (current != null) {
            current.close();
        }
    }

    /** Deletes a temporary subscription, and does not create another. The consumer must have been closed. */
    void unsubscribe() {
        synchronized (this) {
            closed = true;
        }
        wakeUp();
        subscription.close();
    }

    @Override
    public void close() {
        long graceEnd = System.nanoTime() + settings.shutdownGrace().toNanos();
        boolean waits;
        synchronized (this) {
            closed = true;
            waits = notifying && Thread.currentThread() != thread;
        }
        grid.subscribers().remove(this);
        report.close();
        wakeUp();
        closeConsumer();
        subscription.close();
        if (waits) {
            awaitNotification(graceEnd);
        }
    }

    private void awaitNotification(long graceEnd) {
        try {
            TimeUnit.NANOSECONDS.timedJoin(thread, graceEnd - System.nanoTime());
            thread.interrupt();
            TimeUnit.SECONDS.timedJoin(thread, INTERRUPTED_SECONDS);
        } catch (InterruptedException e) {
            thread.interrupt();
            Thread.currentThread().interrupt();
        }
    }
}

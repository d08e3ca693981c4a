package io.ngrid.management.jmx;

import io.ngrid.spi.callback.ListenerThread;
import io.ngrid.spi.callback.ListenerThreads;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;
import javax.management.ListenerNotFoundException;
import javax.management.Notification;
import javax.management.NotificationFilter;
import javax.management.NotificationListener;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Delivers notifications on one thread per listener, so that a listener cannot delay the MBeans or other listeners. */
final class NotificationListeners implements AutoCloseable {
    /** Maximum number of pending notifications per listener. Beyond it the oldest are dropped. */
    static final int MAX_PENDING = 10_000;

    private static final Logger LOG = LoggerFactory.getLogger(NotificationListeners.class);

    private final ListenerThreads threads;
    private final List<Registration> registrations = new CopyOnWriteArrayList<>();

    NotificationListeners(String threadName) {
        this.threads = new ListenerThreads(threadName);
    }

    void add(NotificationListener listener, @Nullable NotificationFilter filter, @Nullable Object handback) {
        Registration added = new Registration(listener, filter, handback);
        registrations.add(added);
        added.thread.start();
    }

    /** Removes all registrations of a listener. */
    void remove(NotificationListener listener) throws ListenerNotFoundException {
        remove(registrations.stream().filter(each -> each.listener == listener).toList());
    }

    /** Removes one registration. */
    void remove(NotificationListener listener, @Nullable NotificationFilter filter, @Nullable Object handback)
            throws ListenerNotFoundException {
        remove(registrations.stream()
                .filter(each -> each.listener == listener && each.filter == filter && each.handback == handback)
                .limit(1)
                .toList());
    }

    private static void remove(List<Registration> found) throws ListenerNotFoundException {
        if (found.isEmpty()) {
            throw new ListenerNotFoundException("the listener is not registered with this MBean");
        }
        found.forEach(registration -> registration.thread.close());
    }

    /** Must not be called concurrently. */
    void send(Notification notification) {
        registrations.forEach(registration -> registration.enqueue(notification));
    }

    @Override
    public void close() {
        threads.close();
    }

    private final class Registration {
        final NotificationListener listener;
        final @Nullable NotificationFilter filter;
        final @Nullable Object handback;
        final ListenerThread thread;
        private final Queue<Notification> pending = new LinkedBlockingQueue<>(MAX_PENDING);
        private boolean lagLogged;

        Registration(NotificationListener listener, @Nullable NotificationFilter filter, @Nullable Object handback) {
            this.listener = listener;
            this.filter = filter;
            this.handback = handback;
            this.thread =
                    new ListenerThread(threads, "listener", listener, this::deliver, () -> registrations.remove(this));
        }

        void enqueue(Notification notification) {
            while (!pending.offer(notification)) {
                pending.poll();
                if (!lagLogged) {
                    lagLogged = true;
                    LOG.warn(
                            "event=listener_lags listener={}: more than {} JMX notifications are pending; the oldest are dropped",
                            listener.getClass().getName(),
                            MAX_PENDING);
                }
            }
            thread.signal();
        }

        private void deliver() {
            for (Notification next = pending.poll(); next != null; next = pending.poll()) {
                Notification notification = next;
                thread.call(() -> handle(notification), () -> "it misses a notification " + notification.getType());
            }
        }

        private void handle(Notification notification) {
            if (filter == null || filter.isNotificationEnabled(notification)) {
                listener.handleNotification(notification, handback);
            }
        }
    }
}

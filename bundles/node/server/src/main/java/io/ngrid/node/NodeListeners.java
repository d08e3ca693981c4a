package io.ngrid.node;

import io.ngrid.api.NGridListener;
import io.ngrid.api.NGridNode;
import io.ngrid.node.loop.status.CatalogChanges;
import io.ngrid.spi.callback.ListenerThread;
import io.ngrid.spi.callback.ListenerThreads;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;

/**
 * The {@link NGridListener}s of a node. Notifications are coalesced while a listener is busy, so they never queue up.
 * Thread-safe.
 */
final class NodeListeners {
    private final ListenerThreads threads;
    private final List<Registration> registrations = new CopyOnWriteArrayList<>();

    NodeListeners(ListenerThreads threads) {
        this.threads = threads;
    }

    void add(NGridNode node, NGridListener listener) {
        Registration added = new Registration(node, listener);
        added.pending.add(null);
        registrations.add(added);
        added.thread.signal();
        added.thread.start();
    }

    void remove(NGridListener listener) {
        registrations.stream()
                .filter(registration -> registration.listener.equals(listener))
                .findFirst()
                .ifPresent(registration -> registration.thread.close());
    }

    /** @param names those of the changed queues, topics and maps, or null if anything may have changed */
    void changed(@Nullable Set<String> names) {
        registrations.forEach(registration -> registration.signal(names));
    }

    private final class Registration {
        final NGridListener listener;
        final ListenerThread thread;
        final CatalogChanges pending = new CatalogChanges();

        Registration(NGridNode node, NGridListener listener) {
            this.listener = listener;
            this.thread = new ListenerThread(
                    threads, "node", listener, () -> deliver(node), () -> registrations.remove(this));
        }

        void signal(@Nullable Set<String> names) {
            pending.add(names);
            thread.signal();
        }

        private void deliver(NGridNode node) {
            Set<String> names = pending.take();
            if (names == null || !names.isEmpty()) {
                thread.call(() -> call(node, names), () -> "it is called again at the next change");
            }
        }

        private void call(NGridNode node, @Nullable Set<String> names) {
            try {
                if (names == null) {
                    listener.changed(node);
                } else {
                    listener.catalogChanged(node, names);
                }
            } catch (RuntimeException | Error e) {
                pending.add(null); // the next call must cover the changes that this one has not handled
                throw e;
            }
        }
    }
}

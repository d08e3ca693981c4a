package io.ngrid.node;

import io.ngrid.node.client.AtomicSteps;
import io.ngrid.node.client.GridClient;
import io.ngrid.node.client.session.EventLoopClient;
import io.ngrid.runtime.BundleWrites;
import io.ngrid.spi.callback.CallbackExecutor;
import io.ngrid.spi.held.EntryOwner;
import io.ngrid.spi.held.HeldEntries;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Gives each bundle, and the gateways, dedicated callback threads, so that one's blocked callbacks delay no other. */
final class BundleClients {
    /** The owner for all gateways. The name of a bundle always ends with its ID. */
    static final String GATEWAYS = "gateways";

    record Client(GridClient calls, AtomicSteps steps, CallbackExecutor callbacks, EntryOwner entries) {}

    private final Map<String, Client> clients = new ConcurrentHashMap<>();
    private final EventLoopClient shared;
    private final CallbackExecutor callbacks;
    private final HeldEntries held;
    private final long timeoutNanos;

    BundleClients(EventLoopClient shared, CallbackExecutor callbacks, HeldEntries held, long timeoutNanos) {
        this.held = held;
        this.shared = shared;
        this.callbacks = callbacks;
        this.timeoutNanos = timeoutNanos;
        clients.put("", client("", shared, callbacks));
    }

    /** @param bundle empty in plain Java */
    Client of(String bundle) {
        return clients.computeIfAbsent(bundle, name -> {
            CallbackExecutor own = callbacks.child(name);
            return client(
                    name, new EventLoopClient(shared, own, name.equals(GATEWAYS) ? null : BundleWrites.of(name)), own);
        });
    }

    private Client client(String bundle, GridClient calls, CallbackExecutor executor) {
        return new Client(calls, new AtomicSteps(calls, timeoutNanos), executor, new EntryOwner(held, bundle));
    }

    /** Removes the held entries of a bundle, and ends its threads once its pending callbacks have returned. */
    void bundleStopped(String bundle) {
        Client stopped = bundle.isEmpty() ? null : clients.remove(bundle);
        if (stopped != null) {
            stopped.entries().release();
            stopped.callbacks().retire();
        }
    }
}

package io.ngrid.services;

import io.ngrid.api.NGridNode;
import io.ngrid.api.NotExecutedException;
import io.ngrid.api.consumer.BundleAware;
import io.ngrid.api.consumer.EntryLeases;
import io.ngrid.spi.callback.Uninterruptibly;
import io.ngrid.spi.held.HeldEntries;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Lets held entries use whichever node the container runs. */
record CurrentLeases(CurrentNode nodes) implements HeldEntries.Nodes {
    @Override
    public @Nullable EntryLeases current() {
        return leasesOf(nodes.get());
    }

    private static @Nullable EntryLeases leasesOf(@Nullable NGridNode node) {
        return node instanceof BundleAware aware ? aware.entryLeases() : null;
    }

    @Override
    public <T> T call(Function<EntryLeases, T> call) {
        long deadline = System.nanoTime() + nodes.operationTimeoutNanos();
        NGridNode node = null;
        while (true) {
            NGridNode failed = node;
            node = Uninterruptibly.until(deadline, nanos -> nodes.await(failed, deadline));
            EntryLeases leases = leasesOf(node);
            if (leases == null) {
                throw new NotExecutedException(
                        "not executed: held entries need the bundle io.ngrid.node in version 1.9 or later");
            }
            try {
                return call.apply(leases);
            } catch (NotExecutedException e) {
                if (!RetryingInvocationHandler.isNodeClosed(e)) {
                    throw e;
                }
            }
        }
    }
}

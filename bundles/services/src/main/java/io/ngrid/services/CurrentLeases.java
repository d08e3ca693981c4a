package io.ngrid.services;

import io.ngrid.api.NGridNode;
import io.ngrid.api.NotExecutedException;
import io.ngrid.runtime.BundleAware;
import io.ngrid.runtime.EntryLeases;
import io.ngrid.spi.callback.Uninterruptibly;
import io.ngrid.spi.held.HeldEntries;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Lets held entries use whichever node the container runs. */
record CurrentLeases(CurrentNode nodes) implements HeldEntries.Nodes {
    @Override
    public @Nullable EntryLeases current() {
        return nodes.get() instanceof BundleAware aware ? aware.entryLeases() : null;
    }

    @Override
    public <T> T call(Function<EntryLeases, T> call) {
        long deadline = System.nanoTime() + nodes.operationTimeoutNanos();
        NGridNode node = null;
        while (true) {
            NGridNode failed = node;
            node = Uninterruptibly.until(deadline, nanos -> nodes.await(failed, deadline));
            try {
                return call.apply(((BundleAware) node).entryLeases());
            } catch (NotExecutedException e) {
                if (!RetryingInvocationHandler.isNodeClosed(e)) {
                    throw e;
                }
            }
        }
    }
}

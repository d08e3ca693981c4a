package io.ngrid.services;

import io.ngrid.api.Codec;
import io.ngrid.api.ConfigurationException;
import io.ngrid.api.NGridNode;
import io.ngrid.runtime.BundleWrites;
import java.util.List;

/** The receiver of proxied calls, resolved per node. */
interface CallTarget {
    /** Returns the object on the given node, without blocking. */
    Object resolve(NGridNode node);

    /**
     * Waits for the codecs that are services, and returns them; see {@link ServiceCodec#await}.
     *
     * @throws io.ngrid.api.NotExecutedException if the deadline passes
     */
    default List<Codec<?>> awaitCodecs(NGridNode node, long deadlineNanos) throws InterruptedException {
        return List.of();
    }

    /** Returns the name of the queue, topic or map, which is available without a node. */
    String name();

    /** Returns the name of the calling bundle, for a target that can hold entries. */
    default String bundle() {
        return "";
    }

    /** Returns the record of the calling bundle's writes. */
    default BundleWrites writes() {
        return BundleWrites.UNATTRIBUTED;
    }

    /** Returns the exception for the caller, which may give better advice than the cluster can. */
    default ConfigurationException explain(ConfigurationException rejection) {
        return rejection;
    }

    /** Refreshes the settings from a node. Returns true if the object must be reopened. */
    boolean refreshFrom(NGridNode node);
}

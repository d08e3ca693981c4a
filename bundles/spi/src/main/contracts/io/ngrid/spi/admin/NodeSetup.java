package io.ngrid.spi.admin;

import io.ngrid.spi.view.Actor;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * Applies a {@linkplain io.ngrid.spi.tls.SetupFile setup file} to the container's node. Unlike {@link Management}, this OSGi service is also
 * available while no node runs.
 *
 * <p>Both methods block. They fail with an {@link IllegalStateException}, whose message tells the operator whether anything was changed.
 */
public interface NodeSetup {
    /** What to do with data that would keep the node from joining the others. It never applies to a node that already has peers. */
    enum ExistingData {
        /** Fail without a change. */
        REFUSE,
        /** Keep it, so that the other nodes copy it. */
        KEEP,
        /** Move it to a subdirectory of the data directory. */
        MOVE_ASIDE
    }

    /** Checks a file without applying it, and describes the data that requires a decision, if there is any. */
    Optional<String> conflictingData(Path file);

    /** Applies a file, restarts the node if its settings change, audits that, and returns lines that describe the result. */
    List<String> apply(Path file, ExistingData data, Actor actor);
}

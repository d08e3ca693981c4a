package io.ngrid.shell;

import io.ngrid.spi.settings.RefusedFiles;
import org.jspecify.annotations.Nullable;
import org.osgi.framework.Bundle;
import org.osgi.framework.BundleContext;

/** Explains why no node is running in this container. */
final class MissingNode {
    private static final String NODE = "io.ngrid.node";

    private MissingNode() {}

    /** Returns the reason, or null if the node is still starting. */
    static @Nullable String reason(BundleContext context) {
        for (Bundle bundle : context.getBundles()) {
            if (NODE.equals(bundle.getSymbolicName()) && bundle.getState() == Bundle.ACTIVE) {
                return RefusedFiles.reason(context, NODE);
            }
        }
        return "the bundle " + NODE + " is not started; see bundle:list";
    }
}

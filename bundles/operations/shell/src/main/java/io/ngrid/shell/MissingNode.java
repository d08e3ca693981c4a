package io.ngrid.shell;

import io.ngrid.spi.settings.RefusedFiles;
import io.ngrid.spi.view.NodeView;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.osgi.framework.Bundle;
import org.osgi.framework.BundleContext;
import org.osgi.framework.InvalidSyntaxException;

/** Explains why no node can be managed in this container. */
final class MissingNode {
    private static final String NODE = "io.ngrid.node";
    private static final String MANAGEMENT = "io.ngrid.management";

    private MissingNode() {}

    /** Whether a node of any release runs, although it may not be manageable. */
    static boolean runs(BundleContext context) {
        try {
            return context.getAllServiceReferences(NodeView.class.getName(), null) != null;
        } catch (InvalidSyntaxException e) {
            throw new AssertionError("there is no filter", e);
        }
    }

    /** Returns the reason, or null if the node is still starting. */
    static @Nullable String reason(BundleContext context) {
        for (String name : List.of(NODE, MANAGEMENT)) {
            if (Stream.of(context.getBundles())
                    .noneMatch(bundle -> name.equals(bundle.getSymbolicName()) && bundle.getState() == Bundle.ACTIVE)) {
                return "the bundle " + name + " is not started; see bundle:list";
            }
        }
        return RefusedFiles.reason(context, NODE);
    }
}

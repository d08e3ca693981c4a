package io.ngrid.itests.processes.shop;

import io.ngrid.api.NGridNode;
import java.nio.file.Files;
import java.nio.file.Path;
import org.osgi.framework.BundleContext;
import org.osgi.framework.FrameworkUtil;
import org.osgi.framework.ServiceReference;

/** Keeps handlers in flight while a file exists in the container's base directory. */
public final class Gate {
    public static final String FILE = "hold-handlers";

    private static final long POLL_MILLIS = 100;

    private Gate() {}

    /**
     * Returns when the file is gone, or as soon as the node begins to stop, which starts the grace time. The handler detects that
     * itself, because a slow test could miss the grace time.
     */
    static void pass(String queue) throws InterruptedException {
        Path file = Journal.base().resolve(FILE);
        if (!Files.exists(file)) {
            return;
        }
        BundleContext context = FrameworkUtil.getBundle(Gate.class).getBundleContext();
        Journal.HELD.add(queue);
        while (Files.exists(file)) {
            ServiceReference<NGridNode> node = context.getServiceReference(NGridNode.class);
            if (node == null || node.getProperty("ngrid.draining") != null) {
                Journal.DRAINED.add(queue);
                return;
            }
            Thread.sleep(POLL_MILLIS);
        }
    }
}

package io.ngrid.management.installer;

import java.io.IOException;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import org.osgi.framework.Bundle;
import org.osgi.framework.BundleActivator;
import org.osgi.framework.BundleContext;

/** Runs the saved {@link Plan} while the temporary bundle is active. After a restart of the container, the plan continues. */
public final class InstallerActivator implements BundleActivator {
    private static final long STOP_MILLIS = 5_000;

    private volatile @Nullable Thread thread;

    @Override
    public void start(BundleContext context) throws IOException {
        Path directory = Plan.directory(context);
        Thread started =
                new Thread(new Installation(context, Plan.read(directory), new Progress(directory)), "ngrid-installer");
        // Threads that Karaf starts for the installation inherit it, and outlive this bundle.
        started.setContextClassLoader(Bundle.class.getClassLoader());
        started.setDaemon(true);
        thread = started;
        new ProgressBean(new Progress(directory)).takeOver();
        started.start();
    }

    @Override
    public void stop(BundleContext context) throws InterruptedException {
        new ProgressBean(new Progress(Plan.directory(context))).unregister();
        Thread running = thread;
        if (running != null
                && running != Thread.currentThread()) { // the thread uninstalls the bundle when it has finished
            running.interrupt();
            running.join(STOP_MILLIS);
        }
    }
}

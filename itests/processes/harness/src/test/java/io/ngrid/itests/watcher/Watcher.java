package io.ngrid.itests.watcher;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.osgi.framework.BundleActivator;
import org.osgi.framework.BundleContext;
import org.osgi.framework.BundleEvent;
import org.osgi.framework.SynchronousBundleListener;

/** Appends the name of every bundle that is stopped, refreshed, updated or uninstalled to {@code disturbed.txt} in Karaf's directory. */
public final class Watcher implements BundleActivator, SynchronousBundleListener {
    public static final String FILE = "disturbed.txt";

    private static final int DISTURBANCES =
            BundleEvent.STOPPING | BundleEvent.UNRESOLVED | BundleEvent.UPDATED | BundleEvent.UNINSTALLED;

    @Override
    public void start(BundleContext context) {
        append("");
        context.addBundleListener(this);
    }

    @Override
    public void stop(BundleContext context) {
        context.removeBundleListener(this);
    }

    @Override
    public void bundleChanged(BundleEvent event) {
        if ((event.getType() & DISTURBANCES) != 0) {
            append(event.getBundle().getSymbolicName() + "\n");
        }
    }

    private static void append(String text) {
        try {
            Files.writeString(Path.of(FILE), text, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}

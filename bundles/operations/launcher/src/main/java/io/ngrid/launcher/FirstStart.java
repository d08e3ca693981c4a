package io.ngrid.launcher;

import java.io.IOException;
import java.nio.file.Path;
import org.osgi.framework.BundleActivator;
import org.osgi.framework.BundleContext;

/**
 * Generates the {@link AdminPassword}, whichever script or service has started the distribution. Karaf runs the {@code Karaf-Activator} of
 * each jar in {@code lib/boot} before it starts any bundle. If that fails, Karaf prints and logs the error, and continues.
 */
public final class FirstStart implements BundleActivator {
    /** Called by Karaf. */
    public FirstStart() {}

    @Override
    public void start(BundleContext context) throws IOException {
        AdminPassword.generate(Path.of(System.getProperty("karaf.etc"), "users.properties"));
    }

    @Override
    public void stop(BundleContext context) {}
}

package io.ngrid.itests.processes.payouts;

import io.ngrid.api.Names;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.osgi.framework.BundleActivator;
import org.osgi.framework.BundleContext;

/** Records each start of its bundle. It imports the API, so that a new API bundle refreshes it. */
public final class Payouts implements BundleActivator {
    @Override
    public void start(BundleContext context) throws IOException {
        Files.writeString(
                Path.of(context.getProperty("karaf.base"), "starts"),
                Names.check("bundle", context.getBundle().getSymbolicName()) + "\n",
                StandardOpenOption.CREATE,
                StandardOpenOption.APPEND);
    }

    @Override
    public void stop(BundleContext context) {}
}

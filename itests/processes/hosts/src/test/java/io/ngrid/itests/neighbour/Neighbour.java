package io.ngrid.itests.neighbour;

import io.netty.handler.ssl.SslHandler;
import io.netty.util.AttributeKey;
import io.vavr.collection.List;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.objenesis.strategy.StdInstantiatorStrategy;
import org.osgi.framework.BundleActivator;
import org.osgi.framework.BundleContext;
import org.osgi.framework.FrameworkUtil;

/** A bundle that uses the same libraries as NGrid. At each start it records which bundles provide them. */
public final class Neighbour implements BundleActivator {
    public static final String FILE = "libraries.txt";

    @Override
    public void start(BundleContext context) throws IOException {
        Files.write(
                Path.of(FILE),
                List.<Class<?>>of(AttributeKey.class, SslHandler.class, StdInstantiatorStrategy.class, List.class)
                        .map(FrameworkUtil::getBundle)
                        .map(bundle -> bundle.getSymbolicName() + " " + bundle.getVersion()));
    }

    @Override
    public void stop(BundleContext context) {}
}

package io.ngrid.node.osgi;

import io.ngrid.spi.settings.RefusedFiles;
import java.util.Objects;
import java.util.stream.Stream;
import org.osgi.framework.Bundle;
import org.osgi.framework.BundleContext;
import org.osgi.framework.BundleEvent;
import org.osgi.framework.BundleListener;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.ConfigurationPolicy;
import org.osgi.service.component.annotations.Deactivate;

/**
 * Reports that another release of the node is installed, which {@code feature:install -u} leaves behind if a feature requires it.
 * It uses {@link RefusedFiles}, because the other release may be the one that shows the findings.
 */
@Component(
        service = {},
        name = "io.ngrid.node.release",
        immediate = true,
        configurationPolicy = ConfigurationPolicy.IGNORE)
public final class OtherRelease implements BundleListener {
    private static final String ID = "io.ngrid.release";

    private final BundleContext context;
    private final Bundle own;
    private final RefusedFiles refused;
    private boolean stopped; // guarded by this

    @Activate
    public OtherRelease(BundleContext context) {
        this.context = context;
        own = context.getBundle();
        refused = new RefusedFiles(context);
    }

    @Activate
    void activate() {
        context.addBundleListener(this);
        check();
    }

    @Deactivate
    synchronized void deactivate() {
        stopped = true;
        context.removeBundleListener(this);
        refused.accept(ID);
    }

    @Override
    public void bundleChanged(BundleEvent event) {
        if (isOther(event.getBundle())) {
            check();
        }
    }

    private boolean isOther(Bundle bundle) {
        return bundle.getBundleId() != own.getBundleId()
                && Objects.equals(bundle.getSymbolicName(), own.getSymbolicName());
    }

    private synchronized void check() {
        if (!stopped) {
            Stream.of(context.getBundles())
                    .filter(this::isOther)
                    .findAny()
                    .ifPresentOrElse(
                            other -> refused.refuse(ID, RefusedFiles.Cause.TWO_RELEASES, reason(other)),
                            () -> refused.accept(ID));
        }
    }

    /** Karaf removes the commands of both releases with either shell bundle, because they have the same names. */
    private String reason(Bundle other) {
        return "Karaf has installed two releases of NGrid, " + other.getVersion() + " and " + own.getVersion()
                + ", and only one can run the node. Find the feature that requires the older one with feature:list -i and feature:info."
                + " Upgrade or uninstall that feature, and then run bundle:restart io.ngrid.shell";
    }
}

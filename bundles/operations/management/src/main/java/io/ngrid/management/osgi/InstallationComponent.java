package io.ngrid.management.osgi;

import io.ngrid.management.installer.Plan;
import io.ngrid.management.installer.Progress;
import io.ngrid.management.installer.ProgressBean;
import org.osgi.framework.BundleContext;
import org.osgi.framework.BundleEvent;
import org.osgi.framework.SynchronousBundleListener;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;

/** Keeps the result of the latest installation in JMX after the installer has ended, even if it has left no running node. */
@Component(
        name = "io.ngrid.management.jmx.InstallationComponent", // as in earlier releases
        service = {},
        immediate = true)
public final class InstallationComponent implements SynchronousBundleListener {
    private final BundleContext context;
    private final ProgressBean bean;

    /** Registers the MBean, unless the installer has done so. */
    @Activate
    public InstallationComponent(BundleContext context) {
        this.context = context;
        bean = new ProgressBean(new Progress(Plan.directory(context)));
        context.addBundleListener(this);
        bean.register();
    }

    @Override
    public void bundleChanged(BundleEvent event) {
        if (event.getType() == BundleEvent.STOPPED
                && event.getBundle().getLocation().equals(Plan.INSTALLER)) {
            bean.register();
        }
    }

    @Deactivate
    void deactivate() {
        context.removeBundleListener(this);
        bean.unregister();
    }
}

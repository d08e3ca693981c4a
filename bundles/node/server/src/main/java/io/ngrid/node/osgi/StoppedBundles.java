package io.ngrid.node.osgi;

import io.ngrid.api.NGridNode;
import io.ngrid.node.client.ListenerHost;
import org.osgi.framework.Bundle;
import org.osgi.framework.BundleEvent;
import org.osgi.framework.Constants;
import org.osgi.framework.FrameworkUtil;
import org.osgi.framework.SynchronousBundleListener;

/**
 * Closes the listeners, consumers, singletons, locks and temporary queues that a stopped bundle left on the {@link NGridNode} service.
 *
 * <p>It is added before that service is registered, because a bundle can use the service and stop before the registration returns.
 */
record StoppedBundles(ListenerHost host) implements SynchronousBundleListener {
    @Override
    public void bundleChanged(BundleEvent event) {
        Bundle bundle = event.getBundle();
        if (event.getType() == BundleEvent.STOPPED) {
            host.closeListeners(type -> bundle.equals(FrameworkUtil.getBundle(type)));
            host.closeLocks(NodeServiceFactory.nameOf(bundle));
        } else if (event.getType() == BundleEvent.UNINSTALLED) {
            host.bundleUninstalled(NodeServiceFactory.nameOf(bundle));
        } else if (event.getType() == BundleEvent.STOPPING && bundle.getBundleId() == Constants.SYSTEM_BUNDLE_ID) {
            host.beginStoppingSingletons();
            host.workers().closeAll(); // concurrently, rather than one bundle at a time
            host.stopSingletons();
        }
    }
}

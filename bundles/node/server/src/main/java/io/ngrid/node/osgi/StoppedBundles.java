package io.ngrid.node.osgi;

import io.ngrid.api.NGridNode;
import io.ngrid.node.client.ListenerHost;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.osgi.framework.Bundle;
import org.osgi.framework.BundleContext;
import org.osgi.framework.BundleEvent;
import org.osgi.framework.Constants;
import org.osgi.framework.FrameworkUtil;
import org.osgi.framework.SynchronousBundleListener;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;

/**
 * Closes the listeners, consumers, singletons, locks and temporary queues that a stopped bundle left on the {@link NGridNode} service.
 */
@Component(
        service = {},
        immediate = true)
public final class StoppedBundles implements SynchronousBundleListener {
    private final BundleContext context;
    private final List<NGridNode> nodes = new CopyOnWriteArrayList<>();

    @Activate
    public StoppedBundles(BundleContext context) {
        this.context = context;
        context.addBundleListener(this);
    }

    @Reference(cardinality = ReferenceCardinality.MULTIPLE, policy = ReferencePolicy.DYNAMIC)
    void bindNode(NGridNode node) {
        nodes.add(node);
    }

    void unbindNode(NGridNode node) {
        nodes.remove(node);
    }

    @Override
    public void bundleChanged(BundleEvent event) {
        Bundle bundle = event.getBundle();
        for (NGridNode node : nodes) {
            if (!(node instanceof ListenerHost host)) {
                continue;
            }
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

    @Deactivate
    void deactivate() {
        context.removeBundleListener(this);
    }
}

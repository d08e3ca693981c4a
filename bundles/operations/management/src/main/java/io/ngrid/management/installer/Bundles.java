package io.ngrid.management.installer;

import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.stream.Stream;
import org.osgi.framework.Bundle;
import org.osgi.framework.BundleContext;
import org.osgi.framework.BundleException;
import org.osgi.framework.Constants;
import org.osgi.framework.startlevel.BundleStartLevel;
import org.osgi.framework.wiring.FrameworkWiring;

/** NGrid's bundles in the framework. */
record Bundles(BundleContext context) {
    static final String OURS = "mvn:io.ngrid/";

    static boolean isOurs(Bundle bundle) {
        return bundle.getLocation().startsWith(OURS);
    }

    /** The URL of a bundle's current content. Karaf updates a patch version in place, so the location can name an earlier release. */
    static String source(Bundle bundle) {
        return Objects.requireNonNullElse(
                bundle.getHeaders("").get(Constants.BUNDLE_UPDATELOCATION), bundle.getLocation());
    }

    List<Bundle> ours() {
        return Stream.of(context.getBundles()).filter(Bundles::isOurs).toList();
    }

    void uninstall(Set<String> sources) throws BundleException {
        for (Bundle bundle : ours()) {
            if (sources.contains(source(bundle))) {
                bundle.uninstall();
            }
        }
    }

    void requireOneRelease() {
        if (ours().stream()
                        .filter(bundle -> "io.ngrid.node".equals(bundle.getSymbolicName()))
                        .count()
                > 1) {
            throw new IllegalStateException("Karaf has installed two versions of NGrid; feature:list -i shows them");
        }
    }

    /** With {@code autoRefresh = false}, or after an unfinished deployment, other bundles still use the classes of replaced ones. */
    void refreshReplaced() throws InterruptedException {
        FrameworkWiring wiring = context.getBundle(0).adapt(FrameworkWiring.class);
        List<Bundle> replaced = wiring.getRemovalPendingBundles().stream()
                .filter(Bundles::isOurs)
                .toList();
        if (!replaced.isEmpty()) {
            CountDownLatch refreshed = new CountDownLatch(1);
            wiring.refreshBundles(replaced, event -> refreshed.countDown());
            refreshed.await();
        }
    }

    /**
     * Starts what Karaf omits: NGrid's bundles when it repeats a deployment that it had already recorded, and the applications that a failed
     * deployment has left stopped or unresolved.
     *
     * @param activeBefore the symbolic names of the bundles that ran before the installation
     */
    void start(Set<String> activeBefore) throws BundleException {
        for (Bundle bundle : ours()) {
            bundle.start();
        }
        for (Bundle bundle : context.getBundles()) {
            if ((bundle.getState() & (Bundle.INSTALLED | Bundle.RESOLVED)) != 0
                    && activeBefore.contains(String.valueOf(bundle.getSymbolicName()))
                    && bundle.adapt(BundleStartLevel.class).isPersistentlyStarted()) {
                bundle.start();
            }
        }
    }
}

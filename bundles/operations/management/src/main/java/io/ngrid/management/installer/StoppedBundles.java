package io.ngrid.management.installer;

import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.osgi.framework.Bundle;
import org.osgi.framework.BundleContext;
import org.osgi.framework.BundleException;
import org.osgi.framework.Constants;
import org.osgi.framework.startlevel.BundleStartLevel;
import org.osgi.framework.startlevel.FrameworkStartLevel;

/**
 * Keeps the bundles that did not run before an installation from running. Karaf starts every bundle of every feature in each deployment, and
 * has no option to skip one. So these bundles have an unreachable start level while Karaf starts them, which only marks them as started.
 */
record StoppedBundles(BundleContext context, Plan plan, Progress progress) {
    /** The prefix of the plan's keys that hold the original start levels. */
    private static final String LEVEL = "stopped.";
    /** The bundles that are marked as started, and that only their start level keeps from running. */
    private static final String ABOVE_LEVEL = "above.level";

    private static final int UNREACHABLE = Integer.MAX_VALUE - 1;

    /**
     * Adds the stopped bundles to the plan.
     *
     * @param uninstalled the locations of bundles that Karaf will install again, because an installed feature lists them
     */
    void record(Set<String> uninstalled) {
        FrameworkStartLevel framework = context.getBundle(0).adapt(FrameworkStartLevel.class);
        Set<String> aboveLevel = new TreeSet<>();
        for (Bundle bundle : bundles()) {
            BundleStartLevel start = bundle.adapt(BundleStartLevel.class);
            boolean marked = start.isPersistentlyStarted();
            boolean above = start.getStartLevel() > framework.getStartLevel();
            // A started bundle that does not resolve may be waiting for the new release.
            if (bundle.getState() == Bundle.RESOLVED || (bundle.getState() == Bundle.INSTALLED && (!marked || above))) {
                plan.with(key(bundle), start.getStartLevel());
                if (marked && above) {
                    aboveLevel.add(key(bundle));
                } else if (marked) {
                    progress.warn("the bundle " + bundle.getSymbolicName()
                            + " is not running, and stays stopped even after a restart of Karaf, until you start it");
                } else {
                    progress.step("The bundle " + bundle.getSymbolicName() + " stays stopped");
                }
            }
        }
        uninstalled.forEach(location -> plan.with(LEVEL + location, framework.getInitialBundleStartLevel()));
        plan.withAll(ABOVE_LEVEL, aboveLevel);
    }

    /** NGrid's bundles change their location with each release. */
    private static String key(Bundle bundle) {
        return LEVEL + (Bundles.isOurs(bundle) ? bundle.getSymbolicName() : bundle.getLocation());
    }

    private List<Bundle> bundles() {
        return Stream.of(context.getBundles())
                .filter(bundle -> bundle.getHeaders("").get(Constants.FRAGMENT_HOST) == null)
                .toList();
    }

    private List<Bundle> recorded() {
        return bundles().stream()
                .filter(bundle -> !plan.get(key(bundle)).isEmpty())
                .toList();
    }

    /** Precedes a deployment. Karaf resets start levels and refreshes bundles, and both would run one that is marked as started. */
    void unmark() throws BundleException {
        for (Bundle bundle : recorded()) {
            bundle.stop();
        }
    }

    /** Follows Karaf's own changes of the start levels, and precedes its start of the bundles. */
    void block() {
        recorded().forEach(bundle -> bundle.adapt(BundleStartLevel.class).setStartLevel(UNREACHABLE));
    }

    /** Follows a deployment, whether or not it has succeeded. */
    void restore() throws BundleException {
        for (Bundle bundle : recorded()) {
            bundle.stop();
            bundle.adapt(BundleStartLevel.class).setStartLevel((int) plan.number(key(bundle)));
            if (plan.all(ABOVE_LEVEL).contains(key(bundle))) {
                bundle.start();
            }
        }
    }
}

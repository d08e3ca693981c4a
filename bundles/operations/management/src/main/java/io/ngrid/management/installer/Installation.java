package io.ngrid.management.installer;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.osgi.framework.Bundle;
import org.osgi.framework.BundleContext;
import org.osgi.framework.BundleException;
import org.osgi.framework.InvalidSyntaxException;
import org.osgi.framework.ServiceReference;
import org.osgi.framework.startlevel.BundleStartLevel;
import org.osgi.framework.startlevel.FrameworkStartLevel;

/** Installs a release, and reinstalls the previous one if the new one does not work. Each phase can be repeated after a restart. */
final class Installation implements Runnable {
    private static final String PHASE = "phase";
    private static final String FEATURES = "features";
    private static final String PREVIOUS_FEATURES = "previous.features";
    private static final String REPOSITORY = "repository";
    private static final String PREVIOUS_REPOSITORY = "previous.repository";
    private static final String BUNDLES = "bundles";
    private static final String PREVIOUS_BUNDLES = "previous.bundles";
    private static final String DELETED_FILES = "deleted.files";
    private static final String STOPPED_FEATURES = "features.stopped";
    private static final String REASON = "reason";

    /** The end of the lock's lease that is kept for the return to the previous release. */
    private static final long RETURN_MILLIS = 600_000;

    private static final long BOOT_MILLIS = 300_000;
    private static final long BOOT_POLL_MILLIS = 100;

    private enum Phase {
        PREPARE,
        INSTALL,
        RETURN,
        FINISH
    }

    private final BundleContext context;
    private final Plan plan;
    private final Progress progress;
    private final Releases releases;
    private final NodeHealth health;
    private final StoppedBundles stopped;
    private final String version;
    private final String previous;
    private final Phase firstPhase;

    /** Null if Karaf has restarted since the preparation. */
    private @Nullable DisabledComponents disabled;

    Installation(BundleContext context, Plan plan, Progress progress) {
        this.context = context;
        this.plan = plan;
        this.progress = progress;
        releases = new Releases(context);
        stopped = new StoppedBundles(context, plan, progress);
        health = new NodeHealth(context, plan, progress);
        version = plan.get(Plan.VERSION);
        previous = plan.get(Plan.PREVIOUS_VERSION);
        firstPhase = phase();
    }

    private Phase phase() {
        return plan.get(PHASE).isEmpty() ? Phase.PREPARE : Phase.valueOf(plan.get(PHASE));
    }

    @Override
    public void run() {
        if (phase() != Phase.PREPARE) {
            progress.step("Continuing the installation of " + version + " after a restart");
        }
        while (phase() != Phase.FINISH) {
            Phase phase = phase();
            Phase next;
            try {
                awaitBoot();
                next = switch (phase) {
                    case PREPARE -> prepare();
                    case INSTALL -> install();
                    default -> returnToPrevious();
                };
            } catch (Exception | LinkageError e) {
                if (e instanceof InterruptedException || isStopping()) {
                    return; // the next start of the bundle repeats this phase
                }
                next = failed(phase, describe(e));
            }
            try {
                plan.with(PHASE, next).save();
            } catch (RuntimeException e) {
                progress.warn("the installation cannot continue after a restart: " + describe(e));
            }
        }
        finish();
    }

    /**
     * While the container starts, its bundles would look stopped, and the framework delays changes of their start levels. Karaf ends above the level
     * of this bundle unless it is configured otherwise, so the wait is bounded.
     */
    private void awaitBoot() throws InterruptedException {
        FrameworkStartLevel framework = context.getBundle(0).adapt(FrameworkStartLevel.class);
        int own = context.getBundle().adapt(BundleStartLevel.class).getStartLevel();
        while (framework.getStartLevel() <= own
                && ManagementFactory.getRuntimeMXBean().getUptime() < BOOT_MILLIS) {
            Thread.sleep(BOOT_POLL_MILLIS);
        }
    }

    private boolean isStopping() {
        try {
            return Thread.currentThread().isInterrupted()
                    || context.getBundle(0).getState() == Bundle.STOPPING;
        } catch (IllegalStateException e) { // the bundle has stopped
            return true;
        }
    }

    private Phase prepare() throws Exception {
        requireWayBack();
        plan.with(PREVIOUS_REPOSITORY, releases.uri(previous));
        releases.add(version, plan.kar());
        Set<String> installed = releases.installed();
        plan.with(REPOSITORY, releases.uri(version));
        releases.requireRemovableAbove(version);
        Set<String> replacements = releases.replacements(installed, version);
        progress.step("Resolving " + String.join(", ", replacements));
        releases.simulate(replacements);
        // While Karaf offers a higher release, feature:install takes an optional feature from that one.
        plan.withAll(PREVIOUS_FEATURES, releases.replacements(installed, previous))
                .withAll(FEATURES, replacements);
        plan.withAll(BUNDLES, releases.bundlesOnlyIn(version, previous))
                .withAll(PREVIOUS_BUNDLES, releases.bundlesOnlyIn(previous, version));
        plan.withAll(DELETED_FILES, FeatureFiles.deleted(releases.features(installed)));
        Set<String> stoppedFeatures = releases.replacements(releases.stopped(installed), version);
        stoppedFeatures.addAll(releases.replacements(stoppedFeatures, previous));
        plan.withAll(STOPPED_FEATURES, stoppedFeatures);
        stopped.record(releases.uninstalledBundles());
        disabled = new DisabledComponents(context);
        health.record();
        return Phase.INSTALL;
    }

    /** The advice avoids kar:install, which uninstalls the features of a repository that Karaf already knows. */
    private void requireWayBack() throws Exception {
        Optional<String> lost = releases.lostPart(previous);
        if (lost.isPresent() && !plan.get(Plan.PREVIOUS_KAR).isEmpty()) {
            progress.step("Restoring the files of " + previous + " from " + plan.get(Plan.PREVIOUS_KAR));
            releases.add(previous, Path.of(plan.get(Plan.PREVIOUS_KAR)));
            lost = releases.lostPart(previous);
        }
        if (lost.isPresent()) {
            throw new IllegalStateException("a return would fail, as Karaf cannot find " + lost.get()
                    + "; put an intact " + Plan.karName(previous)
                    + ".kar into the directory of the new KAR, and repeat the command");
        }
    }

    private Phase install() throws Exception {
        progress.step("Installing " + version + ": workers finish their elements, and the node restarts");
        deploy(REPOSITORY, FEATURES, BUNDLES);
        health.await(plan.number(Plan.TIMEOUT_MILLIS), plan.number(Plan.LOCKED_UNTIL_MILLIS) - RETURN_MILLIS);
        optional("the access lists may lack rules for new operations", this::addAccessRules);
        optional("cannot check the boot features", this::warnAboutBootFeatures);
        remove(previous);
        return end(
                true,
                "the node runs " + version
                        + (health.wasReady() ? " and has caught up" : ", but was not ready before; see ngrid:check"));
    }

    private Phase returnToPrevious() throws Exception {
        String failure = version + " does not work here: " + plan.get(REASON);
        if (System.currentTimeMillis() > plan.number(Plan.LOCKED_UNTIL_MILLIS)) {
            return end(
                    false,
                    failure + ". The lock has expired and the feature level may have risen, so " + previous
                            + " was not reinstalled; check the level with ngrid:status on another node, and see docs/operate/upgrading.md");
        }
        progress.step("Returning to " + previous + ", because " + failure);
        deploy(PREVIOUS_REPOSITORY, PREVIOUS_FEATURES, PREVIOUS_BUNDLES);
        remove(version);
        try {
            health.await(Math.max(plan.number(Plan.TIMEOUT_MILLIS), Plan.DEFAULT_TIMEOUT_MILLIS), Long.MAX_VALUE);
        } catch (IllegalStateException e) {
            return end(
                    false,
                    "the node needs attention: " + previous + " is installed again, but " + describe(e)
                            + ". Before that, " + failure);
        }
        return end(false, "the node runs " + previous + " again, because " + failure);
    }

    private void deploy(String repository, String features, String ownBundles) throws Exception {
        Step replacement = () -> replaceBundles(repository, features, ownBundles);
        if (disabled == null) {
            replacement.run();
        } else {
            disabled.during(replacement);
        }
    }

    private void replaceBundles(String repository, String features, String ownBundles) throws Exception {
        releases.removeUnlessInstalled(plan.all(FEATURES), plan.all(BUNDLES));
        releases.removeUnlessInstalled(plan.all(PREVIOUS_FEATURES), plan.all(PREVIOUS_BUNDLES));
        Bundles bundles = new Bundles(context);
        stopped.unmark();
        try {
            if (phase() == firstPhase) {
                // The JVM has ended during this phase. Felix never repairs an embedded jar that it has extracted in
                // part.
                bundles.uninstall(plan.all(ownBundles));
                bundles.refreshReplaced();
            }
            releases.install(uri(repository), plan.all(features), plan.all(DELETED_FILES), stopped::block);
            bundles.requireOneRelease();
            bundles.refreshReplaced();
            stopFeaturesAgain(plan.all(features));
            bundles.start(health.activeBefore());
        } finally {
            if (!isStopping()) { // otherwise Karaf may still be deploying, and the next start repeats this phase
                stopped.restore();
            }
        }
    }

    /** A new version of a feature counts as started, so the operator's next feature command would start its bundles. */
    private void stopFeaturesAgain(Set<String> deployed) throws Exception {
        Set<String> ids = plan.all(STOPPED_FEATURES);
        ids.retainAll(deployed);
        if (!ids.isEmpty()) {
            stopped.unmark();
            releases.stop(ids, stopped::block);
        }
    }

    private Phase failed(Phase phase, String reason) {
        if (phase == Phase.PREPARE) {
            remove(version);
            return end(
                    false,
                    "the node still runs " + previous + ", because " + version + " cannot be installed: " + reason);
        }
        if (phase == Phase.INSTALL) {
            plan.with(REASON, reason);
            return Phase.RETURN;
        }
        return end(
                false,
                "the node needs attention; see ngrid:status and the log, or restart the container. The return to "
                        + previous + " failed: " + reason + ". Before that, " + version + " failed: "
                        + plan.get(REASON));
    }

    private Phase end(boolean succeeded, String result) {
        plan.with(Plan.SUCCEEDED, succeeded).with(Plan.RESULT, result);
        return Phase.FINISH;
    }

    /** Otherwise Karaf would prefer its features, if they have the higher version. */
    private void remove(String release) {
        optional(release + " is still offered by feature:list", () -> {
            if (!releases.isInUse(release)) {
                releases.remove(release);
                warnAboutDeployedKar(release);
            }
        });
    }

    private void addAccessRules() throws Exception {
        AccessRules rules = new AccessRules(etc(), releases.accessLists(uri(PREVIOUS_REPOSITORY)));
        for (Map.Entry<String, String> list :
                releases.accessLists(uri(REPOSITORY)).entrySet()) {
            Set<String> added = rules.add(list.getKey(), list.getValue(), version);
            if (!added.isEmpty()) {
                progress.step("Added to " + list.getKey() + ": " + String.join(", ", added));
            }
        }
    }

    private void warnAboutBootFeatures() throws IOException {
        Path file = etc().resolve("org.apache.karaf.features.cfg");
        Map<String, String> settings = AccessRules.parse(Files.readString(file, StandardCharsets.ISO_8859_1));
        String boot = settings.getOrDefault("featuresBoot", "");
        if (Pattern.compile("\\bngrid").matcher(boot).find()
                && !settings.getOrDefault("featuresRepositories", "").contains("/ngrid-features/" + version + "/")) {
            progress.warn("bin/karaf clean would reinstall the version of NGrid that " + file
                    + " names, which may not open the data. Replace the distribution before you use it");
        }
    }

    private void warnAboutDeployedKar(String removed) {
        Path file = Path.of(context.getProperty("karaf.base"), "deploy", Plan.karName(removed) + ".kar");
        if (Files.exists(file)) {
            progress.warn("delete " + file
                    + ", or Karaf offers it again at its next start, and feature:install can run both versions");
        }
    }

    private URI uri(String key) {
        return URI.create(plan.get(key));
    }

    private Path etc() {
        return Path.of(context.getProperty("karaf.etc"));
    }

    /** The last line comes last, so that a script can start the next installation as soon as it appears. */
    private void finish() {
        optional(
                "the lock ngrid.release-install stays held for an hour, unless you end it with ngrid:lock-break",
                this::report);
        try {
            context.getBundle().uninstall();
            plan.delete();
        } catch (BundleException | IOException | IllegalStateException e) {
            progress.warn("the installer has left its bundle or its files behind: " + describe(e));
        }
        progress.finish(Boolean.parseBoolean(plan.get(Plan.SUCCEEDED)), plan.get(Plan.RESULT));
    }

    /** The node releases the lock, and audits the result. */
    @SuppressWarnings("unchecked")
    private void report() throws InvalidSyntaxException {
        for (ServiceReference<?> receiver : context.getServiceReferences(Consumer.class, "(" + Plan.RECEIVER + "=*)")) {
            ((Consumer<Map<String, String>>) context.getService(receiver)).accept(plan.toMap());
        }
    }

    private void optional(String consequence, Step step) {
        try {
            step.run();
        } catch (Exception e) {
            if (e instanceof InterruptedException) {
                Thread.currentThread().interrupt();
            }
            progress.warn(consequence + ": " + describe(e));
        }
    }

    /** The resolver's message nests each cause in the one before, and only the last names what is missing. */
    private static String describe(Throwable error) {
        String text = error instanceof IllegalStateException
                ? Objects.requireNonNullElse(error.getMessage(), error.toString())
                : error.toString();
        return text.replaceFirst("(?s).*\\[caused by: (.*?)]*$", "$1");
    }
}

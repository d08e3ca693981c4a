package io.ngrid.management.osgi;

import static io.ngrid.management.osgi.InstallationGuard.refused;

import io.ngrid.api.DistributedLock;
import io.ngrid.api.NGridException;
import io.ngrid.api.NodeState;
import io.ngrid.management.installer.InstallerActivator;
import io.ngrid.management.installer.Plan;
import io.ngrid.management.installer.Progress;
import io.ngrid.management.installer.RestartPreview;
import io.ngrid.management.operations.Container;
import io.ngrid.spi.admin.NodeAdmin;
import io.ngrid.spi.settings.RefusedFiles;
import io.ngrid.spi.settings.UserPaths;
import io.ngrid.spi.settings.Value;
import io.ngrid.spi.view.Actor;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.jar.Attributes;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import org.jspecify.annotations.Nullable;
import org.osgi.framework.Bundle;
import org.osgi.framework.BundleContext;
import org.osgi.framework.BundleException;
import org.osgi.framework.Constants;

/** Starts the installer of a release in Karaf, and ends its installation afterwards. The two may happen in different releases. */
final class Installations {

    private static final Duration MAX_TIMEOUT = Duration.ofMinutes(20);

    private final NodeAdmin view;
    private final BundleContext karaf;

    /** The context is null outside Karaf. */
    Installations(NodeAdmin view, BundleContext karaf) {
        this.view = view;
        this.karaf = karaf;
    }

    /** See {@link io.ngrid.spi.admin.ClusterOperations#installRelease}. */
    synchronized Path start(String file, boolean force, @Nullable String timeout, Actor actor) {
        Path kar = UserPaths.check(path(file.strip()));
        long timeoutMillis = timeout == null ? Plan.DEFAULT_TIMEOUT_MILLIS : millis(timeout);
        BundleContext context = requireInstallable();
        Bundle installer = context.getBundle(Plan.INSTALLER);
        if (installer != null && installer.getState() == Bundle.ACTIVE) {
            throw refused("an installation is running on this node; its progress is in "
                    + new Progress(Plan.directory(context)).file());
        }
        requireAcceptedFiles(context);
        requireFile(kar);
        Plan plan = new Plan(Plan.directory(context))
                .with(Plan.PREVIOUS_VERSION, view.status().version())
                .with(Plan.TIMEOUT_MILLIS, timeoutMillis)
                .with(Plan.LOCKED_UNTIL_MILLIS, System.currentTimeMillis() + DistributedLock.MAX_LEASE.toMillis())
                .with(Plan.USER, actor.user())
                .with(Plan.CHANNEL, actor.channel().name());
        try {
            return start(context, kar, plan, force);
        } catch (RuntimeException e) {
            try {
                plan.delete();
            } catch (IOException cleanup) {
                e.addSuppressed(cleanup);
            }
            throw e;
        }
    }

    /** See {@link io.ngrid.spi.admin.ClusterOperations#previewRelease}. */
    List<String> preview(String file, @Nullable String timeout) {
        Path kar = UserPaths.check(path(file.strip()));
        if (timeout != null) {
            var _ = millis(timeout);
        }
        BundleContext context = requireInstallable();
        requireAcceptedFiles(context);
        requireFile(kar);
        ReleaseArchive release;
        try {
            release = ReleaseArchive.read(kar);
        } catch (IOException e) {
            throw unusable(kar, e);
        }
        new InstallationGuard(view).check(release);
        List<String> lines = new ArrayList<>(new RestartPreview(context).describe(release.bundles()));
        lines.add("Dry run: " + release.version() + " was not installed, and the node still runs "
                + view.status().version());
        return lines;
    }

    private BundleContext requireInstallable() {
        if (Files.exists(Path.of(karaf.getProperty("karaf.base"), "ngrid-run.lock"))) {
            throw refused(
                    "ngrid-run would revert the release at the next start; replace its image or installation instead");
        }
        return karaf;
    }

    private static void requireAcceptedFiles(BundleContext context) {
        String refusal = Optional.ofNullable(RefusedFiles.reason(context, "io.ngrid.node"))
                .orElse(RefusedFiles.edit(context));
        if (refusal != null) {
            throw refused(
                    "the settings in effect would not survive the restart, so correct this file first: " + refusal);
        }
    }

    private static void requireFile(Path kar) {
        if (!Files.isRegularFile(kar)) {
            throw new IllegalArgumentException(
                    "nothing was installed: " + kar.toAbsolutePath() + " is not a file on the node's machine");
        }
    }

    /** Accepts a file URL, as kar:install does. Operators often write one without escapes, or with a relative path. */
    static Path path(String file) {
        if (file.matches("(?i)(mvn|https?):.*")) {
            throw new IllegalArgumentException(
                    "nothing was installed: copy the KAR to the node's machine, and give its path or its file: URL");
        }
        if (!file.matches("(?i)file:.*")) {
            return Path.of(file);
        }
        String url = file.replaceFirst("(?i)^file:(//(localhost)?(?=/))?", "file:");
        try {
            return Path.of(URI.create(url));
        } catch (IllegalArgumentException e) {
            return Path.of(url.replaceFirst("^file:(/(?=[A-Za-z]:))?", ""));
        }
    }

    private static long millis(String timeout) {
        try {
            Duration time = Value.DURATION.reader().apply(timeout);
            if (time.toSeconds() >= 1 && time.compareTo(MAX_TIMEOUT) <= 0) {
                return time.toMillis();
            }
        } catch (IllegalArgumentException e) {
            // reported like a value outside the range
        }
        throw new IllegalArgumentException(
                "nothing was installed: the timeout must be a number with a unit, from 1s to 20m");
    }

    private Path start(BundleContext context, Path kar, Plan plan, boolean force) {
        ReleaseArchive release = copy(kar, plan);
        addPreviousKar(kar, plan);
        List<String> restarts = new RestartPreview(context).describe(release.bundles());
        InstallationGuard guard = new InstallationGuard(view);
        List<String> warnings = new ArrayList<>();
        long token = guard.admit(release, force, warnings::add);
        Progress progress = new Progress(Plan.directory(context));
        try {
            Files.deleteIfExists(progress.file());
            progress.step("Replacing " + view.status().version() + " with " + release.version() + " from "
                    + kar.toAbsolutePath());
            restarts.forEach(progress::step);
            warnings.forEach(progress::warn);
            plan.with(Plan.TOKEN, token).save();
            transferLeadership(progress);
            launch(context);
            return progress.file();
        } catch (IOException | BundleException | UncheckedIOException e) {
            guard.release(token, e);
            IllegalStateException failure =
                    refused("cannot start the installer, which needs Karaf's feature kar: " + e);
            progress.finish(false, String.valueOf(failure.getMessage()));
            throw failure;
        }
    }

    /** The installer uses it only if Karaf has lost files of the running release. */
    private void addPreviousKar(Path kar, Plan plan) {
        String running = view.status().version();
        Path previous = kar.toAbsolutePath().resolveSibling(Plan.karName(running) + ".kar");
        try {
            if (ReleaseArchive.read(previous).version().equals(running)) {
                plan.with(Plan.PREVIOUS_KAR, previous);
            }
        } catch (IOException e) {
            // The installer asks for an intact file if it needs one.
        }
    }

    /** Validates a copy, because the original may still be uploading. */
    private static ReleaseArchive copy(Path kar, Plan plan) {
        try {
            Path copy = plan.kar();
            Files.createDirectories(copy.getParent());
            Files.copy(kar, copy, StandardCopyOption.REPLACE_EXISTING);
            ReleaseArchive release = ReleaseArchive.read(copy);
            Files.move(copy, plan.with(Plan.VERSION, release.version()).kar(), StandardCopyOption.REPLACE_EXISTING);
            return release;
        } catch (IOException e) {
            throw unusable(kar, e);
        }
    }

    private static IllegalArgumentException unusable(Path kar, IOException e) {
        return new IllegalArgumentException(
                "nothing was installed: cannot use " + kar.toAbsolutePath() + ": "
                        + (e.getClass() == IOException.class
                                ? e.getMessage()
                                : e + "; check that the file is a KAR, or download it again"),
                e);
    }

    private void transferLeadership(Progress progress) {
        if (view.status().state() == NodeState.LEADER && view.status().voters().size() > 1) {
            try {
                progress.step("Transferred the leadership to "
                        + view.transferLeadership(null).leader());
            } catch (IllegalStateException | NGridException e) {
                progress.warn("calls will wait for an election, because the leadership was not transferred: "
                        + e.getMessage());
            }
        }
    }

    private static void launch(BundleContext context) throws IOException, BundleException {
        Bundle stopped = context.getBundle(Plan.INSTALLER);
        if (stopped != null) {
            stopped.uninstall();
        }
        Bundle installer =
                context.installBundle(Plan.INSTALLER, new ByteArrayInputStream(installerBundle(context.getBundle())));
        try {
            installer.start();
        } catch (BundleException e) {
            installer.uninstall();
            throw e;
        }
    }

    /** Copies the installer's package from this bundle. */
    private static byte[] installerBundle(Bundle source) throws IOException {
        Manifest manifest = new Manifest();
        Attributes headers = manifest.getMainAttributes();
        headers.put(Attributes.Name.MANIFEST_VERSION, "1.0");
        headers.putValue(Constants.BUNDLE_MANIFESTVERSION, "2");
        headers.putValue(Constants.BUNDLE_SYMBOLICNAME, "io.ngrid.installer");
        headers.putValue(Constants.BUNDLE_NAME, "NGrid :: Installer");
        headers.putValue(Constants.BUNDLE_ACTIVATOR, InstallerActivator.class.getName());
        headers.putValue(
                Constants.IMPORT_PACKAGE,
                "javax.management,javax.security.auth,org.apache.karaf.features,org.apache.karaf.kar,org.osgi.framework,"
                        + "org.osgi.framework.dto,org.osgi.framework.hooks.service,org.osgi.framework.startlevel,"
                        + "org.osgi.framework.wiring,org.osgi.service.blueprint.container;resolution:=optional,"
                        + "org.osgi.service.component.runtime,org.osgi.service.component.runtime.dto,"
                        + "org.osgi.util.promise,org.osgi.util.tracker,org.slf4j");
        ByteArrayOutputStream content = new ByteArrayOutputStream();
        try (JarOutputStream jar = new JarOutputStream(content, manifest)) {
            for (URL entry : Collections.list(
                    source.findEntries(Plan.class.getPackageName().replace('.', '/'), "*.class", false))) {
                jar.putNextEntry(new JarEntry(entry.getPath().substring(1)));
                try (InputStream in = entry.openStream()) {
                    in.transferTo(jar);
                }
            }
        }
        return content.toByteArray();
    }

    /** Audits the result in a finished plan, and releases its lock. */
    void finished(Map<String, String> plan) {
        view.audit(
                new Actor(
                        plan.getOrDefault(Plan.USER, ""),
                        Actor.Channel.valueOf(plan.getOrDefault(Plan.CHANNEL, "SHELL"))),
                Container.INSTALL_ACTION,
                view.status().node().value(),
                Boolean.parseBoolean(plan.get(Plan.SUCCEEDED)),
                plan.getOrDefault(Plan.RESULT, ""));
        long token = Long.parseLong(plan.getOrDefault(Plan.TOKEN, "0"));
        if (token != 0) {
            view.endInstallation(token);
        }
    }

    /** Releases this node's lock if it has no installer, as after bin/karaf clean. */
    synchronized void releaseAbandonedLock() {
        if (karaf.getBundle(Plan.INSTALLER) != null || !view.status().quorums().writesAllowed()) {
            return;
        }
        try {
            new InstallationGuard(view)
                    .holder()
                    .filter(lock -> lock.node().equals(view.status().node().value()))
                    .ifPresent(lock -> view.endInstallation(lock.token()));
        } catch (NGridException e) {
            // The next call tries again.
        }
    }

    List<String> progress() {
        return new Progress(Plan.directory(karaf)).lines();
    }
}

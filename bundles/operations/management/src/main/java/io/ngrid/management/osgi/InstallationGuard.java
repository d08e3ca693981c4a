package io.ngrid.management.osgi;

import io.ngrid.api.NGridException;
import io.ngrid.spi.admin.NodeAdmin;
import io.ngrid.spi.view.LockView;
import io.ngrid.spi.view.NodeStatus;
import java.util.Optional;
import java.util.function.Consumer;

/** Decides whether the cluster allows this node to install a release now, and takes the lock that keeps it so. */
record InstallationGuard(NodeAdmin view) {
    /**
     * Takes the lock, and checks the cluster under it.
     *
     * @param force whether to continue if the cluster cannot spare this node, or cannot grant the lock
     * @param warnings receives what {@code force} has overridden
     * @return the token of the lock; 0 if there is none
     * @throws IllegalStateException if the installation is refused; the lock is not held then
     */
    long admit(ReleaseArchive release, boolean force, Consumer<String> warnings) {
        String version = release.version();
        checkVersion(release);
        long token = 0;
        try {
            try {
                token = lock(version);
                view.managedNode().catchUp();
            } catch (NGridException e) {
                override(
                        "the cluster cannot confirm that no other node is installing a release: " + e.getMessage(),
                        force,
                        warnings);
            }
            NodeStatus status = view.statusNow();
            checkLevel(release, status);
            view.whyNeeded()
                    .ifPresent(reason -> override("the cluster cannot spare this node: " + reason, force, warnings));
            return token;
        } catch (RuntimeException e) {
            release(token, e);
            throw e;
        }
    }

    /** Makes the checks of {@link #admit} that concern the release, without the lock. */
    void check(ReleaseArchive release) {
        checkVersion(release);
        checkLevel(release, view.status());
    }

    private void checkVersion(ReleaseArchive release) {
        String version = release.version();
        if (version.equals(view.status().version())) {
            throw refused("this node already runs " + version);
        }
    }

    private void checkLevel(ReleaseArchive release, NodeStatus status) {
        int level = Math.max(status.featureLevel(), view.managedNode().featureLevel());
        if (release.level() < level) {
            throw refused("the cluster is at feature level " + level + ", and " + release.version()
                    + " supports only level " + release.level() + ", so it could neither open the data nor join");
        }
    }

    /** Releases the lock after a failure. */
    void release(long token, Exception failure) {
        try {
            if (token != 0) {
                view.endInstallation(token);
            }
        } catch (NGridException e) { // this node's next installation takes the lock over
            failure.addSuppressed(e);
        }
    }

    private long lock(String version) {
        view.managedNode().catchUp();
        holder().filter(this::isAbandoned).ifPresent(lock -> view.endInstallation(lock.token()));
        long token = view.beginInstallation(version);
        if (token == 0) {
            throw refused(holder().map(InstallationGuard::describe).orElse("another node is installing a release"));
        }
        return token;
    }

    private static String describe(LockView lock) {
        return lock.node()
                + " is installing a release. Wait until it has finished; if it never will, run ngrid:lock-break "
                + LockView.INSTALLATION;
    }

    Optional<LockView> holder() {
        return view.locks().stream()
                .filter(lock -> lock.name().equals(LockView.INSTALLATION))
                .findAny();
    }

    /** No installer runs on this node, as the caller has checked. */
    private boolean isAbandoned(LockView lock) {
        return lock.broken() || lock.node().equals(view.status().node().value());
    }

    private static void override(String obstacle, boolean force, Consumer<String> warnings) {
        if (!force) {
            throw refused(obstacle
                    + ". To accept that calls wait or time out until it is back, add --force, or force=true in JMX");
        }
        warnings.accept(obstacle);
    }

    static IllegalStateException refused(String reason) {
        return new IllegalStateException("nothing was installed: " + reason);
    }
}

package io.ngrid.management.operations;

import io.ngrid.spi.admin.NodeSetup;
import io.ngrid.spi.settings.RefusedFiles.Refusal;
import io.ngrid.spi.view.Actor;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** What the management service needs from the host of its node. The defaults are those of plain Java. */
public interface Container {
    /** The action under which an installation is audited. */
    String INSTALL_ACTION = "release-install";

    /** A host without configuration files or installations. */
    Container PLAIN = new Container() {};

    /** The files and services that the container's other bundles have rejected. Must not block. */
    default List<Refusal> refusals() {
        return List.of();
    }

    /** The directory of the configuration files; null if there is none. */
    default @Nullable Path etc() {
        return null;
    }

    /** See {@link io.ngrid.spi.admin.ClusterOperations#installRelease}. */
    default Path installRelease(String kar, boolean force, @Nullable String timeout, Actor actor) {
        throw notKaraf();
    }

    /** See {@link io.ngrid.spi.admin.ClusterOperations#previewRelease}. */
    default List<String> previewRelease(String kar, @Nullable String timeout) {
        throw notKaraf();
    }

    /** See {@link io.ngrid.spi.admin.ClusterOperations#installationProgress}. */
    default List<String> installationProgress() {
        return List.of();
    }

    /** See {@link io.ngrid.spi.admin.ClusterOperations#applySetupFile}. */
    default List<String> applySetupFile(Path file, NodeSetup.ExistingData data, Actor actor) {
        throw new IllegalStateException("nothing was changed: setup files require a node that runs in Karaf");
    }

    /** Is called every ten seconds on the service's thread. */
    default void maintain() {}

    private static IllegalStateException notKaraf() {
        return new IllegalStateException("nothing was installed: this node does not run in Karaf");
    }
}

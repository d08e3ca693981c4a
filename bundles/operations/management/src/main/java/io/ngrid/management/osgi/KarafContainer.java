package io.ngrid.management.osgi;

import io.ngrid.management.operations.Container;
import io.ngrid.spi.admin.NodeSetup;
import io.ngrid.spi.settings.RefusedFiles;
import io.ngrid.spi.settings.RefusedFiles.Refusal;
import io.ngrid.spi.view.Actor;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.osgi.framework.BundleContext;
import org.osgi.framework.ServiceReference;

/** Karaf's files, its installer and its setup service. */
record KarafContainer(BundleContext context, Installations installations) implements Container {
    static final String ETC = "karaf.etc";

    @Override
    public List<Refusal> refusals() {
        return RefusedFiles.all(context);
    }

    @Override
    public Path etc() {
        return Path.of(context.getProperty(ETC));
    }

    @Override
    public Path installRelease(String kar, boolean force, @Nullable String timeout, Actor actor) {
        return installations.start(kar, force, timeout, actor);
    }

    @Override
    public List<String> previewRelease(String kar, @Nullable String timeout) {
        return installations.preview(kar, timeout);
    }

    @Override
    public List<String> installationProgress() {
        return installations.progress();
    }

    @Override
    public List<String> applySetupFile(Path file, NodeSetup.ExistingData data, Actor actor) {
        ServiceReference<NodeSetup> reference = context.getServiceReference(NodeSetup.class);
        NodeSetup setup = reference == null ? null : context.getService(reference);
        if (setup == null) {
            return Container.super.applySetupFile(file, data, actor);
        }
        try {
            return setup.apply(file, data, actor); // it audits in the node that runs afterwards
        } finally {
            context.ungetService(reference);
        }
    }

    @Override
    public void maintain() {
        installations.releaseAbandonedLock();
    }
}

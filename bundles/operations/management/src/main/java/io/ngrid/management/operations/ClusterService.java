package io.ngrid.management.operations;

import io.ngrid.api.NodeId;
import io.ngrid.spi.Quorums;
import io.ngrid.spi.Units;
import io.ngrid.spi.admin.ClusterOperations;
import io.ngrid.spi.admin.NodeAdmin;
import io.ngrid.spi.admin.NodeSetup;
import io.ngrid.spi.admin.NotFoundException;
import io.ngrid.spi.storage.StorageReport;
import io.ngrid.spi.view.Audit;
import io.ngrid.spi.view.BrokenLock;
import io.ngrid.spi.view.Selection;
import io.ngrid.spi.view.Transferred;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Audits the cluster operations of {@link NodeAdmin}. */
public record ClusterService(NodeAdmin view, Audit audit, Container container) implements ClusterOperations {
    private static final String CLUSTER = "cluster";

    @Override
    public StorageReport verify() {
        return view.verify();
    }

    @Override
    public Transferred transferLeadership(String node) {
        return audit.run(
                "leader-transfer",
                node.isEmpty() ? CLUSTER : node,
                () -> view.transferLeadership(node.isEmpty() ? null : new NodeId(node)),
                Transferred::summary);
    }

    @Override
    public String promote(String node) {
        return audit.run("node-promote", node, () -> view.promote(new NodeId(node)));
    }

    @Override
    public String remove(String node) {
        return audit.run("node-remove", node, () -> view.remove(new NodeId(node)));
    }

    @Override
    public String setQuorum(String quorum) {
        return audit.run("quorum-set", CLUSTER, () -> view.replicationQuorum(Quorums.parse(quorum)));
    }

    @Override
    public String upgrade(boolean withoutAbsent) {
        return audit.run("upgrade", CLUSTER, () -> view.upgrade(withoutAbsent));
    }

    @Override
    public Path installRelease(String kar, boolean force, @Nullable String timeout) {
        return audit.run(
                Container.INSTALL_ACTION,
                view.status().node().value(),
                () -> container.installRelease(kar, force, timeout, audit.actor()),
                progress -> "started with " + kar + (force ? ", forced" : ""));
    }

    @Override
    public List<String> previewRelease(String kar, @Nullable String timeout) {
        return container.previewRelease(kar, timeout);
    }

    @Override
    public List<String> installationProgress() {
        return container.installationProgress();
    }

    @Override
    public String forceRecover(boolean confirmed) {
        return confirmed
                ? audit.run("force-recover", view.status().node().value(), () -> view.forceRecover(true))
                : view.forceRecover(false);
    }

    @Override
    public String deleteKeptFiles(String directory) {
        return audit.run("kept-files-delete", view.status().node().value(), () -> view.deleteKeptFiles(directory));
    }

    @Override
    public String backup(Path directory, Consumer<String> progress) {
        return audit.run("backup", directory.toString(), () -> view.backup(directory, progress));
    }

    @Override
    public String restore(Path backup, Selection selection, boolean append, Consumer<String> progress) {
        return audit.run("restore", backup.toString(), () -> view.restore(backup, selection, append, progress));
    }

    @Override
    public String importLines(Path file, boolean append, Consumer<String> progress) {
        return audit.run("import", file.toString(), () -> view.importLines(file, append, progress));
    }

    @Override
    public List<String> applySetupFile(Path file, NodeSetup.ExistingData data) {
        return container.applySetupFile(file, data, audit.actor());
    }

    @Override
    public String audited(String action, String target, Supplier<String> change) {
        return audit.run(action, target, change);
    }

    @Override
    public String raiseTokens(long floor) {
        return audit.run("lock-floor", CLUSTER, () -> "the next token is " + (view.raiseTokens(floor) + 1));
    }

    @Override
    public String breakLock(String name, long token) {
        return audit.run("lock-break", name, () -> {
            BrokenLock broken = view.breakLock(name, token)
                    .orElseThrow(() -> new NotFoundException(
                            "lock " + name + " is not held" + (token == 0 ? "" : " with token " + token)
                                    + "; ngrid:lock-list shows the current holders"));
            return "lock " + name + " with token " + broken.token() + " is broken: it is free when its lease ends in "
                    + Units.rounded(broken.remainingMillis()) + ", or when its holder closes it";
        });
    }
}

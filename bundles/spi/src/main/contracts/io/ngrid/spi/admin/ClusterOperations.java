package io.ngrid.spi.admin;

import io.ngrid.spi.storage.StorageReport;
import io.ngrid.spi.view.Selection;
import io.ngrid.spi.view.Transferred;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Operations on the node and the cluster. Those that return a string describe their result. See {@link NodeAdmin} for details. */
public interface ClusterOperations {
    /** Verifies this node's files. */
    StorageReport verify();
    /** Transfers leadership; an empty ID selects the ready voter with the highest ID. */
    Transferred transferLeadership(String node);
    /** Promotes a learner to voter. */
    String promote(String node);
    /** Removes a node from the cluster. */
    String remove(String node);
    /** Sets the replication quorum to {@code majority} or a number. */
    String setQuorum(String quorum);
    /** Raises the feature level. */
    String upgrade(boolean withoutAbsent);
    /**
     * Starts to install a release on this node, and returns before the node restarts.
     *
     * @param kar a path or a file URL
     * @param force whether to continue if the cluster cannot spare this node
     * @param timeout the time that the release has to start, and between signs of catching up, such as {@code 10m}; null for the default
     * @return the file that receives the lines of {@link #installationProgress}
     */
    Path installRelease(String kar, boolean force, @Nullable String timeout);

    /** Describes which of the container's bundles {@link #installRelease} would restart, and changes nothing. */
    List<String> previewRelease(String kar, @Nullable String timeout);

    /** The steps of this node's latest installation, each with its time. The text of the last one starts with OK: or FAILED:. */
    List<String> installationProgress();

    /** Recovers from quorum loss on this node; a dry run unless {@code confirmed}. */
    String forceRecover(boolean confirmed);

    /** See {@link NodeAdmin#deleteKeptFiles}. */
    String deleteKeptFiles(String directory);
    /** Writes a backup on this node. */
    String backup(Path directory, Consumer<String> progress);
    /** Loads a backup from this node's disk. */
    String restore(Path backup, Selection selection, boolean append, Consumer<String> progress);
    /** Loads JSON Lines from this node's disk. */
    String importLines(Path file, boolean append, Consumer<String> progress);
    /** See {@link NodeSetup#apply}. If the node restarts, this service is closed when the call returns. */
    List<String> applySetupFile(Path file, NodeSetup.ExistingData data);
    /** Runs and audits a change that a channel makes itself, such as creating certificates. */
    String audited(String action, String target, Supplier<String> change);

    /** Makes all later fencing tokens greater than a floor. */
    String raiseTokens(long floor);

    /** Refuses the renewals of a lock that is held with this token, or with any if it is 0. */
    String breakLock(String name, long token);
}

package io.ngrid.spi.view;

import io.ngrid.api.NGridNode;
import io.ngrid.api.NodeId;
import io.ngrid.spi.storage.StorageReport;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A running node, for management and shell; a service in OSGi, beside the {@link NGridNode}. */
public interface NodeView {
    /**
     * What the node last published about itself, at most a second old. Never blocks, never does I/O.
     *
     * @return the status
     */
    NodeStatus status();

    /**
     * What the node knows of itself now, for a person who has just changed something: with everything that was acknowledged to
     * anybody before the call. Waits for that, about a second at most; then, and without a leader, it is what the node has.
     *
     * @return the status
     */
    default NodeStatus statusNow() {
        return status();
    }

    /**
     * Reads all files of the node, as far as they are known to be written, beside all else, and changes nothing. Takes as long
     * as reading them takes.
     *
     * @return what was found
     * @throws IllegalStateException if there is nothing to verify yet, they are being verified, or the caller is interrupted
     * @throws io.ngrid.api.NodeClosedException if the node is closed meanwhile
     * @throws io.ngrid.spi.storage.StorageException if a directory cannot be read, or files were closed meanwhile
     */
    StorageReport verify();

    /**
     * Has this node, which must lead, hand the leadership over [E6]; returns when another one leads. Callers wait meanwhile, and
     * none fails. For ten minutes the leadership then stays where it is, unless this node is started again or that one fails.
     *
     * @param to the voter that is to lead, or null for the highest that is ready
     * @return who leads now, which may be the one that did if it was asked for
     * @throws IllegalStateException if it came to nothing, for the reason that is told, or the caller is interrupted
     * @throws io.ngrid.api.NodeClosedException if the node is closed meanwhile
     */
    Transferred transferLeadership(@Nullable NodeId to);

    /**
     * Has the cluster use at once what all of its nodes know by now, without waiting for {@code upgrade.settle} [U1]. No node can
     * go back to an older version afterwards. Only at the leader.
     *
     * @param withoutAbsent whether not to wait for voters that are away either, since one has lost its disk: those that come back
     *     with an older version are refused until they are upgraded
     * @return what it does, as a sentence
     * @throws IllegalStateException if a node still runs an older version, or another one leads, as it says
     * @throws io.ngrid.api.NodeClosedException if the node is closed
     */
    String upgrade(boolean withoutAbsent);

    /**
     * Files that the running node has refused to reload, such as an expired certificate. Does not block.
     *
     * @return the reason for each
     */
    default List<String> refusedFiles() {
        return List.of();
    }

    /**
     * Makes a learner a voter [M2], also in the place of the storage that its node had before [M4]. Returns when that is done. Only
     * at the leader.
     *
     * @param node the learner
     * @return what was done, as a sentence
     * @throws IllegalStateException if it cannot be done now, for the reason that is told
     * @throws io.ngrid.api.NodeClosedException if the node is closed
     */
    String promote(NodeId node);

    /**
     * Takes a node out of the cluster [M5]. Returns when that is done. Only at the leader, which may be that node.
     *
     * @param node a voter or a learner
     * @return what was done, as a sentence
     * @throws IllegalStateException if it cannot be done now, for the reason that is told
     * @throws io.ngrid.api.NodeClosedException if the node is closed
     */
    String remove(NodeId node);

    /**
     * Sets on how many disks a write is before it is acknowledged [M3]. Returns when that is done. Only at the leader.
     *
     * @param value 1 to the number of voters, or 0 for a majority
     * @return what was done, as a sentence
     * @throws IllegalStateException if it cannot be done now, for the reason that is told
     * @throws io.ngrid.api.NodeClosedException if the node is closed
     */
    String replicationQuorum(int value);

    /**
     * Has this node go on alone, as a new cluster, when its cluster can never have a quorum again [M7]. It does so at its next start.
     *
     * @param really false to change nothing, and only say where the logs of all voters end and what may be lost
     * @return what there is, or what happens next
     * @throws IllegalStateException if there is a leader, or one can be elected, or another node that can be reached has more
     * @throws io.ngrid.api.NodeClosedException if the node is closed
     * @throws io.ngrid.spi.storage.StorageException if it cannot be noted on the disk
     */
    String forceRecover(boolean really);

    /**
     * Who has which elements of a queue. Waits for the cluster.
     *
     * @param queue name of the queue
     * @return the elements in flight whose leases end first, 100 at most
     * @throws io.ngrid.api.NGridException if the cluster does not answer, or there is no such queue
     */
    List<HeldElement> held(String queue);

    /**
     * Writes a backup: one instant of all queues and maps, while the cluster works. It has everything that was acknowledged to
     * anybody before the call, and of every producer the first elements that it offered, without a gap. On any node.
     *
     * @param directory where to; must not exist, its parent must
     * @param progress told now and then how far it is, by the calling thread
     * @return what was written, as a sentence
     * @throws IllegalArgumentException if the directory is not as it has to be
     * @throws IllegalStateException if the node cannot do it now, or the caller is interrupted
     * @throws io.ngrid.api.NGridException if the cluster does not answer
     * @throws io.ngrid.spi.storage.StorageException if it cannot be written, or a file of the node is damaged. After any
     *     exception nothing is left in the directory
     */
    String backup(Path directory, Consumer<String> progress);

    /**
     * Puts queues and maps of a backup into the running cluster, in their order. Nothing is changed if the backup is damaged, or
     * the cluster cannot take them.
     *
     * @param backup the backup, or the data directory of a node that is not running
     * @param selection which queues and maps
     * @param append whether those here may have elements and entries already, to which these are added
     * @param progress told now and then how far it is, by the calling thread
     * @return what was done, as a sentence
     * @throws IllegalArgumentException if the backup, the selection or what is here is not as it has to be; nothing was changed
     * @throws IllegalStateException if it ended in the middle, as the message says
     * @throws io.ngrid.api.NGridException if the cluster does not answer
     * @throws io.ngrid.spi.storage.StorageException if a file is damaged or cannot be read
     */
    String restore(Path backup, Selection selection, boolean append, Consumer<String> progress);

    /**
     * Puts the queues and maps of a file of JSON Lines into the running cluster, in their order, as {@link #restore} does.
     *
     * @param file the file, as {@code bin/ngrid-export} writes it
     * @param append as for {@link #restore}
     * @param progress told now and then how far it is, by the calling thread
     * @return what was done, as a sentence
     * @throws IllegalArgumentException if a line or what is here is not as it has to be; nothing was changed
     * @throws IllegalStateException if it ended in the middle, as the message says
     * @throws io.ngrid.api.NGridException if the cluster does not answer
     */
    String importLines(Path file, boolean append, Consumer<String> progress);

    /**
     * The node itself, for operations.
     *
     * @return the node
     */
    NGridNode node();
}

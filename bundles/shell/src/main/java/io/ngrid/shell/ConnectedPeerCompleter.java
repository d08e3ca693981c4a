package io.ngrid.shell;

import io.ngrid.spi.view.NodeStatus;
import java.util.List;
import org.apache.karaf.shell.api.action.lifecycle.Service;

/** Completes the IDs of connected peers, which include learners and nodes that have lost their disks. */
@Service
public final class ConnectedPeerCompleter extends StatusCompleter {
    @Override
    List<String> names(NodeStatus status) {
        return status.peers().stream()
                .filter(NodeStatus.PeerView::connected)
                .map(peer -> peer.node().value())
                .toList();
    }
}

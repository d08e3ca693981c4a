package io.ngrid.shell;

import io.ngrid.api.NodeId;
import io.ngrid.spi.view.NodeStatus;
import java.util.List;
import java.util.stream.Stream;
import org.apache.karaf.shell.api.action.lifecycle.Service;

/** Completes the IDs of this node and its connected peers, which include learners and nodes that have lost their disks. */
@Service
public final class ConnectedPeerCompleter extends StatusCompleter {
    @Override
    List<String> names(NodeStatus status) {
        Stream<NodeId> peers =
                status.peers().stream().filter(NodeStatus.PeerView::connected).map(NodeStatus.PeerView::node);
        return Stream.concat(Stream.of(status.node()), peers).map(NodeId::value).toList();
    }
}

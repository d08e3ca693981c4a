package io.ngrid.shell;

import io.ngrid.api.NodeId;
import io.ngrid.spi.view.NodeStatus;
import java.util.List;
import java.util.stream.Stream;
import org.apache.karaf.shell.api.action.lifecycle.Service;

/** Completes the IDs of this node and its known peers. */
@Service
public final class PeerCompleter extends StatusCompleter {
    @Override
    List<String> names(NodeStatus status) {
        return Stream.concat(Stream.of(status.node()), status.peers().stream().map(NodeStatus.PeerView::node))
                .map(NodeId::value)
                .toList();
    }
}

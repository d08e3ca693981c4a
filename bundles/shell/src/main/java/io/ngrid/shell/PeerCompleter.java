package io.ngrid.shell;

import io.ngrid.spi.view.NodeStatus;
import java.util.List;
import org.apache.karaf.shell.api.action.lifecycle.Service;

/** Completes the IDs of all known peers. */
@Service
public final class PeerCompleter extends StatusCompleter {
    @Override
    List<String> names(NodeStatus status) {
        return status.peers().stream().map(peer -> peer.node().value()).toList();
    }
}

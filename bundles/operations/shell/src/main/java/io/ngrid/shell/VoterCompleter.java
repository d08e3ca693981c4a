package io.ngrid.shell;

import io.ngrid.api.NodeId;
import io.ngrid.spi.view.NodeStatus;
import java.util.List;
import org.apache.karaf.shell.api.action.lifecycle.Service;

/** Completes the IDs of the voters other than the leader, which are the possible targets of a leadership transfer. */
@Service
public final class VoterCompleter extends StatusCompleter {
    @Override
    List<String> names(NodeStatus status) {
        return status.voters().stream()
                .filter(voter -> !voter.equals(status.leader()))
                .map(NodeId::value)
                .toList();
    }
}

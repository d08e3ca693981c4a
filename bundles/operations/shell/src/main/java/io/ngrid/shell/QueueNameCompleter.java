package io.ngrid.shell;

import io.ngrid.spi.view.NodeStatus;
import java.util.List;
import org.apache.karaf.shell.api.action.lifecycle.Service;

@Service
public final class QueueNameCompleter extends StatusCompleter {
    @Override
    List<String> names(NodeStatus status) {
        return status.queues().stream().map(NodeStatus.QueueView::name).toList();
    }
}

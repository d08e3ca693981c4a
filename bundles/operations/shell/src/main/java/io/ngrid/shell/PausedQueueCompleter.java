package io.ngrid.shell;

import io.ngrid.spi.view.NodeStatus;
import java.util.List;
import org.apache.karaf.shell.api.action.lifecycle.Service;

/** Completes the names of paused queues. */
@Service
public final class PausedQueueCompleter extends StatusCompleter {
    @Override
    List<String> names(NodeStatus status) {
        return status.queues().stream()
                .filter(NodeStatus.QueueView::paused)
                .map(NodeStatus.QueueView::name)
                .toList();
    }
}

package io.ngrid.shell;

import io.ngrid.spi.view.NodeStatus;
import java.util.List;
import org.apache.karaf.shell.api.action.lifecycle.Service;

@Service
public final class TopicNameCompleter extends StatusCompleter {
    @Override
    List<String> names(NodeStatus status) {
        return status.topics().stream().map(NodeStatus.TopicView::name).toList();
    }
}

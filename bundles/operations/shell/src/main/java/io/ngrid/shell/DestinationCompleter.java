package io.ngrid.shell;

import io.ngrid.spi.view.NodeStatus;
import java.util.List;
import java.util.stream.Stream;
import org.apache.karaf.shell.api.action.lifecycle.Service;

@Service
public final class DestinationCompleter extends StatusCompleter {
    @Override
    List<String> names(NodeStatus status) {
        return Stream.concat(
                        status.queues().stream().map(NodeStatus.QueueView::name),
                        status.topics().stream().map(NodeStatus.TopicView::name))
                .toList();
    }
}

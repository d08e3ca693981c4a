package io.ngrid.shell;

import io.ngrid.spi.Units;
import io.ngrid.spi.admin.QueueSummary;
import java.util.List;
import org.apache.karaf.shell.api.action.Argument;
import org.apache.karaf.shell.api.action.Command;
import org.apache.karaf.shell.api.action.Completion;
import org.apache.karaf.shell.api.action.lifecycle.Service;

@Service
@Command(
        scope = "ngrid",
        name = "topic-delete",
        description = "Deletes a topic with its subscriptions and their elements on all nodes")
public final class TopicDeleteCommand extends ConfirmedCommand {
    @Argument(index = 0, name = "topic", required = true, description = "Name of the topic")
    @Completion(TopicNameCompleter.class)
    @Destination
    private String topic;

    @Override
    void run(Output out) {
        List<QueueSummary> durable = topics().summary(topic).durableSubscriptions();
        long elements =
                durable.stream().mapToLong(queue -> queue.size() + queue.dead()).sum();
        confirm(
                "Delete topic " + topic + " and its " + Units.count(durable.size(), "durable subscription") + " with "
                        + Units.count(elements, "element") + " on all nodes",
                () -> topics().delete(topic, true),
                out);
    }
}

package io.ngrid.shell;

import io.ngrid.spi.admin.TopicSummary;
import java.util.Map;
import org.apache.karaf.shell.api.action.Argument;
import org.apache.karaf.shell.api.action.Command;
import org.apache.karaf.shell.api.action.Completion;
import org.apache.karaf.shell.api.action.lifecycle.Service;

@Service
@Command(
        scope = "ngrid",
        name = "topic-info",
        description = "Shows the settings, statistics and subscriptions of a topic")
public final class TopicInfoCommand extends TableCommand {
    @Argument(index = 0, name = "topic", required = true, description = "Name of the topic")
    @Completion(TopicNameCompleter.class)
    @Destination
    private String topic;

    private record Info(TopicSummary topic, Map<String, String> settings) {}

    @Override
    void run(Output out) {
        TopicSummary summary = topics().summary(topic);
        Map<String, String> settings = topics().settings(topic);
        report(
                out,
                new Info(summary, settings),
                () -> print(out, TopicTables.details(summary, settings), TopicTables.subscriptions(summary)));
    }
}

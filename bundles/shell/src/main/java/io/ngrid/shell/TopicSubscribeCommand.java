package io.ngrid.shell;

import java.util.List;
import org.apache.karaf.shell.api.action.Argument;
import org.apache.karaf.shell.api.action.Command;
import org.apache.karaf.shell.api.action.Completion;
import org.apache.karaf.shell.api.action.Option;
import org.apache.karaf.shell.api.action.lifecycle.Service;
import org.jspecify.annotations.Nullable;

@Service
@Command(
        scope = "ngrid",
        name = "topic-subscribe",
        description = "Creates a durable subscription, which is the queue TOPIC.NAME")
public final class TopicSubscribeCommand extends NodeCommand {
    @Argument(index = 0, name = "topic", required = true, description = "Name of the topic")
    @Completion(TopicNameCompleter.class)
    private String topic;

    @Argument(index = 1, name = "name", required = true, description = "Name of the subscription")
    private String name;

    @Option(name = "--filter", description = QueueSettingsCommand.FILTER_HELP)
    private @Nullable String filter;

    @Option(
            name = SettingsOptions.SETTING,
            multiValued = true,
            description = "Any key of a queue's configuration file with its value, as 'KEY=VALUE'; may be repeated")
    private @Nullable List<String> pairs;

    @Override
    String role() {
        return "manager";
    }

    @Override
    void run(Output out) {
        SettingsOptions options = new SettingsOptions().with("filter", filter).withPairs(pairs);
        out.print(SettingsOptions.creationResult(
                out, options.applyTo(settings -> topics().subscribe(topic, name, settings))));
    }
}

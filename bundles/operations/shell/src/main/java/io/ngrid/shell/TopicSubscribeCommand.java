package io.ngrid.shell;

import org.apache.karaf.shell.api.action.Argument;
import org.apache.karaf.shell.api.action.Command;
import org.apache.karaf.shell.api.action.Completion;
import org.apache.karaf.shell.api.action.lifecycle.Service;

@Service
@Command(
        scope = "ngrid",
        name = "topic-subscribe",
        description = "Creates a durable subscription, which is the queue TOPIC.NAME")
public final class TopicSubscribeCommand extends SubscriptionSettingsCommand {
    @Argument(index = 0, name = "topic", required = true, description = "Name of the topic")
    @Completion(TopicNameCompleter.class)
    @Destination
    private String topic;

    @Argument(index = 1, name = "name", required = true, description = "Name of the subscription")
    @Destination
    private String name;

    @Override
    void run(Output out) {
        out.print(SettingsOptions.creationResult(
                out, options().applyTo(settings -> topics().subscribe(topic, name, settings))));
    }
}

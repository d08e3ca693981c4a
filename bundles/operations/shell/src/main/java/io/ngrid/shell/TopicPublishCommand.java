package io.ngrid.shell;

import org.apache.karaf.shell.api.action.Argument;
import org.apache.karaf.shell.api.action.Command;
import org.apache.karaf.shell.api.action.Completion;
import org.apache.karaf.shell.api.action.lifecycle.Service;

@Service
@Command(
        scope = "ngrid",
        name = "topic-publish",
        description = "Publishes a text element to the subscriptions of a topic")
public final class TopicPublishCommand extends OfferOptionsCommand {
    @Argument(index = 0, name = "topic", required = true, description = "Name of the topic")
    @Completion(TopicNameCompleter.class)
    @Destination
    private String topic;

    @Argument(index = 1, name = "text", required = true, description = "The element")
    private String text;

    @Override
    void run(Output out) {
        out.print(options().applyTo(options -> topics().publish(topic, text, options)));
    }
}

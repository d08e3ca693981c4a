package io.ngrid.shell;

import org.apache.karaf.shell.api.action.Argument;
import org.apache.karaf.shell.api.action.Command;
import org.apache.karaf.shell.api.action.Completion;
import org.apache.karaf.shell.api.action.lifecycle.Service;

@Service
@Command(
        scope = "ngrid",
        name = "topic-set",
        description = "Changes the settings of a topic on all nodes: its codec only while it has no subscriptions")
public final class TopicSetCommand extends TopicSettingsCommand {
    @Argument(index = 0, name = "topic", required = true, description = "Name of the topic")
    @Completion(TopicNameCompleter.class)
    @Destination
    private String topic;

    @Override
    void run(Output out) {
        out.print(options().applyTo(settings -> topics().set(topic, settings)).text());
    }
}

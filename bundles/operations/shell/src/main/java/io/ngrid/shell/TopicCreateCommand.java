package io.ngrid.shell;

import org.apache.karaf.shell.api.action.Argument;
import org.apache.karaf.shell.api.action.Command;
import org.apache.karaf.shell.api.action.lifecycle.Service;

@Service
@Command(
        scope = "ngrid",
        name = "topic-create",
        description = "Creates a topic on all nodes, even if a topic of that name was deleted")
public final class TopicCreateCommand extends TopicSettingsCommand {
    @Argument(index = 0, name = "topic", required = true, description = "Name of the topic")
    @Destination
    private String topic;

    @Override
    void run(Output out) {
        out.print(SettingsOptions.creationResult(out, options().applyTo(settings -> topics().create(topic, settings))));
    }
}

package io.ngrid.shell;

import org.apache.karaf.shell.api.action.Completion;
import org.apache.karaf.shell.api.action.Option;
import org.apache.karaf.shell.support.completers.StringsCompleter;
import org.jspecify.annotations.Nullable;

/** A command that takes queue settings as options. */
abstract class QueueSettingsCommand extends SubscriptionSettingsCommand {
    @Option(name = "--codec", description = "Element codec: string, bytes, json, kryo or ngrid.amqp")
    @Completion(
            value = StringsCompleter.class,
            values = {"string", "bytes", "json", "kryo", "ngrid.amqp"})
    private @Nullable String codec;

    @Option(name = "--classes", description = "For codec json or kryo: class names, separated by commas")
    private @Nullable String classes;

    @Option(name = "--topic", description = "Topic that the queue subscribes to; empty for none")
    @Completion(TopicNameCompleter.class)
    private @Nullable String topic;

    @Override
    final SettingsOptions options() {
        return super.options().with("codec", codec).with("classes", classes).with("topic", topic);
    }
}

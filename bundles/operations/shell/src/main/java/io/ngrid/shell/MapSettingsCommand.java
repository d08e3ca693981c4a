package io.ngrid.shell;

import java.util.List;
import org.apache.karaf.shell.api.action.Completion;
import org.apache.karaf.shell.api.action.Option;
import org.apache.karaf.shell.support.completers.StringsCompleter;
import org.jspecify.annotations.Nullable;

/** A command that takes map settings as options. */
abstract class MapSettingsCommand extends NodeCommand {
    @Option(name = "--key-codec", description = "Key codec: string, bytes, json, kryo or ngrid.amqp")
    @Completion(
            value = StringsCompleter.class,
            values = {"string", "bytes", "json", "kryo", "ngrid.amqp"})
    private @Nullable String keyCodec;

    @Option(name = "--key-classes", description = "For key codec json or kryo: class names, separated by commas")
    private @Nullable String keyClasses;

    @Option(name = "--value-codec", description = "Value codec: string, bytes, json, kryo or ngrid.amqp")
    @Completion(
            value = StringsCompleter.class,
            values = {"string", "bytes", "json", "kryo", "ngrid.amqp"})
    private @Nullable String valueCodec;

    @Option(name = "--value-classes", description = "For value codec json or kryo: class names, separated by commas")
    private @Nullable String valueClasses;

    @Option(
            name = "--ttl",
            description = "Default time to live of entries, such as 1h; none for no expiry. Affects only later writes")
    private @Nullable String ttl;

    @Option(name = SettingsOptions.SETTING, multiValued = true, description = SettingsOptions.SETTING_HELP)
    private @Nullable List<String> pairs;

    final SettingsOptions options() {
        return new SettingsOptions()
                .with("key.codec", keyCodec)
                .with("key.classes", keyClasses)
                .with("value.codec", valueCodec)
                .with("value.classes", valueClasses)
                .with("ttl", ttl)
                .withPairs(pairs);
    }
}

package io.ngrid.shell;

import java.util.List;
import org.apache.karaf.shell.api.action.Completion;
import org.apache.karaf.shell.api.action.Option;
import org.apache.karaf.shell.support.completers.StringsCompleter;
import org.jspecify.annotations.Nullable;

/** A command that takes the settings that queues and topics have in common. */
abstract class CodecSettingsCommand extends NodeCommand {
    @Option(name = "--codec", description = "Element codec: string, bytes, json or kryo")
    @Completion(
            value = StringsCompleter.class,
            values = {"string", "bytes", "json", "kryo"})
    private @Nullable String codec;

    @Option(name = "--classes", description = "For codec json or kryo: class names, separated by commas")
    private @Nullable String classes;

    @Option(name = "--dedup-window", description = "Time for which deduplication keys are remembered, such as 1h")
    private @Nullable String dedupWindow;

    @Option(name = SettingsOptions.SETTING, multiValued = true, description = SettingsOptions.SETTING_HELP)
    private @Nullable List<String> pairs;

    SettingsOptions options() {
        return new SettingsOptions()
                .with("codec", codec)
                .with("classes", classes)
                .with("dedup.window", dedupWindow)
                .withPairs(pairs);
    }
}

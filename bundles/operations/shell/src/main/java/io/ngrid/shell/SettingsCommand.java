package io.ngrid.shell;

import java.util.List;
import org.apache.karaf.shell.api.action.Option;
import org.jspecify.annotations.Nullable;

/** A command that takes the settings that queues, topics and subscriptions have in common. */
abstract class SettingsCommand extends NodeCommand {
    @Option(name = "--dedup-window", description = "Time for which deduplication keys are remembered, such as 1h")
    private @Nullable String dedupWindow;

    @Option(name = SettingsOptions.SETTING, multiValued = true, description = SettingsOptions.SETTING_HELP)
    private @Nullable List<String> pairs;

    SettingsOptions options() {
        return new SettingsOptions().with("dedup.window", dedupWindow).withPairs(pairs);
    }
}

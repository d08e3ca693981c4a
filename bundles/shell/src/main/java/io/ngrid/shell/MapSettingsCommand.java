package io.ngrid.shell;

import io.ngrid.api.MapSettings;
import io.ngrid.spi.settings.Value;
import org.apache.karaf.shell.api.action.Option;
import org.jspecify.annotations.Nullable;

/** A command with the settings of a map as options. */
abstract class MapSettingsCommand extends NodeCommand {
    @Option(name = "--key-codec", description = "How keys become bytes: string, bytes or kryo")
    private @Nullable String keyCodec;

    @Option(name = "--key-classes", description = "For key codec kryo: class names, separated by commas")
    private @Nullable String keyClasses;

    @Option(name = "--value-codec", description = "How values become bytes: string, bytes or kryo")
    private @Nullable String valueCodec;

    @Option(name = "--value-classes", description = "For value codec kryo: class names, separated by commas")
    private @Nullable String valueClasses;

    @Option(
            name = "--ttl",
            description = "A value that is put without a time to live goes after so long, such as 1h; none for never")
    private @Nullable String ttl;

    /** Settings as asked for; what is not named stays as it is. */
    final MapSettings changed(MapSettings present) {
        return new MapSettings(
                present.name(),
                keyCodec == null ? present.keyCodec() : keyCodec,
                QueueSettingsCommand.classes(keyClasses, present.keyClasses(), keyCodec, present.keyCodec()),
                valueCodec == null ? present.valueCodec() : valueCodec,
                QueueSettingsCommand.classes(valueClasses, present.valueClasses(), valueCodec, present.valueCodec()),
                ttl == null ? present.ttl() : QueueSettingsCommand.bound("--ttl", Value.DURATION, ttl));
    }
}

package io.ngrid.shell;

import io.ngrid.api.MapSettings;
import io.ngrid.spi.settings.Value;
import org.apache.karaf.shell.api.action.Option;
import org.jspecify.annotations.Nullable;

/** A command that takes map settings as options. */
abstract class MapSettingsCommand extends NodeCommand {
    @Option(name = "--key-codec", description = "Key codec: string, bytes or kryo")
    private @Nullable String keyCodec;

    @Option(name = "--key-classes", description = "For key codec kryo: class names, separated by commas")
    private @Nullable String keyClasses;

    @Option(name = "--value-codec", description = "Value codec: string, bytes or kryo")
    private @Nullable String valueCodec;

    @Option(name = "--value-classes", description = "For value codec kryo: class names, separated by commas")
    private @Nullable String valueClasses;

    @Option(name = "--ttl", description = "Default time to live of entries, such as 1h; none for no expiry")
    private @Nullable String ttl;

    /** Applies the given options. Other settings are unchanged. */
    final MapSettings applyOptions(MapSettings current) {
        return new MapSettings(
                current.name(),
                keyCodec == null ? current.keyCodec() : keyCodec,
                QueueSettingsCommand.classes(keyClasses, current.keyClasses(), keyCodec, current.keyCodec()),
                valueCodec == null ? current.valueCodec() : valueCodec,
                QueueSettingsCommand.classes(valueClasses, current.valueClasses(), valueCodec, current.valueCodec()),
                ttl == null ? current.ttl() : QueueSettingsCommand.parseLimit("--ttl", Value.DURATION, ttl));
    }
}

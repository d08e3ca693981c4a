package io.ngrid.spi.settings;

import io.ngrid.api.DeliverySettings;
import io.ngrid.api.QueueSettings;
import org.jspecify.annotations.Nullable;

/**
 * A queue setting that {@link DeliverySettings#options} holds as text, so that the API does not have to know it.
 *
 * @param <T> the type of its value
 */
public final class QueueOption<T> {
    private final Setting<QueueSettings, T> setting;

    /** Creates an option that {@code none} removes. */
    QueueOption(String key, Class<T> type, Value<T> parser) {
        setting = declare(key, type, parser).orNone();
    }

    QueueOption(String key, Class<T> type, Value<T> parser, T defaultValue) {
        setting = declare(key, type, parser).byDefault(defaultValue);
    }

    private Setting<QueueSettings, T> declare(String key, Class<T> type, Value<T> parser) {
        return new Setting<QueueSettings, T>(
                        key,
                        Setting.Role.OPTIONAL,
                        type,
                        parser,
                        queue -> get(queue.deliveries()),
                        (queue, value) -> queue.with(with(queue.deliveries(), value)))
                .byKey();
    }

    /** Its entry in {@link Settings#QUEUE}. */
    Setting<QueueSettings, T> setting() {
        return setting;
    }

    /** The key in files and among the options. */
    public String key() {
        return setting.key();
    }

    /** Whether the settings have a value for it. */
    public boolean isSet(DeliverySettings settings) {
        return settings.options().containsKey(key());
    }

    /** Returns the value, or null if it is unset. Throws a {@link SettingException} if its text is invalid. */
    public @Nullable T get(DeliverySettings settings) {
        String text = settings.options().get(key());
        return text == null ? null : setting.parse(text);
    }

    /** Returns a copy of the settings with another value, or without one. Throws a {@link SettingException} if it is invalid. */
    public DeliverySettings with(DeliverySettings settings, @Nullable T value) {
        DeliverySettings changed = settings.withOption(key(), value == null ? null : setting.format(value));
        var _ = get(changed); // the values of an import have passed no parser
        return changed;
    }
}

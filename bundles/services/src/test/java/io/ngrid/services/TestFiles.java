package io.ngrid.services;

import io.ngrid.api.MapSettings;
import io.ngrid.api.QueueSettings;
import io.ngrid.spi.settings.Setting;
import io.ngrid.spi.settings.Settings;
import io.ngrid.spi.settings.SettingsTable;
import java.util.List;

/** Makes the versions of files that have the keys whose values are not the defaults. */
final class TestFiles {
    private TestFiles() {}

    @SuppressWarnings("unchecked")
    static <S> FileVersion<S> file(S settings, String source) {
        SettingsTable<S> table = (SettingsTable<S>)
                (settings instanceof QueueSettings
                        ? Settings.QUEUE
                        : settings instanceof MapSettings ? Settings.MAP : Settings.TOPIC);
        S defaults = table.defaults(table.name(settings));
        List<String> keys = table.values().stream()
                .filter(setting -> !setting.text(settings).equals(setting.text(defaults)))
                .map(Setting::key)
                .toList();
        return new FileVersion<>(settings, keys, source, () -> settings, List.of(), true);
    }
}

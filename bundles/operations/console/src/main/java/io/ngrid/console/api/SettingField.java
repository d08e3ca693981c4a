package io.ngrid.console.api;

import io.ngrid.spi.settings.Setting;
import io.ngrid.spi.settings.SettingsTable;
import java.util.List;

/**
 * Describes a setting of queues, topics or maps, so that a client can build a form.
 *
 * @param defaultValue the value of one for which nothing is specified
 * @param open whether values other than the choices are valid
 */
record SettingField(String key, String description, String defaultValue, List<String> choices, boolean open) {
    static <S> List<SettingField> of(SettingsTable<S> table) {
        S defaults = table.defaults("any");
        return table.all().stream()
                .map(setting -> new SettingField(
                        setting.key(),
                        setting.description(),
                        setting.text(defaults),
                        setting.choices(),
                        setting.choices().isEmpty() || setting.role() == Setting.Role.CODEC))
                .toList();
    }
}

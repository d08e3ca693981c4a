package io.ngrid.node.client;

import io.ngrid.node.command.Action;
import io.ngrid.node.command.CatalogAction;
import io.ngrid.spi.settings.Setting;
import io.ngrid.spi.settings.Settings;
import io.ngrid.spi.settings.SettingsTable;
import java.util.StringJoiner;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Removes the settings from a creation that older nodes would reject. Their declaration sets them after the upgrade. */
final class SupportedSettings {
    private static final Logger LOG = LoggerFactory.getLogger(SupportedSettings.class);

    private SupportedSettings() {}

    static Action of(GridClient client, Action creation) {
        if (client.level() >= creation.level()) {
            return creation;
        }
        return creation instanceof CatalogAction.CreateMap map
                ? new CatalogAction.CreateMap(of(client, Settings.MAP, map.settings()))
                : new CatalogAction.CreateQueue(
                        of(client, Settings.QUEUE, ((CatalogAction.CreateQueue) creation).settings()));
    }

    private static <S> S of(GridClient client, SettingsTable<S> table, S requested) {
        S supported = requested;
        StringJoiner ignored = new StringJoiner(" ", table.kind() + "=" + table.name(requested) + " ", "");
        for (Setting<S, ?> setting : table.optional()) {
            if (setting.level(requested) > client.level()) {
                ignored.add(setting.key() + "=" + setting.text(requested));
                supported = setting.with(supported, null);
            }
        }
        if (!supported.equals(requested) && client.warnings().isNew(ignored.toString())) {
            LOG.warn(
                    "{}: ignored until all nodes support these settings; ngrid:level-raise lists the nodes to upgrade",
                    ignored);
        }
        return supported;
    }
}

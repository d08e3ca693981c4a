package io.ngrid.node.client;

import io.ngrid.api.MapSettings;
import io.ngrid.api.Names;
import io.ngrid.api.Printable;
import io.ngrid.api.QueueSettings;
import io.ngrid.node.command.Action;
import io.ngrid.node.command.Declaration;
import io.ngrid.node.command.DeclarationAction;
import io.ngrid.node.state.CatalogView;
import io.ngrid.node.state.map.MapProfile;
import io.ngrid.node.state.queue.QueueProfile;
import io.ngrid.spi.settings.Setting;
import io.ngrid.spi.settings.Setting.Role;
import io.ngrid.spi.settings.Settings;
import io.ngrid.spi.settings.SettingsDiff;
import io.ngrid.spi.settings.SettingsTable;
import io.ngrid.spi.settings.Topics;
import java.util.List;
import java.util.Objects;
import org.slf4j.LoggerFactory;

/** The declared settings of a queue, topic or map, and what differs between those kinds. */
sealed interface DeclaredObject {
    /** Returns {@code queue}, {@code topic} or {@code map}. */
    String kind();

    /** The name in the state, which is qualified for a topic. */
    String name();

    /** The keys that these settings declare if a program passes them. */
    List<String> keysOfProgram();

    /** Whether a declaration can give it a setting that drops data. */
    default boolean canHaveLimits() {
        return !Names.isTopic(name()) && !Names.isTemporary(name());
    }

    Action declaring(Declaration declaration);

    /** The index at which the object was created; 0 if it does not exist. */
    long created(CatalogView state);

    /** Requires that the object exists. */
    SettingsDiff differences(List<String> keys, CatalogView state);

    /** Logs once where these settings of a client's program differ from the stored ones. It does nothing on a node, which declares them. */
    default void warnOfDifferences(GridClient client) {
        CatalogView catalog = client.catalog();
        if (client.remote() == null || created(catalog) == 0) {
            return;
        }
        SettingsDiff diff = differences(keysOfProgram(), catalog);
        String warning = "event=settings_differ " + kind() + "=" + Names.unqualified(name())
                + ": a client changes no settings, so the stored ones apply. This program has " + diff;
        if (!diff.isEmpty() && client.warnings().isNew(warning)) {
            LoggerFactory.getLogger(GridClient.class).warn("{}", Printable.of(warning));
        }
    }

    /** A program cannot omit the capacity or the policy, so it declares both unless both are the defaults. */
    private static <S> List<String> keys(SettingsTable<S> table, S settings) {
        S defaults = table.defaults(table.name(settings));
        boolean bounded = table.all().stream()
                .anyMatch(setting -> setting.role() == Role.ALWAYS_SET
                        && !setting.text(settings).equals(setting.text(defaults)));
        return table.values().stream()
                .filter(setting -> setting.role() == Role.ALWAYS_SET ? bounded : setting.get(settings) != null)
                .map(Setting::key)
                .toList();
    }

    /** A queue, or a topic in its stored form. */
    record OfQueue(QueueSettings settings) implements DeclaredObject {
        public OfQueue {
            settings = Settings.normalized(settings.withClasses(List.of()));
        }

        @Override
        public String kind() {
            return Names.isTopic(name()) ? "topic" : "queue";
        }

        @Override
        public String name() {
            return settings.name();
        }

        @Override
        public List<String> keysOfProgram() {
            return Names.isTemporary(name()) ? List.of() : keys(Settings.QUEUE, settings);
        }

        @Override
        public Action declaring(Declaration declaration) {
            return new DeclarationAction.DeclareQueue(settings, declaration);
        }

        @Override
        public long created(CatalogView state) {
            QueueProfile queue = state.queue(name());
            return queue == null ? 0 : queue.created();
        }

        @Override
        public SettingsDiff differences(List<String> keys, CatalogView state) {
            QueueSettings stored = Objects.requireNonNull(state.queue(name())).settings();
            return Names.isTopic(name())
                    ? SettingsDiff.ofValues(Settings.TOPIC, keys, Topics.fromQueue(settings), Topics.fromQueue(stored))
                    : SettingsDiff.ofValues(Settings.QUEUE, keys, settings, stored);
        }
    }

    record OfMap(MapSettings settings) implements DeclaredObject {
        public OfMap {
            settings = settings.withClasses(List.of(), List.of());
        }

        @Override
        public String kind() {
            return "map";
        }

        @Override
        public String name() {
            return settings.name();
        }

        @Override
        public List<String> keysOfProgram() {
            return keys(Settings.MAP, settings);
        }

        @Override
        public Action declaring(Declaration declaration) {
            return new DeclarationAction.DeclareMap(settings, declaration);
        }

        @Override
        public long created(CatalogView state) {
            MapProfile map = state.map(name());
            return map == null ? 0 : map.created();
        }

        @Override
        public SettingsDiff differences(List<String> keys, CatalogView state) {
            return SettingsDiff.ofValues(
                    Settings.MAP,
                    keys,
                    settings,
                    Objects.requireNonNull(state.map(name())).settings());
        }
    }
}

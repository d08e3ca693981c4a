package io.ngrid.spi.settings;

import io.ngrid.api.ConfigurationException;
import io.ngrid.spi.settings.Setting.Role;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * All settings of a queue, of a topic, or of a map. The instances are in {@link Settings}.
 *
 * @param <S> the record that holds the settings
 */
public final class SettingsTable<S> {
    private static final String CLASS_ENTRY = "[^\\s=,]+(\\s*=\\s*[^\\s=,]+)?";

    /** The two settings that select a codec. */
    public record CodecKeys<S>(Setting<S, String> codec, Setting<S, List<String>> classes) {
        /** The name of the codec. */
        public String codec(S settings) {
            return Objects.requireNonNull(codec.get(settings));
        }

        /** The class list of the codec. */
        public List<String> classes(S settings) {
            return Objects.requireNonNull(classes.get(settings));
        }

        /** Whether the codec can have a class list. */
        public boolean takesClasses(S settings) {
            return !List.of("string", "bytes", "ngrid.amqp").contains(codec(settings));
        }
    }

    private final String kind;
    private final Function<S, String> name;
    private final Function<String, S> defaults;
    private final List<CodecKeys<S>> codecs;
    private final List<Setting<S, ?>> all;
    private final List<Setting<S, ?>> values;
    private final List<Setting<S, ?>> optional;

    SettingsTable(
            String kind,
            Function<S, String> name,
            Function<String, S> defaults,
            List<CodecKeys<S>> codecs,
            List<Setting<S, ?>> others) {
        this.kind = kind;
        this.name = name;
        this.defaults = defaults;
        this.codecs = codecs;
        Stream<Setting<S, ?>> ofCodecs = codecs.stream().flatMap(keys -> Stream.of(keys.codec(), keys.classes()));
        all = Stream.concat(ofCodecs, others.stream()).toList();
        values = others;
        optional = others.stream()
                .filter(setting -> setting.role() != Role.ALWAYS_SET)
                .toList();
    }

    /** Returns {@code queue}, {@code topic} or {@code map}. */
    public String kind() {
        return kind;
    }

    /** Returns the name of the queue or map. */
    public String name(S settings) {
        return name.apply(settings);
    }

    /** Returns the settings of a queue or map for which nothing is specified. */
    public S defaults(String name) {
        return defaults.apply(name);
    }

    /** The codec of a queue, or the key and value codecs of a map. */
    public List<CodecKeys<S>> codecs() {
        return codecs;
    }

    /** All settings, in the order in which they are displayed. */
    public List<Setting<S, ?>> all() {
        return all;
    }

    /** All settings except the codecs and their class lists. */
    public List<Setting<S, ?>> values() {
        return values;
    }

    /** The keys of those {@link #values} that a file specifies, even if it is as {@code none} or as the default. */
    public List<String> keysIn(ConfigFile file) {
        return values.stream()
                .map(Setting::key)
                .filter(key -> !file.delivered(key).isBlank())
                .toList();
    }

    /** The settings that can be unset, and that need a feature level. */
    public List<Setting<S, ?>> optional() {
        return optional;
    }

    /** All settings, for an output with an established order: those with the given keys first, then the others. */
    public List<Setting<S, ?>> startingWith(String... keys) {
        return Stream.concat(Stream.of(keys).map(this::get), all.stream())
                .distinct()
                .toList();
    }

    Setting<S, ?> get(String key) {
        return all.stream().filter(each -> each.key().equals(key)).findAny().orElseThrow();
    }

    /** The feature level from which the cluster can store these settings [U1]. */
    public int level(S settings) {
        return optional.stream()
                .mapToInt(setting -> setting.level(settings))
                .max()
                .orElse(0);
    }

    /** Returns the settings with each unset one taken from a fallback. */
    public S orElse(S settings, S fallback) {
        S result = settings;
        for (Setting<S, ?> setting : optional) {
            if (setting.get(settings) == null) {
                result = setting.with(result, setting.get(fallback));
            }
        }
        return result;
    }

    /** Returns the same settings for a queue or map with another name. */
    public S renamed(S settings, String newName) {
        S result = defaults(newName);
        for (Setting<S, ?> setting : all) {
            result = setting.with(result, setting.get(settings));
        }
        return result;
    }

    /**
     * Reads a configuration file. Keys that it omits stay unset, because another node's file may set them.
     *
     * @throws ConfigurationException if the file is invalid
     */
    public S read(ConfigFile file) {
        Value<String> names = Settings.name(kind);
        String declared = file.read("name", names);
        // A missing name is reported last, because a mistyped key explains it.
        S settings = defaults(Objects.requireNonNullElse(declared, kind));
        for (Setting<S, ?> setting : all) {
            Object value = setting.read(file);
            settings = value == null ? settings : setting.with(settings, value);
        }
        for (CodecKeys<S> keys : codecs) {
            checkClasses(file, keys, settings);
        }
        file.refuseOtherKeys();
        checkRequired(file, settings);
        if (declared == null) {
            throw file.refused("name", "", names.allowed());
        }
        return settings;
    }

    /** Reads a file that may be invalid, without the keys that are. */
    public S readValidKeys(ConfigFile file, String declared) {
        S settings = defaults(declared);
        for (Setting<S, ?> setting : all) {
            try {
                Object value = setting.read(file);
                settings = value == null ? settings : setting.with(settings, value);
            } catch (ConfigurationException _) {
                // The caller has reported the file.
            }
        }
        return settings;
    }

    /** Refuses a file with a setting that has no effect without another one. */
    public void checkRequired(ConfigFile file, S settings) {
        for (Setting<S, ?> setting : optional) {
            if (lacksRequired(setting, settings)) {
                String value = setting.requiredValue() == null ? "" : " = " + setting.requiredValue();
                throw file.refused(
                        setting.key(), setting.text(settings), "only together with " + setting.required() + value);
            }
        }
    }

    boolean lacksRequired(Setting<S, ?> setting, S settings) {
        String required = setting.required();
        if (required == null || setting.text(settings).equals(setting.text(defaults(kind)))) {
            return false;
        }
        return setting.requiredValue() == null
                ? get(required).get(settings) == null
                : !get(required).text(settings).equals(setting.requiredValue());
    }

    private void checkClasses(ConfigFile file, CodecKeys<S> keys, S settings) {
        Setting<S, ?> classes = keys.classes();
        for (String entry : keys.classes(settings)) {
            if (!keys.takesClasses(settings)) {
                String allowed = "only with " + keys.codec().key() + " = kryo, json or a codec service";
                throw file.refused(classes.key(), classes.text(settings), allowed);
            }
            if (!entry.matches(CLASS_ENTRY)) {
                throw file.refused(classes.key(), entry, classes.parser().allowed());
            }
        }
    }
}

package io.ngrid.spi.gateway;

import io.ngrid.api.Names;
import io.ngrid.api.QueueSettings;
import io.ngrid.spi.settings.ConfigFile;
import io.ngrid.spi.settings.Escapes;
import io.ngrid.spi.settings.Setting;
import io.ngrid.spi.settings.Settings;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The settings for the queues and subscriptions that clients create under some addresses.
 *
 * @param values those of a queue whose name and codec have no meaning
 */
public record Policy(String pattern, QueueSettings values) {
    private static final List<Setting<QueueSettings, ?>> SETTINGS = Settings.QUEUE.all().stream()
            .filter(setting -> !Set.of("codec", "classes", "dead.letters", "topic", "filter", "policy")
                    .contains(setting.key()))
            .toList();

    /** NGrid's tools keep their state in such queues, and a time to live or a capacity would lose it. */
    private static final String OWN_QUEUES = "ngrid.";

    private static final Pattern DEAD_LETTER_PATTERN = Pattern.compile(".*[.*]dlq\\**");

    private static final QueueSettings DEFAULTS = Settings.QUEUE.defaults("policy");

    /** Reads the keys of a policy's file. Throws {@link io.ngrid.api.ConfigurationException} if one is unknown or invalid. */
    public static Policy read(ConfigFile file) {
        String pattern = file.read("pattern", Settings.PATTERN);
        QueueSettings values = DEFAULTS;
        for (Setting<QueueSettings, ?> setting : SETTINGS) {
            Object value = setting.read(file);
            values = value == null ? values : setting.with(values, value);
        }
        file.refuseOtherKeys();
        Settings.QUEUE.checkRequired(file, values);
        if (pattern == null) {
            throw file.refused("pattern", "", Settings.PATTERN.allowed());
        }
        return new Policy(pattern, values);
    }

    /** Whether the pattern is meant for dead-letter queues, to which no policy applies. */
    public boolean targetsDeadLetters() {
        return DEAD_LETTER_PATTERN.matcher(pattern).matches();
    }

    /** Whether the pattern matches the address of a queue, or that of the topic to which it subscribes. */
    boolean covers(QueueSettings queue) {
        String topic = queue.deliveries().topic();
        return !queue.name().startsWith(OWN_QUEUES)
                && (covers(Names.unqualified(queue.name())) || (topic != null && covers(topic)));
    }

    /** As with roles, a pattern sees an escaped name only if it contains an escape itself. */
    private boolean covers(String name) {
        return Wildcards.matches(pattern, Escapes.toAddress(name))
                || (pattern.contains("_x") && Wildcards.matches(pattern, name));
    }

    /**
     * Returns the settings of a queue or topic under this policy. Those that the policy omits have their defaults.
     */
    public QueueSettings applyTo(QueueSettings queue) {
        if (Names.isTopic(queue.name())) {
            return queue.with(
                    queue.deliveries().withDedupWindow(values.deliveries().dedupWindow()));
        }
        QueueSettings result = queue;
        for (Setting<QueueSettings, ?> setting : SETTINGS) {
            result = setting.with(result, setting.get(values));
        }
        return result.with(result.deliveries().withPolicy(pattern));
    }

    /** Whether a queue has a setting that this policy would change, other than a default. */
    public boolean wouldOverride(QueueSettings queue) {
        return SETTINGS.stream()
                .anyMatch(setting -> !setting.text(queue).equals(setting.text(DEFAULTS))
                        && !setting.text(queue).equals(setting.text(values)));
    }

    /** Returns the settings by key. It omits defaults, which later releases may add to. */
    public Map<String, String> settings() {
        Map<String, String> settings = new LinkedHashMap<>();
        SETTINGS.stream()
                .filter(setting -> !Objects.equals(setting.effective(values), setting.effective(DEFAULTS)))
                .forEach(setting -> settings.put(setting.key(), setting.text(values)));
        return settings;
    }

    /** Policies with the same effect have the same text, whose digest nodes compare. */
    @Override
    public String toString() {
        return settings().entrySet().stream()
                .map(setting -> " " + setting.getKey() + "=" + setting.getValue())
                .collect(Collectors.joining("", pattern, ""));
    }
}

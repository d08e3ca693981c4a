package io.ngrid.api;

import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The cluster-wide settings of a topic. Its subscriptions have the same codec and classes.
 *
 * @param name the name of the topic; see {@link Names}. A queue or map may have the same name
 * @param codec the name of the codec
 * @param classes the names of the classes that are registered with the codec; new classes may only be appended
 * @param dedupWindow how long deduplication keys are remembered, 1 second to 366 days;
 *     {@link DeliverySettings#DEFAULT_DEDUP_WINDOW} if null
 * @since 1.5
 */
public record TopicSettings(
        String name,
        String codec,
        List<String> classes,
        @Nullable Duration dedupWindow) {
    /**
     * Creates and validates the settings.
     *
     * @throws ConfigurationException if a name or the window is invalid
     */
    public TopicSettings {
        Names.check("topic", name);
        Names.check("codec", codec);
        classes = List.copyOf(classes);
        dedupWindow = DeliverySettings.UNSET.withDedupWindow(dedupWindow).dedupWindow();
    }

    /**
     * Returns default settings.
     *
     * @param name the name of the topic
     * @param codec the name of the codec
     * @return the settings
     */
    public static TopicSettings of(String name, String codec) {
        return new TopicSettings(name, codec, List.of(), null);
    }

    /**
     * Returns a copy with the given registered classes.
     *
     * @param changed the names of the classes
     */
    public TopicSettings withClasses(List<String> changed) {
        return new TopicSettings(name, codec, changed, dedupWindow);
    }

    /**
     * Returns a copy with another deduplication window.
     *
     * @param window the window, or null to leave it unset
     */
    public TopicSettings withDedupWindow(@Nullable Duration window) {
        return new TopicSettings(name, codec, classes, window);
    }
}

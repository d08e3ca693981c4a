package io.ngrid.services;

import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * What the files of this container declare for a queue, topic or map.
 *
 * @param keys the keys that it has, except for the codecs and their classes
 * @param completed supplies the settings with those that a subscription takes from its topic, or null while that topic is unknown
 * @param held the files, if they must neither create nor change the object. They then only supply this container's class names
 * @param isSettled false while it may be half-written
 * @param <S> the type of the settings
 */
record FileVersion<S>(
        S settings,
        List<String> keys,
        String source,
        Supplier<@Nullable S> completed,
        List<Supplier<@Nullable S>> held,
        boolean isSettled) {}

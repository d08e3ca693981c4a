package io.ngrid.services;

import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * One valid version of a file that declares a queue, topic or map.
 *
 * @param keys the keys that it has, except for the codecs and their classes
 * @param completed supplies the settings with those that a subscription takes from its topic, or null while that topic is unknown
 * @param mayPropose false if the file must neither create nor change the object, and applies only where the cluster already agrees
 * @param isSettled false while it may be half-written
 * @param <S> the type of the settings
 */
record FileVersion<S>(
        S settings,
        List<String> keys,
        String source,
        Supplier<@Nullable S> completed,
        boolean mayPropose,
        boolean isSettled) {}

package io.ngrid.spring;

import io.ngrid.spi.settings.ConfigFile;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertySource;
import org.springframework.boot.context.properties.source.IterableConfigurationPropertySource;
import org.springframework.boot.origin.OriginLookup;
import org.springframework.core.env.EnumerablePropertySource;
import org.springframework.core.env.SystemEnvironmentPropertySource;

/**
 * A property {@code ngrid.*} in one source.
 *
 * @param path the name without its prefix and index
 * @param index the place in a list, as in {@code [1]}. A single value is a list of one
 * @param variable whether it is an environment variable, whose name may have lost its letter case and separators
 */
record Property(String path, String index, String value, String origin, boolean variable) {
    private static final Pattern NAME = Pattern.compile("(?i)ngrid[._](.+?)(\\[\\d+])?");

    /** The manual's JMS applications and the outbox read these themselves. */
    private static final Pattern OF_OTHERS = Pattern.compile("(?i)nodes|user|password|outbox[._].*");

    /** Only variables get Spring Boot's form of their names, because it would merge the queues {@code a-b} and {@code a_b}. */
    static Stream<Property> in(ConfigurationPropertySource source) {
        if (!(source instanceof IterableConfigurationPropertySource names
                && source.getUnderlyingSource() instanceof EnumerablePropertySource<?> raw)) {
            return Stream.empty();
        }
        boolean variables =
                raw instanceof SystemEnvironmentPropertySource && raw.getName().endsWith("systemEnvironment");
        Stream<Property> written = Stream.of(raw.getPropertyNames())
                .filter(name -> NAME.matcher(name).matches() && (!variables || name.contains(".")))
                .flatMap(name -> of(
                        name,
                        raw.getProperty(name),
                        Objects.toString(OriginLookup.getOrigin(raw, name), raw.getName()),
                        variables));
        Stream<Property> mapped = (variables ? names.stream() : Stream.<ConfigurationPropertyName>empty())
                .flatMap(name -> Stream.ofNullable(source.getConfigurationProperty(name)))
                .flatMap(
                        each -> of(each.getName().toString(), each.getValue(), String.valueOf(each.getOrigin()), true));
        return Stream.concat(written, mapped);
    }

    private static Stream<Property> of(String name, @Nullable Object value, String origin, boolean variable) {
        Matcher parts = NAME.matcher(name);
        if (!parts.matches() || OF_OTHERS.matcher(parts.group(1)).matches()) {
            return Stream.empty();
        }
        String text = value == null ? "" : ConfigFile.text(value);
        // Kubernetes sets these for a service named ngrid.
        boolean ofService =
                variable && (text.startsWith("tcp://") || parts.group(1).matches("service\\..*|port\\[.*"));
        String index = Objects.requireNonNullElse(parts.group(2), "[0]");
        return ofService ? Stream.empty() : Stream.of(new Property(parts.group(1), index, text, origin, variable));
    }

    @Override
    public String toString() {
        return origin + ": ngrid." + path;
    }
}

package io.ngrid.spring;

import io.ngrid.api.ConfigurationException;
import io.ngrid.node.settings.DataFiles;
import io.ngrid.node.settings.NodeSettings;
import io.ngrid.spi.settings.Value;
import io.ngrid.spring.keys.ClientKeys;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;
import org.springframework.boot.context.properties.bind.BindException;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertySource;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.boot.context.properties.source.IterableConfigurationPropertySource;
import org.springframework.boot.context.properties.source.MapConfigurationPropertySource;
import org.springframework.core.NestedExceptionUtils;
import org.springframework.core.env.CompositePropertySource;
import org.springframework.core.env.Environment;

/**
 * Sorts the properties {@code ngrid.*} into sections, and lets Spring Boot's binder read each key. It cannot bind them to a class, because
 * {@code capacity} is both a key and the parent of {@code capacity.bytes}.
 */
final class GridProperties {
    private static final Pattern DECLARATION =
            Pattern.compile("((?i:amqp\\.)?+\\w+)(?:\\.([^.\\[]+)|\\.?\\[([^]]+)])\\.(.+)");

    private record Target(Section section, String key) {
        String name() {
            return section.property(key);
        }
    }

    private final Environment environment;
    private final List<Section> unlabelled = Stream.of(Group.values())
            .filter(group -> !group.isLabelled())
            .map(group -> new Section(group, ""))
            .toList();
    private final List<Section> sections = new ArrayList<>(unlabelled);
    private final List<String> errors = new ArrayList<>();
    private final List<Property> unknown = new ArrayList<>();

    GridProperties(Environment environment) {
        this.environment = environment;
        List<ConfigurationPropertySource> sources = new ArrayList<>();
        ConfigurationPropertySources.get(environment).forEach(sources::add);
        // A variable has lost the spelling of its label, so the other sources must create their sections first.
        sources.stream()
                .flatMap(Property::in)
                .sorted(Comparator.comparing(Property::variable))
                .forEach(this::declare);
        sources.forEach(this::read);
        unknown.stream()
                .filter(this::isRefused)
                .forEach(each -> errors.add(each + " is unknown; " + Group.hint(each.path())));
    }

    /** A misspelt name in a variable must not create a durable object, so variables declare one only together with its codec or topic. */
    private void declare(Property property) {
        if (targets(property).isEmpty()) {
            parsed(property)
                    .filter(target -> !property.variable()
                            || !target.section().group().isDurable()
                            || target.key().matches("(value\\.)?codec|topic"))
                    .ifPresent(target -> sections.add(target.section()));
        }
    }

    /** The key that a property names, in a new section. */
    private static Optional<Target> parsed(Property property) {
        Matcher parts = DECLARATION.matcher(property.path());
        if (!parts.matches()) {
            return Optional.empty();
        }
        String label = Objects.requireNonNullElse(parts.group(2), parts.group(3));
        return Group.of(property.path())
                .filter(Group::isLabelled)
                .flatMap(group -> group.key(parts.group(4)).map(key -> new Target(new Section(group, label), key)));
    }

    /** A variable does not show where its label ends, so it can match the keys of several sections. */
    private List<Target> targets(Property property) {
        Optional<Target> parsed = parsed(property);
        if (property.variable() || parsed.isEmpty()) {
            String name = Group.relaxed("ngrid" + property.path());
            return targets(property.variable() ? sections : unlabelled)
                    .filter(target -> Group.relaxed(target.name()).equals(name))
                    .toList();
        }
        return sections.stream()
                .filter(parsed.get().section()::isSameAs)
                .map(section -> new Target(section, parsed.get().key()))
                .toList();
    }

    private static Stream<Target> targets(List<Section> sections) {
        return sections.stream()
                .flatMap(section -> section.group().keys().stream().map(key -> new Target(section, key)));
    }

    /** Gives all spellings of a key one name, under which the binder finds them. */
    private void read(ConfigurationPropertySource source) {
        Map<Target, Map<String, String>> lists = new LinkedHashMap<>();
        Map<Target, String> origins = new LinkedHashMap<>();
        Property.in(source).forEach(property -> {
            List<Target> targets = targets(property);
            if (targets.isEmpty()) {
                unknown.add(property);
            } else if (targets.size() > 1) {
                errors.add(property + " could belong to "
                        + targets.stream().map(Target::name).toList()
                        + "; set it in a file, or in SPRING_APPLICATION_JSON");
            } else {
                Target target = targets.getFirst();
                String other = lists.computeIfAbsent(target, first -> new LinkedHashMap<>())
                        .putIfAbsent(target.name() + property.index(), property.value());
                String first = origins.putIfAbsent(target, property.origin());
                // A composite, such as that of a configuration server, lists its layers in the order of their
                // precedence.
                if (other != null
                        && !other.equals(property.value())
                        && !(source.getUnderlyingSource() instanceof CompositePropertySource)) {
                    errors.add(property + " has another value in " + first + "; keep only one of them");
                }
            }
        });
        lists.forEach((target, items) -> bind(target, new MapConfigurationPropertySource(items), origins.get(target)));
        if (!(source instanceof IterableConfigurationPropertySource)) {
            targets(sections).forEach(target -> bind(target, source, source.toString()));
        }
    }

    /** The sources are in the order of their precedence, so the first value stays. */
    private void bind(Target target, ConfigurationPropertySource source, @Nullable String origin) {
        if (target.section().has(target.key())) {
            return;
        }
        try {
            new Binder(List.of(source), this::resolved)
                    .bind(ConfigurationPropertyName.adapt(target.name(), '.'), Bindable.listOf(String.class))
                    .ifBound(items -> target.section().put(target.key(), String.join(",", items), origin));
        } catch (BindException e) {
            Throwable cause = NestedExceptionUtils.getMostSpecificCause(e);
            if (target.key().equals(ClientKeys.PASSWORD)) { // the cause repeats the value
                errors.add(origin + ": " + target.name() + " must be one value, whose placeholders can be resolved");
                return;
            }
            errors.add(origin + ": " + target.name() + " is not allowed: " + cause.getMessage()
                    + (cause instanceof IllegalArgumentException ? "" : " Number the items from 0, without a gap."));
        }
    }

    /** The binder's own resolver would keep a placeholder that has no value. */
    private Object resolved(Object value) {
        return value instanceof String text ? environment.resolveRequiredPlaceholders(text) : value;
    }

    /** Other programs share the variables and system properties. But a node whose peers are misspelt would form its own cluster. */
    private boolean isRefused(Property property) {
        return !(property.variable() || property.origin().equals("systemProperties"))
                || (Group.relaxed(property.path()).startsWith("peer") && !node().has("peers"));
    }

    /** Throws a {@link ConfigurationException} that lists the unknown keys, incomplete lists and unresolved placeholders. */
    GridProperties checked() {
        if (!errors.isEmpty()) {
            throw new ConfigurationException(String.join("\n", errors));
        }
        if (isNewNode()) {
            sections.forEach(Section::refuseMistakes);
        }
        return this;
    }

    /** Whether the properties show that the node has no data yet, so that a refusal cannot make any unreachable. */
    private boolean isNewNode() {
        Path directory = node().readFile(file -> file.read(NodeSettings.DATA_DIRECTORY, Value.PATH));
        return node().flag(Group.TEST_NODE, false) || (directory != null && !DataFiles.holdsData(directory));
    }

    void logIgnored() {
        unknown.forEach(property -> LoggerFactory.getLogger(GridProperties.class)
                .warn("{} is ignored, because it is no key of the node, or of a declaration with a codec", property));
    }

    /** Whether the application has no property for the starter, not even a misspelt one. */
    boolean isEmpty() {
        return errors.isEmpty()
                && targets(sections).noneMatch(target -> target.section().has(target.key()));
    }

    Section node() {
        return sections.getFirst();
    }

    Section client() {
        return sections(Group.CLIENT).getFirst();
    }

    Section amqp() {
        return sections(Group.AMQP).getFirst();
    }

    /** A test node replaces the client that the application has in production. */
    boolean wantsClient() {
        return !client().keys().isEmpty() && !node().flag(Group.TEST_NODE, false);
    }

    /** The sections of the AMQP server, its roles and its users that have a value. */
    List<Section> amqpSections() {
        return Stream.of(Group.AMQP, Group.AMQP_ROLE, Group.AMQP_USER)
                .flatMap(group -> sections(group).stream())
                .filter(section -> !section.keys().isEmpty())
                .toList();
    }

    List<String> passwords() {
        return sections.stream().flatMap(section -> section.password().stream()).toList();
    }

    List<Section> sections(Group group) {
        return sections.stream().filter(section -> section.group() == group).toList();
    }
}

package io.ngrid.architecture;

import static io.ngrid.architecture.GeneratedFiles.code;
import static java.util.stream.Collectors.joining;

import io.ngrid.amqp.settings.AmqpSettings;
import io.ngrid.node.schedule.ScheduleFile;
import io.ngrid.node.settings.NodeSettings;
import io.ngrid.spi.gateway.Policy;
import io.ngrid.spi.settings.ConfigKey;
import io.ngrid.spi.settings.ConfigKey.Section;
import io.ngrid.spi.settings.Setting;
import io.ngrid.spi.settings.Settings;
import io.ngrid.spi.settings.SettingsTable;
import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** Derives the shipped configuration files, the OSGi metatypes and the manual's tables from the tables of settings. */
record SettingsGenerator(GeneratedFiles files) {
    private static final String PAGE = "docs/reference/configuration.md";
    private static final String NAME = "name";
    private static final String PATTERN = "pattern";

    /** The manual shows lines to add for these keys. The last line of a key applies, so a shipped one would override a line above it. */
    private static final String COMMENTED_OUT = "node\\.id|host|port|peers|tls\\.(certificate|key|trusted)|backup\\..*"
            + "|storage\\.check\\.interval|replication\\.lag\\.max|text\\.as\\.data";

    void generate() throws ReflectiveOperationException {
        sections("node", NodeSettings.SECTIONS);
        metatype(
                "node/server",
                "node",
                "pid",
                "The NGrid node of this container. Durations require a unit, as in 100ms, 10s, 5m, 1h or 7d.",
                NodeSettings.keys().toList());
        List<Section<?>> amqp = List.copyOf(AmqpSettings.SECTIONS);
        sections("amqp", amqp);
        metatype(
                "messaging/amqp",
                "amqp",
                "pid",
                "The AMQP server of this container. For your own roles, add keys like those of the role admin, such as role.ROLE.send.",
                amqp.stream().flatMap(section -> section.keys().stream()).toList());
        metatype(
                "messaging/amqp",
                "policy",
                "factoryPid",
                "The settings of the queues and durable subscriptions that JMS and AMQP clients create.",
                policyKeys());
        for (String module : List.of("messaging/jms", "messaging/jakarta-jms")) {
            String options = " The other options of Qpid JMS that start with jms. work too.";
            metatype(
                    module,
                    "jms",
                    "pid",
                    "The JMS connection factories of this container." + options,
                    jmsKeys(Set.of()));
            metatype(
                    module,
                    "jms.factory",
                    "factoryPid",
                    "Another JMS connection factory, which needs a name and roles." + options,
                    jmsKeys(Set.of(NAME, "jakarta.name", "roles")));
        }
        declaration(Settings.QUEUE);
        declaration(Settings.TOPIC);
        declaration(Settings.MAP);
        files.putBlock(PAGE, "schedule", table(ScheduleFile.KEYS));
        metatype(
                "node/server",
                "schedule",
                "factoryPid",
                "An element that is offered once in the cluster at each time of a cron expression.",
                ScheduleFile.KEYS);
        defaultDeclaration(Settings.QUEUE);
        defaultDeclaration(Settings.MAP);
    }

    /** These tables are not public, because their packages are exported. */
    @SuppressWarnings("unchecked")
    private static <T> List<T> privateTable(Class<?> owner, String name) throws ReflectiveOperationException {
        Field table = owner.getDeclaredField(name);
        table.setAccessible(true);
        return (List<T>) table.get(null);
    }

    private static List<ConfigKey<?>> policyKeys() throws ReflectiveOperationException {
        List<Setting<?, ?>> settings = privateTable(Policy.class, "SETTINGS");
        List<ConfigKey<?>> keys = new ArrayList<>();
        keys.add(ConfigKey.readSeparately(PATTERN)
                .within(Settings.PATTERN.allowed())
                .described("The addresses to which the policy applies. It is required."));
        keys(Settings.QUEUE).stream()
                .filter(key ->
                        settings.stream().anyMatch(setting -> setting.key().equals(key.name())))
                .forEach(keys::add);
        return keys;
    }

    /** The manual's table declares these keys, because their bundles have no table of their own. */
    private static List<ConfigKey<?>> jmsKeys(Set<String> withoutDefault) {
        return Manual.read(PAGE)
                .lines()
                .dropWhile(line -> !line.equals("## JMS"))
                .dropWhile(line -> !line.startsWith("| `"))
                .takeWhile(line -> line.startsWith("| `"))
                .map(row -> plain(row).split(" ?\\| ?", -1))
                .<ConfigKey<?>>map(cells -> ConfigKey.readSeparately(cells[1])
                        .byDefault(withoutDefault.contains(cells[1]) ? "" : cells[2])
                        .within(cells[3])
                        .described(cells[4]))
                .toList();
    }

    private void sections(String kind, List<? extends Section<?>> sections) {
        files.putBlock(
                PAGE,
                kind,
                sections.stream()
                        .map(section -> "### " + section.title() + "\n\n" + table(section.keys()))
                        .collect(joining("\n")));
        StringBuilder entries = new StringBuilder();
        for (Section<?> section : sections) {
            entries.append("\n# ---- " + section.title() + " ----\n");
            section.keys().forEach(key -> entries.append(entry(key, key.name().matches(COMMENTED_OUT) ? "# " : "")));
        }
        configFile(kind, entries.toString());
    }

    private void declaration(SettingsTable<?> settings) {
        String kind = settings.kind();
        files.putBlock(PAGE, kind, table(keys(settings)));
        metatype(
                "services",
                kind,
                "factoryPid",
                "A " + kind + " that is replicated to all nodes. An edited setting applies to the whole cluster.",
                keys(settings));
    }

    /** Most keys are commented out, because a file that sets a key claims its value for the whole cluster. */
    private void defaultDeclaration(SettingsTable<?> settings) {
        configFile(
                settings.kind() + "-default",
                keys(settings).stream()
                        .map(key -> key.name().equals(NAME)
                                ? entry(key.byDefault("default"), "")
                                : entry(key, key.name().endsWith("codec") ? "" : "# "))
                        .collect(joining()));
    }

    static <S> List<ConfigKey<?>> keys(SettingsTable<S> settings) {
        List<ConfigKey<?>> keys = new ArrayList<>();
        keys.add(ConfigKey.readSeparately(NAME)
                .within(Settings.name(settings.kind()).allowed())
                .described("The name of the " + settings.kind() + ". It is required."));
        for (Setting<S, ?> setting : settings.all()) {
            String text = setting.text(settings.defaults("any"));
            String value = text.equals(Setting.NONE) ? "" : text;
            boolean codec = setting.role() == Setting.Role.CODEC; // a codec service can have any name
            keys.add(new ConfigKey<>(
                    setting.key(),
                    (file, builder) -> {},
                    value,
                    value,
                    codec ? "the name of a codec" : setting.allowed(),
                    codec ? List.of() : setting.choices(),
                    setting.description()));
        }
        return keys;
    }

    private static String table(List<? extends ConfigKey<?>> keys) {
        return GeneratedFiles.table(
                List.of("key", "default", "range", "meaning"),
                keys.stream()
                        .map(key -> List.of(
                                code(List.of(key.name())),
                                key.defaultValue().isEmpty() ? "" : code(List.of(key.defaultValue())),
                                range(key),
                                key.meaning()
                                        + (shipsDefault(key)
                                                ? ""
                                                : " New installations set `" + key.shippedValue() + "`."))));
    }

    /** Keeps the file's introduction, which ends at the first empty line. */
    private void configFile(String name, String entries) {
        files.edit(
                GeneratedFiles.ETC + "io.ngrid." + name + ".cfg",
                text -> text.substring(0, text.indexOf("\n\n") + 1) + entries);
    }

    private static String entry(ConfigKey<?> key, String prefix) {
        String ifMissing = shipsDefault(key) ? "" : "# Without this line, the value is " + key.defaultValue() + ".\n";
        return "\n" + comment(key.meaning()) + comment("Allowed: " + range(key)) + ifMissing
                + (prefix + key.name() + " = " + key.shippedValue()).strip() + "\n";
    }

    private static String comment(String markdown) {
        return plain(markdown).replaceAll("(.{1,118})(?: |$)", "# $1\n");
    }

    private void metatype(
            String module, String kind, String pidAttribute, String description, List<? extends ConfigKey<?>> keys) {
        String xml = """
                <?xml version="1.0" encoding="UTF-8"?>
                <!-- Generated by itests/bin/generate. -->
                <metatype:MetaData xmlns:metatype="http://www.osgi.org/xmlns/metatype/v1.2.0">
                  <OCD id="io.ngrid.%1$s" name="NGrid %1$s" description="%2$s">
                %3$s  </OCD>
                  <Designate %4$s="io.ngrid.%1$s">
                    <Object ocdref="io.ngrid.%1$s"/>
                  </Designate>
                </metatype:MetaData>
                """.formatted(
                        kind,
                        description,
                        keys.stream().map(SettingsGenerator::attribute).collect(joining()),
                        pidAttribute);
        files.put("bundles/" + module + "/src/main/resources/OSGI-INF/metatype/io.ngrid." + kind + ".xml", xml);
    }

    private static String attribute(ConfigKey<?> key) {
        // Only files can use variables. An editor that is based on the metatype would store them literally.
        String value = key.defaultValue().contains("${") ? "" : key.defaultValue();
        boolean isRequired = (key.name().equals(NAME) || key.name().equals(PATTERN)) && value.isEmpty();
        String options = key.choices().stream()
                .map(choice -> "      <Option label=\"%1$s\" value=\"%1$s\"/>\n".formatted(choice))
                .collect(joining());
        return "    <AD id=\"%1$s\" name=\"%1$s\" type=\"String\" required=\"%2$s\"%3$s description=\"%4$s\"%5$s\n"
                .formatted(
                        key.name(),
                        isRequired,
                        isRequired ? "" : " default=\"" + escaped(value.replace(",", "\\,")) + "\"",
                        escaped(plain(key.meaning() + " Allowed: " + range(key))),
                        options.isEmpty() ? "/>" : ">\n" + options + "    </AD>");
    }

    private static boolean shipsDefault(ConfigKey<?> key) {
        return key.shippedValue().equals(key.defaultValue());
    }

    private static String range(ConfigKey<?> key) {
        return key.choices().isEmpty() ? key.range() : code(key.choices());
    }

    static String plain(String markdown) {
        return markdown.replaceAll("\\[([^\\[\\]]+)]\\([^)]+\\)", "$1").replace("`", "");
    }

    private static String escaped(String text) {
        return text.replace("&", "&amp;").replace("<", "&lt;").replace("\"", "&quot;");
    }
}

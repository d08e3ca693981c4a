package io.ngrid.architecture;

import static java.util.stream.Collectors.joining;

import io.ngrid.node.schedule.ScheduleFile;
import io.ngrid.node.settings.NodeSettings;
import io.ngrid.spi.settings.ConfigKey;
import io.ngrid.spi.settings.ListenerSettings;
import io.ngrid.spi.settings.Settings;
import io.ngrid.spi.settings.SingletonSettings;
import io.ngrid.spring.keys.AmqpKeys;
import io.ngrid.spring.keys.ClientKeys;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;

/** Derives the file from which IDEs complete the properties of the Spring Boot starter. It has one line per key, so that changes merge. */
record SpringMetadataGenerator(GeneratedFiles files) {
    private static final String FILE =
            "bundles/libraries/spring-boot-starter/src/main/resources/META-INF/spring-configuration-metadata.json";

    private record Group(String name, String label, String meaning, List<? extends ConfigKey<?>> keys) {}

    private static final List<Group> GROUPS = List.of(
            new Group("queue", "NAME", "The queues, by name.", SettingsGenerator.keys(Settings.QUEUE)),
            new Group("topic", "NAME", "The topics, by name.", SettingsGenerator.keys(Settings.TOPIC)),
            new Group("map", "NAME", "The maps, by name.", SettingsGenerator.keys(Settings.MAP)),
            new Group("schedule", "NAME", "The schedules, by name.", ScheduleFile.KEYS),
            new Group(
                    "worker",
                    "BEAN",
                    "The workers, by the name of their listener bean.",
                    switchable(ListenerSettings.keys())),
            new Group(
                    "singleton",
                    "BEAN",
                    "The singletons, by the name of their bean.",
                    switchable(SingletonSettings.KEYS)),
            new Group("amqp.role", "NAME", "The roles of the AMQP server, by name.", AmqpKeys.ROLE),
            new Group("amqp.user", "NAME", "The users of the AMQP server, by name.", AmqpKeys.USER));

    private static List<ConfigKey<?>> switchable(List<ConfigKey<?>> keys) {
        List<ConfigKey<?>> all = new ArrayList<>(keys);
        all.add(ConfigKey.readSeparately("enabled").byDefault(true).described("Whether it runs in this instance."));
        return all;
    }

    void generate() {
        List<String> properties = new ArrayList<>();
        List<String> hints = new ArrayList<>();
        BiConsumer<String, ConfigKey<?>> add = (name, key) -> {
            // The default of the data directory is that of Karaf.
            String byDefault = name.equals(NodeSettings.DATA_DIRECTORY) ? "" : key.defaultValue();
            String meaning = description(key).replaceFirst(" (Avoid \\$\\{karaf|With off, the server).*", "");
            properties.add(property(name, "java.lang.String", meaning, byDefault));
            if (!key.choices().isEmpty()) {
                hints.add("{\"name\": %s, \"values\": [%s]}"
                        .formatted(
                                quoted("ngrid." + name),
                                key.choices().stream()
                                        .map(choice -> "{\"value\": " + quoted(choice) + "}")
                                        .collect(joining(", "))));
            }
        };
        NodeSettings.keys().forEach(key -> add.accept(key.name(), key));
        ClientKeys.ALL.forEach(key -> add.accept("client." + key.name(), key));
        AmqpKeys.SERVER.forEach(key -> add.accept("amqp." + key.name(), key));
        properties.add(property("enabled", "java.lang.Boolean", "Whether the starter is active.", "true"));
        properties.add(property(
                "test-node", "java.lang.Boolean", "Whether to use the in-memory node of ngrid-testing.", "false"));
        for (Group group : GROUPS) {
            properties.add(
                    property(group.name(), "java.util.Map<java.lang.String,java.lang.String>", group.meaning(), ""));
            hints.add("{\"name\": %s, \"providers\": [{\"name\": \"any\"}], \"values\": [\n      %s\n    ]}"
                    .formatted(
                            quoted("ngrid." + group.name() + ".keys"),
                            group.keys().stream().map(key -> hint(group, key)).collect(joining(",\n      "))));
        }
        files.put(
                FILE,
                "{\n  \"properties\": [\n    %s\n  ],\n  \"hints\": [\n    %s\n  ]\n}\n"
                        .formatted(String.join(",\n    ", properties), String.join(",\n    ", hints)));
    }

    private static String property(String key, String type, String meaning, String byDefault) {
        return "{\"name\": %s, \"type\": %s, \"description\": %s%s}"
                .formatted(
                        quoted("ngrid." + key),
                        quoted(type),
                        quoted(meaning),
                        byDefault.isEmpty() ? "" : ", \"defaultValue\": " + quoted(byDefault));
    }

    private static String hint(Group group, ConfigKey<?> key) {
        String name = key.name().replace(SingletonSettings.NAME, "name").replaceFirst("^ngrid\\.", "");
        String meaning = key.name().equals("name")
                ? "The name in the cluster, if it differs from NAME."
                : description(key) + (key.defaultValue().isEmpty() ? "" : " Default: " + key.defaultValue() + ".");
        return "{\"value\": %s, \"description\": %s}".formatted(quoted(group.label() + "." + name), quoted(meaning));
    }

    private static String description(ConfigKey<?> key) {
        return SettingsGenerator.plain(key.meaning() + (key.range().isEmpty() ? "" : " Allowed: " + key.range() + "."));
    }

    private static String quoted(String text) {
        return '"' + text.replace("\\", "\\\\").replace("\"", "\\\"") + '"';
    }
}

package io.ngrid.architecture;

import static io.ngrid.architecture.GeneratedFiles.code;
import static java.util.stream.Collectors.joining;

import io.ngrid.management.Description;
import io.ngrid.spi.admin.Operation;
import io.ngrid.spi.admin.Operations;
import io.ngrid.spi.admin.Role;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Derives Karaf's access lists and the roles in the manual from {@link Operations}. */
record RolesGenerator(GeneratedFiles files) {
    void generate() {
        accessList("org.apache.karaf.command.acl.ngrid", "the ngrid shell commands", Operation::shell, "");
        List<String> sections = new ArrayList<>();
        for (Class<?> mbean : OperationsTest.MBEANS) {
            String type = OperationsTest.type(mbean);
            Map<String, Method> methods =
                    OperationsTest.operations(mbean).collect(Collectors.toMap(Method::getName, Function.identity()));
            if (!methods.isEmpty()) {
                accessList("jmx.acl.io.ngrid." + type, "the MBeans io.ngrid:type=" + type, Operation::jmx, type + ".");
                sections.add("### " + type + "\n\n" + mbeanTable(type, methods));
            }
        }
        files.putBlock("docs/reference/jmx.md", "operations", String.join("\n", sections));
        files.putBlock(
                "docs/reference/roles.md",
                "operations",
                GeneratedFiles.table(
                        List.of("role", "command", "JMX", "HTTP"),
                        Operations.ALL.stream().map(RolesGenerator::row)));
        roleColumn("docs/reference/commands.md", "ngrid:([a-z-]+)[^`]*", Operations::roleOfCommand);
        roleColumn(
                "docs/reference/http-api.md",
                "((?:GET|POST) (?!login|session|logout)[a-z/-]+)",
                Operations::roleOfRoute);
    }

    /** Returns a table with one row per operation, ordered by role. */
    private static String mbeanTable(String type, Map<String, Method> methods) {
        List<List<String>> rows = new ArrayList<>();
        for (Role role : Role.values()) {
            for (String name : names(role, Operation::jmx, type + ".").toList()) {
                Method method = Objects.requireNonNull(methods.get(name), type + " has no operation " + name);
                String description = method.getAnnotation(Description.class).value();
                rows.add(List.of(signature(method), role.toString(), description));
            }
        }
        return GeneratedFiles.table(List.of("operation", "role", "description"), rows.stream());
    }

    private static String signature(Method method) {
        return Stream.of(method.getParameters())
                .map(parameter -> parameter.getType().getSimpleName() + " " + parameter.getName())
                .collect(joining(", ", "`" + method.getName() + "(", ")`"));
    }

    private void accessList(String pid, String subject, Function<Operation, Operation.Channel> channel, String prefix) {
        String rules = Stream.of(Role.values())
                .map(role -> names(role, channel, prefix)
                        .map(name -> name + " = " + role + "\n")
                        .collect(joining()))
                .filter(group -> !group.isEmpty())
                .collect(joining("\n"));
        files.put(
                GeneratedFiles.ETC + pid + ".cfg",
                "#\n# Roles for " + subject
                        + ".\n# A viewer reads, a manager changes data, and an admin changes settings and the cluster.\n#\n"
                        + rules);
    }

    /** Returns the names that need a role and begin with a prefix, without that prefix. */
    private static Stream<String> names(Role role, Function<Operation, Operation.Channel> channel, String prefix) {
        return Operations.ALL.stream()
                .filter(operation -> operation.role() == role)
                .flatMap(operation -> channel.apply(operation).names().stream())
                .filter(name -> name.startsWith(prefix))
                .map(name -> name.substring(prefix.length()));
    }

    private static List<String> row(Operation operation) {
        return List.of(
                operation.role().toString(), cell(operation.shell()), cell(operation.jmx()), cell(operation.http()));
    }

    private static String cell(Operation.Channel channel) {
        return channel.names().isEmpty() ? "None: " + channel.omission() + "." : code(channel.names());
    }

    /** Fills in the second column of tables whose other columns are written by hand. The pattern's group is the operation's name. */
    private void roleColumn(String page, String firstCell, Function<String, Role> roleOf) {
        Pattern row = Pattern.compile("(?m)^(\\| `" + firstCell + "` \\|)[ a-z]*\\|");
        files.edit(page, text -> row.matcher(text).replaceAll(match -> "$1 " + roleOf.apply(match.group(2)) + " |"));
    }
}

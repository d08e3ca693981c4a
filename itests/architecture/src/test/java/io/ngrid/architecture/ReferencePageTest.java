package io.ngrid.architecture;

import static io.ngrid.architecture.Manual.matches;
import static io.ngrid.architecture.Manual.read;
import static java.util.stream.Collectors.toCollection;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** docs/reference/commands.md lists exactly the commands and options of the product. */
class ReferencePageTest {
    private static final String COMMAND = "org.apache.karaf.shell.api.action.Command";

    private static final Pattern COMMAND_ROW = Pattern.compile("(?m)^\\| `ngrid:([a-z-]+)([^`]*)`");
    private static final Pattern OPTION_NAME = Pattern.compile("--[a-z-]+");

    private final String page = read("docs/reference/commands.md");

    @Test
    void listsEveryCommandWithItsOptions() {
        Map<String, Set<String>> actual = new TreeMap<>();
        for (JavaClass type : new ClassFileImporter().importPackages("io.ngrid.shell")) {
            if (type.isAnnotatedWith(COMMAND)) {
                String name =
                        (String) type.getAnnotationOfType(COMMAND).get("name").orElseThrow();
                actual.put(name, OperatorShell.options(type.reflect()));
            }
        }

        Map<String, Set<String>> documented = new TreeMap<>();
        for (MatchResult row : matches(COMMAND_ROW, page)) {
            // The set commands refer to the options of the preceding create commands.
            Set<String> options = row.group(2).contains("[OPTIONS]")
                    ? documented.get(row.group(1).replace("-set", "-create"))
                    : matches(OPTION_NAME, row.group(2)).stream()
                            .map(MatchResult::group)
                            .collect(toCollection(TreeSet::new));
            documented.put(row.group(1), options);
        }

        assertThat(documented).isNotEmpty().containsExactlyInAnyOrderEntriesOf(actual);
    }

    @Test
    void listsEveryScript() {
        // ngrid-env and ngrid-java are sourced by the other scripts, and each batch file is named after a script.
        assertThat(Manual.files("(features/src/main|karaf-assembly/src/main/resources)/bin/ngrid-(?!env|java)[^.]*"))
                .isNotEmpty()
                .allSatisfy(script -> assertThat(page).contains("`" + script.getFileName()));
    }
}

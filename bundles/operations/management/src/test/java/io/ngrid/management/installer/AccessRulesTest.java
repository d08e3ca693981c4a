package io.ngrid.management.installer;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class AccessRulesTest {
    private static final String DEFAULTS = "jmx.acl.io.ngrid.cfg";
    private static final String QUEUE = "jmx.acl.io.ngrid.Queue.cfg";

    @TempDir
    private Path etc;

    private Set<String> upgrade() throws IOException {
        return new AccessRules(etc, Map.of(DEFAULTS, "* = admin", QUEUE, "purge = manager\nbrowse = viewer"))
                .add(QUEUE, "purge = viewer\nbrowse = viewer\nshowAges = viewer", "2.0.0");
    }

    @ParameterizedTest
    @ValueSource(strings = {"purge = admin", "purge = admin\\", "# caf\u00e9\r\npurge: admin\r\n"})
    void addsOnlyNewOperationsOnce(String edited) throws IOException {
        Files.writeString(etc.resolve(DEFAULTS), "* = admin");
        Files.writeString(etc.resolve(QUEUE), edited);

        assertThat(upgrade()).containsExactly("showAges");
        assertThat(upgrade()).isEmpty();

        String result = Files.readString(etc.resolve(QUEUE));
        assertThat(result).startsWith(edited);
        assertThat(AccessRules.parse(result)).isEqualTo(Map.of("purge", "admin", "showAges", "viewer"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"showAges = x", "show* = x", "* = x", "showAges(int) = x", "showAges[/1/] = x"})
    void keepsTheOperatorsRuleInEitherList(String rule) throws IOException {
        Files.writeString(etc.resolve(QUEUE), rule);
        assertThat(upgrade()).isEmpty();

        Files.writeString(etc.resolve(QUEUE), "");
        Files.writeString(etc.resolve(DEFAULTS), "* = admin\n" + rule);
        assertThat(upgrade()).isEmpty();
        assertThat(etc.resolve(QUEUE)).isEmptyFile();
    }

    @Test
    void createsNoList() throws IOException {
        assertThat(upgrade()).isEmpty();
        assertThat(etc).isEmptyDirectory();
    }
}

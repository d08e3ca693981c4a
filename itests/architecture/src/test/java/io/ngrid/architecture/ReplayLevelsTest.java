package io.ngrid.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * No call is served below {@code FeatureLevel.OLDEST_SERVED}, so only the code that runs before a log is raised may depend on older levels [U2].
 * The rule reads the sources, because the compiler inlines the constants.
 */
class ReplayLevelsTest {
    /** Each is the end of a file's path, or a part of a directory's. */
    private static final List<String> PLACES = List.of(
            // These replay old entries, or read and write stored formats.
            "bundles/node/state/",
            "/io/ngrid/node/command/",
            "/spi/ReplayLevels.java",
            "/spi/FeatureLevel.java",
            "/spi/Configuration.java",
            "/spi/EpochStart.java",
            "/spi/storage/Identity.java",
            "/storage/node/IdentityFile.java",
            "/storage/checkpoint/LogSharing.java",
            // These take part in the election that precedes the raise.
            "/loop/GroupBootstrap.java",
            "/loop/group/ElectionDriver.java",
            "/loop/group/RollbackDetector.java",
            "/loop/group/Timekeeper.java",
            "/loop/membership/RefillPolicy.java",
            "/loop/repair/Repairer.java",
            "/loop/repair/SetAside.java",
            "/replication/core/FormationCore.java",
            "/replication/core/Leader.java",
            "/transport/HandshakeCheck.java");

    private static final Pattern NAME = Pattern.compile("\\bReplayLevels\\b");
    private static final String LEVEL = "\\b(level|featureLevel)\\(\\)";
    private static final String COMPARISON = "\\s*(?<!-)([<>]=?|[=!]=)\\s*";
    private static final Pattern LITERAL =
            Pattern.compile(LEVEL + COMPARISON + "-?\\d|\\b\\d+" + COMPARISON + "[\\w.()\\s]*?" + LEVEL);

    private static final Map<String, String> SOURCES = new TreeMap<>();

    static {
        Manual.files("bundles/.*/src/main/.*\\.java")
                .forEach(file -> SOURCES.put(Manual.name(file), Manual.read(file)));
    }

    private static Stream<String> filesWith(Pattern pattern) {
        return SOURCES.entrySet().stream()
                .filter(source -> pattern.matcher(source.getValue()).find())
                .map(Map.Entry::getKey);
    }

    private static boolean isElsewhere(String file) {
        return PLACES.stream().noneMatch(file::contains);
    }

    @Test
    void onlyTheListedPlacesNameTheOldLevels() {
        assertThat(filesWith(NAME).filter(ReplayLevelsTest::isElsewhere))
                .as("every call can rely on the features in ReplayLevels, so remove the check")
                .isEmpty();
    }

    @Test
    void everyListedPlaceStillNamesThem() {
        List<String> naming = filesWith(NAME).toList();

        assertThat(PLACES.stream().filter(place -> naming.stream().noneMatch(file -> file.contains(place))))
                .as("remove these places from the list")
                .isEmpty();
    }

    @Test
    void noOtherCodeComparesALevelWithANumber() {
        assertThat(filesWith(LITERAL).filter(ReplayLevelsTest::isElsewhere))
                .as("compare with a constant of FeatureLevel, or remove the check")
                .isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "client.level() < 4",
                "node.featureLevel()\n    >= 10",
                "level() != 0",
                "13 <= view.status().featureLevel()"
            })
    void detectsAComparisonWithANumber(String code) {
        assertThat(code).containsPattern(LITERAL);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"client.level() < FeatureLevel.LATEST", "case 1 -> node.level()", "0 < size && level() > known"})
    void acceptsOtherUsesOfALevel(String code) {
        assertThat(code).doesNotContainPattern(LITERAL);
    }
}

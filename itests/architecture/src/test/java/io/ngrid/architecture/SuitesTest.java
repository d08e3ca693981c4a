package io.ngrid.architecture;

import static io.ngrid.architecture.Manual.ROOT;
import static io.ngrid.architecture.Manual.read;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Map.entry;
import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toMap;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Every test is in the gate or in exactly one suite; see docs/internals/ci.md. */
class SuitesTest {
    private static final Set<String> SUITES =
            Set.of(values("ngrid.test.suites", read("pom.xml")).get(0).split(","));

    private static final String NO_SUITE = "-";

    private static final String SUREFIRE = "Test.*|.*Tests?|.*TestCase";
    private static final String FAILSAFE = "IT.*|.*IT|.*ITCase";
    private static final Pattern TEST_ANNOTATION =
            Pattern.compile("(?m)^ *@([\\w.]*\\.)?(\\w*Test|TestFactory|TestTemplate|Property|Example)\\b");

    /** It writes the fixtures of a release on request, and asserts nothing about this build. */
    private static final String WRITERS = "WriteFixtures";

    /** MutationCaseTest and NGridExtensionTest run these nested classes themselves. */
    private static final String FIXTURES = "itests/testkit: Sample|bundles/libraries/testing: (Parallel|Shared)";

    @Test
    void everyTestIsInTheGateOrInOneSuite() {
        Map<String, Map<String, String>> sources = Manual.files(".*\\.java").stream()
                .map(Manual::name)
                .filter(name -> name.contains("/src/test/java/"))
                .collect(groupingBy(
                        name -> name.substring(0, name.indexOf("/src/test/java/")),
                        toMap(Function.identity(), Manual::read)));
        List<String> problems = new ArrayList<>();
        sources.forEach((module, files) -> {
            boolean hasFailsafe = read(module + "/pom.xml").contains("maven-failsafe-plugin");
            Pattern started = Pattern.compile(SUREFIRE + (hasFailsafe ? "|" + FAILSAFE + "|" + WRITERS : ""));
            TestSources.problems(files, started, SUITES).forEach(problem -> problems.add(module + ": " + problem));
        });

        assertThat(sources).containsKeys("bundles/api", "bundles/examples/template", "itests/karaf");
        problems.removeIf(problem -> problem.matches("(" + FIXTURES + ")#\\w+ never runs"));
        assertThat(problems).isEmpty();
    }

    @Test
    void noTestLiesOutsideTheTestSourcesOfAModule() {
        Set<String> modules = modules("", "ci");

        assertThat(Manual.files(".*\\.java").stream()
                        .map(Manual::name)
                        .filter(name -> !modules.contains(name.replaceFirst("/src/test/java/.*", "/")))
                        .filter(name -> TEST_ANNOTATION.matcher(read(name)).find()))
                .isEmpty();
    }

    @Test
    void theGateBuildsEveryModule() {
        // Tests build the projects in their resources. The POM in peers only lists the libraries of a benchmark.
        assertThat(Manual.files("(?!.*/src/|itests/benchmarks/peers/)(.*/)?pom\\.xml"))
                .map(pom -> Manual.name(pom).replace("pom.xml", ""))
                .containsExactlyInAnyOrderElementsOf(modules("", "ci"));
    }

    /** Such a setting could hide a test from all runs. Those of the root POM evaluate the tags, and have tests in this class. */
    @Test
    void onlyTheRootPomSelectsTests() {
        Pattern selection = Pattern.compile(
                "<(includes|excludes|(in|ex)cludesFile|groups|excludedGroups|skip|test|skip(Tests|ITs|Exec)|\\w+cludeJUnit5Engines)\\b");
        Pattern property = Pattern.compile(
                "<(skipTests|skipITs|maven\\.test\\.skip|(it\\.)?test|groups|excludedGroups"
                        + "|(surefire|failsafe)\\.(in|ex)clude\\w+|ngrid\\.test\\.(excludedTags|suites)|testSourceDirectory)/?>");
        Map<String, Integer> settings = new TreeMap<>();
        for (Path pom : Manual.files("(.*/)?pom\\.xml")) {
            String text = read(pom);
            String plugins = String.join("", groups("(?s)(maven-(?:surefire|failsafe)-plugin.*?)</plugin>", text));
            int count = Manual.matches(selection, plugins).size()
                    + Manual.matches(property, String.join("", values("properties", text)))
                            .size();
            if (count > 0) {
                settings.put(Manual.name(pom), count);
            }
        }

        assertThat(settings).as("the number of settings that select tests").isEqualTo(Map.of("pom.xml", 13));
    }

    @Test
    void theGateExcludesOnlyTheSuitesAndTheyExcludeNothing() {
        String pom = read("pom.xml");

        assertThat(values("ngrid.test.excludedTags", profile(pom, "ci"))).containsExactly("${ngrid.test.suites}");
        assertThat(profile(pom, "suite")).contains("<ngrid.test.excludedTags/>");
    }

    @Test
    void integrationTestsAreSkippedOnlyWithAllOthers() {
        String pom = read("pom.xml");

        assertThat(values("skipTests", pom)).startsWith("false");
        assertThat(values("skipITs", pom)).containsExactly("${skipTests}");
    }

    /** A run of a suite sets only that property, so a profile that needs another would never be active. */
    @Test
    void theProfileOfASuiteFollowsItsTag() {
        for (Path pom : Manual.files("(.*/)?pom\\.xml")) {
            for (String suite : groups("<id>suite-(\\w+)</id>", read(pom))) {
                String profile = profile(read(pom), "suite-" + suite);

                assertThat(SUITES).contains(suite);
                assertThat(values("name", profile)).as(Manual.name(pom)).containsExactly("groups");
                assertThat(values("value", profile)).as(Manual.name(pom)).containsExactly(suite);
            }
        }
    }

    @Test
    void theModuleOfASuiteHasNoTestOfAnotherSuite() {
        assertThat(SUITES)
                .allSatisfy(suite -> assertThat(files("itests/processes/" + suite + "/*.java"))
                        .flatMap(file -> groups("(?m)^ *@Tag\\(\"(\\w+)", read(file)))
                        .contains(suite)
                        .isSubsetOf(suite, "slow"));
    }

    /** Any other test that grew with this property would have a large form that no suite runs. */
    @Test
    void onlyPropertiesDependOnTheShareOfTries() {
        String pom = read("pom.xml");

        assertThat(Manual.files(".*\\.java").stream()
                        .filter(file -> read(file).contains("ngrid.test.tries"))
                        .map(file -> file.getFileName().toString()))
                .containsExactlyInAnyOrder("PropertySettings.java", "SuitesTest.java");
        assertThat(profile(pom, "suite-proof")).contains("<ngrid.test.tries>100<", "<id>all-tries<");
    }

    @Test
    void eachRowOfTheTableOfPathsDecidesForSomeFileAndNamesOneSuite() throws IOException {
        List<String> undecided = new ArrayList<>(allFiles());
        Set<String> named = new TreeSet<>();
        for (String row : groups("(?m)^([^#\\s].*)", read(".ci/suites"))) {
            List<String> cells = List.of(row.split(" +"));

            assertThat(cells).hasSize(2);
            assertThat(undecided.removeIf(Pattern.compile(regex(cells.get(0))).asMatchPredicate()))
                    .as("%s is the first match of a file", cells.get(0))
                    .isTrue();
            named.add(cells.get(1));
        }

        named.remove(NO_SUITE);
        assertThat(named).isEqualTo(SUITES);
        assertThat(undecided)
                .as("product files without a row")
                .noneMatch(name -> name.matches("bundles/.*/src/main/.*"));
    }

    @Test
    @Tag("slow") // The default build does not require Python.
    void eachFileSelectsAtMostOneSuite(@TempDir Path directory) throws IOException, InterruptedException {
        List<String> files = allFiles();
        Process script = new ProcessBuilder(ROOT.resolve(".ci/changed").toString(), "--suites")
                .redirectInput(Files.write(directory.resolve("paths"), files).toFile())
                .redirectErrorStream(true)
                .start();
        List<String> lines = new String(script.getInputStream().readAllBytes(), UTF_8)
                .lines()
                .toList();
        assertThat(script.waitFor()).as("the status after %s", lines).isZero();

        Map<String, String> selected =
                lines.stream().map(line -> line.split(" ", 2)).collect(toMap(cells -> cells[1], cells -> cells[0]));
        assertThat(new TreeSet<>(selected.keySet())).isEqualTo(new TreeSet<>(files));
        assertThat(selected.values()).allMatch(suite -> SUITES.contains(suite) || suite.equals(NO_SUITE));
        Map.ofEntries(
                        entry("bundles/nqueue-storage/src/main/*.java", "faults"),
                        entry("bundles/replication/src/main/*.java", "faults"),
                        entry("bundles/messaging/*/src/main/*.java", "jms"),
                        entry("bundles/runtime/src/main/*.java", "hosts"),
                        entry("bundles/services/src/main/*.java", "hosts"),
                        entry("karaf-assembly/pom.xml", "hosts"),
                        entry("bundles/node/command/src/main/*.java", "upgrade"),
                        entry("bundles/*/src/main/*/installer/*.java", "upgrade"),
                        entry("*/DamageConditionsTest.java", "faults"),
                        entry("*/ConsolePage.java", "manual"),
                        entry("*/VotingTest.java", NO_SUITE),
                        entry("docs/internals/ci.md", NO_SUITE))
                .forEach((glob, suite) -> assertThat(files(glob))
                        .as(glob)
                        .map(file -> selected.get(Manual.name(file)))
                        .containsOnly(suite));
    }

    @Test
    void theManualListsEverySuite() {
        assertThat(groups("(?m)^\\| `(\\w+)` \\|.*\\|.*\\|$", read("docs/internals/ci.md")))
                .containsExactlyInAnyOrderElementsOf(SUITES);
    }

    @Test
    void reportsMisplacedTests() {
        String jupiter = """
                import org.junit.jupiter.api.Tag;
                @Tag("slow") class FineTest { @Test void gate() {} @Tag("jms") @Test void suite() {} }
                class OldTest { @Tag("full") @Test void a() {} @Tag(NAME) @Test void b() {} }
                @Tag("jms") abstract class Cases { @Test void inherited() {} }
                @Tag("hosts") class TwiceTest extends Cases {
                    @Nested class Inner { @Tag("proof") @ParameterizedTest void nested() {} }
                    class Forgotten { @Test void c() {} }
                }
                class Misnamed { @TestFactory void d() {} }
                class MixedTest { @Tag("proof") @Property void e() {} }
                """;
        String junit4 = """
                import org.junit.Test;
                class ListTest { @TestFactory Object h() { return JUnit4.run(Listed.class); } }
                class Listed { @Test void f() {} }
                class Unlisted { @Test void g() {} }
                """;

        assertThat(TestSources.problems(Map.of("A.java", jupiter, "B.java", junit4), Pattern.compile(SUREFIRE), SUITES))
                .containsExactlyInAnyOrder(
                        "OldTest#a has the unknown tag [full]",
                        "OldTest#b has the unknown tag [@Tag(NAME)]",
                        "TwiceTest#inherited is in the suites [hosts, jms]",
                        "Inner#nested is in the suites [hosts, jms, proof]",
                        "Forgotten#c never runs",
                        "Misnamed#d never runs",
                        "MixedTest#e has a tag that its engine ignores",
                        "Unlisted#g never runs");
    }

    /** The directories that Maven builds with this profile, each with a final slash. The profile tests is off only for the demo. */
    private static Set<String> modules(String directory, String profile) {
        String pom = read(directory + "pom.xml");
        String active =
                pom.replaceAll("(?s)<profiles>.*</profiles>", "") + profile(pom, "tests") + profile(pom, profile);
        Set<String> modules = new TreeSet<>(Set.of(directory));
        for (String list : values("modules", active)) {
            values("module", list).forEach(module -> modules.addAll(modules(directory + module + "/", profile)));
        }
        return modules;
    }

    private static String profile(String pom, String id) {
        return values("profile", pom).stream()
                .filter(profile -> values("id", profile).get(0).equals(id))
                .findFirst()
                .orElse("");
    }

    private static List<Path> files(String glob) {
        return Manual.files(regex(glob));
    }

    private static String regex(String glob) {
        return Pattern.quote(glob).replace("*", "\\E.*\\Q");
    }

    /** The files of the repository. {@link Manual} omits the hidden directories. */
    private static List<String> allFiles() throws IOException {
        List<Path> files = new ArrayList<>(Manual.files(".*"));
        for (String hidden : List.of(".ci", ".mvn")) {
            try (Stream<Path> paths = Files.walk(ROOT.resolve(hidden))) {
                paths.filter(Files::isRegularFile).forEach(files::add);
            }
        }
        return files.stream().map(Manual::name).toList();
    }

    private static List<String> values(String element, String xml) {
        return groups("(?s)<" + element + ">(.*?)</" + element + ">", xml.replaceAll("(?s)<!--.*?-->", ""));
    }

    private static List<String> groups(String regex, String text) {
        return Manual.matches(Pattern.compile(regex), text).stream()
                .map(match -> match.group(1))
                .toList();
    }
}

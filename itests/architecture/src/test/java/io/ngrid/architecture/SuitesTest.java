package io.ngrid.architecture;

import static io.ngrid.architecture.Manual.ROOT;
import static io.ngrid.architecture.Manual.read;
import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toMap;
import static org.assertj.core.api.Assertions.assertThat;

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
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Every test is in the gate or in exactly one suite; see docs/internals/ci.md. */
class SuitesTest {
    private static final Set<String> SUITES =
            Set.of(values("ngrid.test.suites", read("pom.xml")).get(0).split(","));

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

    @ParameterizedTest
    @ValueSource(strings = {"ci", "full"})
    void theProfileBuildsEveryModule(String profile) {
        // Tests build the projects in their resources. The POM in peers only lists the libraries of a benchmark.
        assertThat(Manual.files("(?!.*/src/|itests/benchmarks/peers/)(.*/)?pom\\.xml"))
                .map(pom -> Manual.name(pom).replace("pom.xml", ""))
                .containsExactlyInAnyOrderElementsOf(modules("", profile));
    }

    /** Such a setting could hide a test from all runs, so each needs a test in this class. */
    @Test
    void onlyKnownPomsSelectTestsThemselves() {
        Pattern selection = Pattern.compile(
                "<(includes|excludes|(in|ex)cludesFile|groups|excludedGroups|skip|test|\\w+cludeJUnit5Engines)\\b");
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

        assertThat(settings)
                .as("the number of settings that select tests")
                .isEqualTo(Map.of(
                        "pom.xml", 16,
                        "itests/camel/pom.xml", 4,
                        "itests/karaf/pom.xml", 3));
    }

    @Test
    void theGateExcludesOnlyTheSuitesAndTheyExcludeNothing() {
        String pom = read("pom.xml");

        assertThat(values("ngrid.test.excludedTags", profile(pom, "ci"))).containsExactly("${ngrid.test.suites}");
        assertThat(profile(pom, "suite")).contains("<ngrid.test.excludedTags/>");
        assertThat(profile(pom, "full")).contains("<ngrid.test.excludedTags/>");
    }

    @Test
    void integrationTestsAreSkippedOnlyWithAllOthers() {
        String pom = read("pom.xml");

        assertThat(values("skipTests", pom)).startsWith("false");
        assertThat(values("skipITs", pom)).containsExactly("${skipTests}");
    }

    @Test
    void eachPaxExamClassIsInTheGateOrInHosts() {
        String pom = read("itests/karaf/pom.xml");
        String property = "ngrid.test.excludedClasses";
        String notInGate = values(property, pom).get(0);
        String notInHosts = values(property, profile(pom, "suite-hosts")).get(0);

        assertThat(values(property, pom)).containsExactly(notInGate, "**/*IT.java", notInHosts, notInHosts);
        assertThat(values("exclude", pom)).containsExactly("**/*$*", "${" + property + "}");
        assertThat(values("failIfNoTests", profile(pom, "suite-hosts"))).containsExactly("true");
        assertThat(Manual.files("itests/karaf/.*IT\\.java"))
                .map(file -> "**/" + file.getFileName())
                .containsExactlyInAnyOrder((notInGate + "," + notInHosts).split(","));
    }

    @Test
    void camelsOwnTestsAreInHosts() {
        String pom = read("itests/camel/pom.xml");

        assertThat(values("ngrid.camel.skip", profile(pom, "suite-hosts") + profile(pom, "full")))
                .containsExactly("false", "false");
        assertThat(values("groups", pom)).containsExactly("any() | none()");
        assertThat(Manual.files("itests/camel/.*(Test|IT)\\.java"))
                .as("tests that the includes of the module omit")
                .isEmpty();
    }

    @Test
    void theTestsOfTheSecondJdkAreInHosts() {
        List<String> repeated = values("include", profile(read("pom.xml"), "second-jdk"));

        assertThat(repeated)
                .isNotEmpty()
                .allSatisfy(name -> assertThat(files("*/src/test/java/" + name)).isNotEmpty());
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
    void theTableOfPathsNamesExistingFilesAndEverySuite() {
        Set<String> named = new TreeSet<>();
        for (String row : groups("(?m)^([^#\\s].*)", read(".ci/suites"))) {
            List<String> cells = List.of(row.split(" +"));
            assertThat(
                            cells.get(0).startsWith(".ci/") // Manual lists no hidden directory.
                                    ? Files.exists(ROOT.resolve(cells.get(0)))
                                    : !files(cells.get(0)).isEmpty())
                    .as("a file matches %s", cells.get(0))
                    .isTrue();
            named.addAll(cells.subList(1, cells.size()));
        }

        assertThat(named).isEqualTo(SUITES);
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
                @Suite.SuiteClasses({Listed.class}) class ListTest {}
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
        return Manual.files(Pattern.quote(glob).replace("*", "\\E.*\\Q"));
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

package io.ngrid.architecture;

import static io.ngrid.architecture.Manual.matches;
import static io.ngrid.architecture.Manual.read;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.ngrid.api.Codecs;
import io.ngrid.api.DistributedQueue;
import io.ngrid.api.Durability;
import io.ngrid.api.NGridNode;
import io.ngrid.api.Schedule;
import io.ngrid.management.service.ManagementService;
import io.ngrid.node.NGridNodes;
import io.ngrid.spi.admin.NodeAdmin;
import io.ngrid.testkit.TestCluster;
import io.ngrid.testkit.Timeouts;
import java.nio.file.Path;
import java.time.Duration;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.apache.karaf.shell.api.action.Action;
import org.apache.karaf.shell.impl.action.command.DefaultActionPreparator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The commands, options and table headings in the manual are those of the product. {@code InstallerRoundTripIT} checks the output of the
 * installer, and other tests run the tutorials and the Java examples.
 */
class TranscriptsTest {
    private static final List<Path> PAGES =
            Manual.files("README\\.md|bundles/.*README\\.md|docs/(?!internals/).+\\.md");

    /** The arguments end with the line, the quotation, the table cell or the shell's command. */
    private static final String ARGUMENTS = "((?: [^`\n;|]*)?)";

    /** {@code ngrid:outcome-unknown} is an AMQP error condition. */
    private static final Pattern COMMAND =
            Pattern.compile("(?<![\\w.:/-])ngrid:(?!outcome-unknown)([a-z][a-z-]*[a-z])(?![\\w*:=-])" + ARGUMENTS);

    private static final Pattern SCRIPT = Pattern.compile("bin/(ngrid-[a-z-]+)" + ARGUMENTS);
    private static final Pattern FEATURE = Pattern.compile("feature:install" + ARGUMENTS);
    private static final Pattern ROUTE = Pattern.compile("(?:\\$API|/ngrid/api)/([a-z/-]+)");
    private static final Pattern OPTION = Pattern.compile("(?<= )--[a-z-]+");

    private static final int MIN_WIDTH = 80;
    private static final int MAX_WIDTH = 200;

    private static List<Transcript> transcripts() {
        return PAGES.stream()
                .flatMap(page -> Transcript.parse(Manual.name(page), read(page)).stream())
                .toList();
    }

    @Test
    void everyNamedCommandScriptFeatureAndRouteExistsWithItsOptions() {
        assertThat(PAGES.stream()
                        .flatMap(page -> unknownNames(withoutRemovedMembers(read(page))).stream()
                                .map(name -> Manual.name(page) + ": " + name)))
                .isEmpty();
    }

    private static String withoutRemovedMembers(String page) {
        return page.replaceFirst("(?s)\n## Removed members\n.*?(?=\n## )", "");
    }

    @Test
    void reportsUnknownNames() {
        assertThat(unknownNames("""
                        `ngrid:queue-list --wide --narrow`, `ngrid:queue-lst`, `bin/ngrid-export --queue q --topic t`, `bin/ngrid-none`
                        feature:install ngrid ngrid-none camel-core; curl $API/queue/pause $API/queue/stop
                        """))
                .containsExactly(
                        "ngrid:queue-list --narrow",
                        "ngrid:queue-lst",
                        "bin/ngrid-export --topic",
                        "bin/ngrid-none",
                        "feature ngrid-none",
                        "route queue/stop");
    }

    @Test
    void karafParsesEveryCommandLine() {
        assertThat(transcripts())
                .filteredOn(transcript -> transcript.command().startsWith("ngrid:"))
                .hasSizeGreaterThan(40)
                .allSatisfy(TranscriptsTest::parse);
        assertThatThrownBy(() -> parse(new Transcript("", "ngrid:element-get orders", List.of())))
                .hasMessageContaining("required");
    }

    @Test
    void everyTableHasTheHeadingsThatItsCommandPrints(@TempDir Path directory) throws Exception {
        List<Transcript> tables = transcripts().stream()
                .filter(transcript -> !Transcript.headings(transcript.output()).isEmpty())
                .toList();
        assertThat(tables)
                .hasSizeGreaterThan(10)
                .noneMatch(transcript -> transcript.command().isEmpty());

        try (TestCluster cluster = new TestCluster(directory, 3, NGridNodes::start)
                        .with(config -> config.durability(Durability.OS))
                        .start()
                        .awaitReady();
                ManagementService management = new ManagementService((NodeAdmin) cluster.node(3))) {
            addTheObjectsOfTheManual(cluster.node(3), management);
            // Dead letters add a row to the status, so they come last.
            Map<Boolean, List<Transcript>> needDeadLetters = tables.stream()
                    .collect(Collectors.partitioningBy(
                            transcript -> transcript.page().endsWith("dead-letters.md")));
            needDeadLetters.get(false).forEach(transcript -> assertHeadings(management, transcript));
            addDeadLetters(cluster.node(3), management);
            needDeadLetters.get(true).forEach(transcript -> assertHeadings(management, transcript));
        }
    }

    private static void addTheObjectsOfTheManual(NGridNode node, ManagementService management) throws Exception {
        node.queue("orders", Codecs.string()).add("ORD-4711");
        node.queue("mail", Codecs.string()).add("hello");
        node.map("sessions", Codecs.string(), Codecs.string()).put("ann", "1");
        var _ = node.schedule(
                Schedule.of("nightly-report", "0 0 29 2 *", ZoneId.of("UTC")),
                node.queue("reports", Codecs.string()).offering("report"));
        OperatorShell.run(management, "ngrid:queue-pause orders"); // gives an event and a finding
    }

    private static void addDeadLetters(NGridNode node, ManagementService management) throws Exception {
        OperatorShell.run(management, "ngrid:queue-resume orders");
        DistributedQueue<String> orders = node.queue("orders", Codecs.string());
        for (int sequence = 1; sequence <= 24; sequence++) {
            orders.add("ORD-4723");
            orders.receive(Timeouts.HANG, Duration.ofHours(1)).orElseThrow().reject("no customer");
        }
    }

    /** Findings, schedules and the reports of peers appear in the background. */
    private static void assertHeadings(ManagementService management, Transcript transcript) {
        List<String> documented = Transcript.headings(transcript.output());
        await().pollDelay(Duration.ZERO).untilAsserted(() -> {
            String output = closestOutput(management, transcript.command(), documented);
            assertThat(documented)
                    .as("%s, which prints:%n%s", transcript, output)
                    .isEqualTo(headings(output));
        });
    }

    /** The columns depend on the terminal's width, which the manual does not state. Returns the widest output if none matches. */
    private static String closestOutput(ManagementService management, String command, List<String> documented)
            throws Exception {
        if (command.endsWith(" | cat")) {
            return OperatorShell.run(management, command.replace(" | cat", ""));
        }
        String output = "";
        for (int width = MIN_WIDTH; width <= MAX_WIDTH && !headings(output).equals(documented); width += 4) {
            output = OperatorShell.runInTerminal(management, command, width);
        }
        return output;
    }

    private static List<String> headings(String output) {
        return Transcript.headings(output.lines().toList());
    }

    private static void parse(Transcript transcript) throws Exception {
        List<String> words = transcript.words();
        Action action = (Action) OperatorShell.commandClass(words.get(0).replace("ngrid:", ""))
                .getConstructor()
                .newInstance();
        new DefaultActionPreparator().prepare(action, null, new ArrayList<>(words.subList(1, words.size())));
    }

    private static List<String> unknownNames(String text) {
        List<String> unknown = new ArrayList<>();
        for (MatchResult command : matches(COMMAND, text)) {
            addUnknown("ngrid:" + command.group(1), command.group(2), optionsOfCommand(command.group(1)), unknown);
        }
        for (MatchResult script : matches(SCRIPT, text)) {
            addUnknown("bin/" + script.group(1), script.group(2), usageOfScript(script.group(1)), unknown);
        }
        String features = read("features/src/main/feature/feature.xml");
        matches(FEATURE, text).stream()
                .flatMap(install -> matches(Pattern.compile("ngrid[a-z-]*"), install.group(1)).stream())
                .filter(name -> !features.contains("<feature name=\"" + name.group() + "\""))
                .forEach(name -> unknown.add("feature " + name.group()));
        String routes = read("docs/reference/http-api.md"); // RoutesTest compares its tables with the console
        matches(ROUTE, text).stream()
                .filter(route -> !routes.matches("(?s).*\n\\| `(GET|POST) " + route.group(1) + "`.*"))
                .forEach(route -> unknown.add("route " + route.group(1)));
        return unknown;
    }

    /** @param known a text that names all options, or an empty one if the command does not exist */
    private static void addUnknown(String name, String arguments, String known, List<String> unknown) {
        if (known.isEmpty()) {
            unknown.add(name);
            return;
        }
        matches(OPTION, arguments).stream()
                .map(MatchResult::group)
                .filter(option -> !known.matches("(?s).*" + option + "(?![\\w-]).*"))
                .forEach(option -> unknown.add(name + " " + option));
    }

    private static String optionsOfCommand(String name) {
        try {
            return "--help " + String.join(" ", OperatorShell.options(OperatorShell.commandClass(name)));
        } catch (ClassNotFoundException e) {
            return "";
        }
    }

    /** Some scripts leave their options to the Java program in the module of the same name. */
    private static String usageOfScript(String name) {
        return Manual.files("(features/src/main|karaf-assembly/src/main/resources)/bin/" + name + "|bundles/[a-z]+/"
                        + name.replace("ngrid-", "") + "/src/main/.*\\.java")
                .stream()
                .map(Manual::read)
                .collect(Collectors.joining());
    }
}

package io.ngrid.node.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ngrid.api.Codecs;
import io.ngrid.api.DistributedQueue;
import io.ngrid.api.DistributedTopic;
import io.ngrid.api.HeaderFilter;
import io.ngrid.api.HeldLock;
import io.ngrid.api.NGridNode;
import io.ngrid.api.NodeId;
import io.ngrid.api.OfferOptions;
import io.ngrid.api.OfferResult;
import io.ngrid.api.OperationId;
import io.ngrid.api.QueueSettings;
import io.ngrid.api.TemporaryQueue;
import io.ngrid.node.NGridBackups;
import io.ngrid.node.NGridNodes;
import io.ngrid.node.backup.json.JsonLinesReader;
import io.ngrid.node.command.RestoreAction;
import io.ngrid.node.command.Result;
import io.ngrid.node.state.DryRun;
import io.ngrid.node.state.GridState;
import io.ngrid.node.state.MemoryLimits;
import io.ngrid.node.state.QueueBudget;
import io.ngrid.node.state.SavedItems;
import io.ngrid.spi.ClusterId;
import io.ngrid.spi.Configuration;
import io.ngrid.spi.FeatureLevel;
import io.ngrid.spi.LogPosition;
import io.ngrid.spi.Member;
import io.ngrid.spi.StorageId;
import io.ngrid.spi.admin.NodeAdmin;
import io.ngrid.spi.view.Selection;
import io.ngrid.testkit.Ports;
import io.ngrid.testkit.Timeouts;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Online restore and import either load everything or report what they did not. */
class ClusterLoaderTest {
    private static final String QUEUE = "{'queue':'q','codec':'string'}\n";
    private static final String ELEMENT = "{'queue':'q','element':'a'}\n";
    private static final String DEAD = "{'queue':'q.dlq','element':'d','deadLetterOf':'q','reason':'why'}\n";
    private static final String KEY =
            "{'queue':'q','dedupDigest':'00000000-0000-0001-0000-000000000002','age':'PT1S'}\n";
    private static final String TOPIC =
            "{'topic':'t','codec':'string','dedupWindow':'PT1H'}\n" + KEY.replace("'queue':'q'", "'topic':'t'");
    private static final String SUBSCRIPTION =
            "{'queue':'t.s','codec':'string','topic':'t','filter':'region=eu'}\n{'queue':'t.s','element':'a'}\n";
    private static final String MAP = "{'map':'m','keyCodec':'string','valueCodec':'string'}\n";
    private static final String ENTRY = "{'map':'m','key':'k','value':'v'}\n";
    private static final String PRODUCER = "{'producer':'p','sequence':7,'offeredTo':'q','added':true}\n";

    @TempDir
    Path directory;

    private Path data;
    private NGridNode node;

    @BeforeEach
    void start() throws IOException {
        data = Files.createTempDirectory(directory, "data");
        node = NGridNodes.start(Timeouts.config()
                .port(Ports.free(1)[0])
                .dataDirectory(data)
                .mapsMemoryMax(100_000)
                .build());
    }

    @AfterEach
    void stop() {
        node.close();
    }

    private Path file(String lines) throws IOException {
        return Files.writeString(directory.resolve("lines"), lines.replace('\'', '"'));
    }

    private String load(String lines, boolean append) throws IOException {
        return ((NodeAdmin) node).importLines(file(lines), append, line -> {});
    }

    private void assertRejected(String lines, String message) {
        List<QueueSettings> queues = node.queues();
        assertThatThrownBy(() -> load(lines, false))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining(message);
        assertThat(node.queues()).isEqualTo(queues);
        assertThat(node.maps()).isEmpty();
    }

    @Test
    void onlyAnUnfinishedLastLineIsCalledCutShort() {
        assertRejected(QUEUE + "{'queue':'q','element':{'a':1}", "The file is cut short");
        assertRejected("{'queue':'q','codec':'string','strict':tr", "The file is cut short");
        assertRejected("{\n'queue':'q','codec':'string'\n}\n", "Each object must end on the line where it begins");
        for (String lines : List.of(
                QUEUE + ELEMENT.replace("}", "") + ELEMENT,
                QUEUE + ELEMENT.replace("}", "},") + ELEMENT,
                QUEUE + ELEMENT.strip() + ",")) {
            assertThatThrownBy(() -> load(lines, false))
                    .hasMessageContaining("line 2: invalid JSON")
                    .hasMessageNotContaining("cut short");
        }
    }

    @Test
    void onlyDeadLettersHaveStackTracesOfLimitedSize() throws IOException {
        String traced = DEAD.replace("}", ",'stackTrace':'trace'}");
        assertThat(dryLoad(QUEUE + traced).notes()).isEmpty();
        assertRejected(QUEUE + traced.replace("'trace'", "'" + "x".repeat(4_097) + "'"), "size of the stack trace");
        assertRejected(QUEUE + ELEMENT.replace("}", ",'stackTrace':'trace'}"), "unknown member");
    }

    @Test
    void onlyLiveElementsHaveLastErrorsOfLimitedLength() throws IOException {
        String failed = ELEMENT.replace("}", ",'attempts':1,'lastError':'timeout'}");
        ClusterLoader load = dryLoad(QUEUE + failed + failed);
        assertThat(load.counts()).isEqualTo("queue q = 2");
        assertThat(load.notes()).isEmpty();
        assertRejected(QUEUE + failed.replace("timeout", "x".repeat(201)), "length of the last error");
        assertRejected(QUEUE + DEAD.replace("}", ",'lastError':'timeout'}"), "cannot have a last error");
    }

    @Test
    void lastErrorsAndReasonsOnBothSidesOfACheckpointAreExportedAndRestored() throws IOException {
        String failed = ELEMENT.replace("}", ",'lastError':'early'}");
        load(QUEUE + DEAD + failed, false);
        ((NodeAdmin) node).backup(directory.resolve("checkpointed"), line -> {});
        load(QUEUE + failed.replace("early", "late") + DEAD.replace("why", "because"), true);
        node.close();

        Path restored = directory.resolve("restored");
        NGridBackups.restore(data, new NodeId("restored"), restored, line -> {});
        for (Path source : List.of(data, restored)) {
            ByteArrayOutputStream out = new ByteArrayOutputStream();
            NGridBackups.export(source, Selection.ALL, null, out, line -> {});
            assertThat(out.toString(StandardCharsets.UTF_8))
                    .containsSubsequence("\"why\"", "\"early\"", "\"late\"", "\"because\"");
        }
    }

    @Test
    void pausedQueueIsLoadedPausedAndReported() throws IOException {
        assertThat(load(QUEUE.replace("}", ",'paused':true}") + ELEMENT, false))
                .contains("queue q is paused, as it was saved: resume it with ngrid:queue-resume q");
        assertThat(queue("q").poll()).isNull();
        queue("q").admin().resume();
        assertThat(queue("q").poll()).isEqualTo("a");
    }

    @Test
    void invalidKeysHeadersAndTokensAreRejected() {
        assertRejected(QUEUE + ELEMENT.replace("}", ",'orderingKey':''}"), "line 2: an ordering key of 0 characters");
        assertRejected(QUEUE + ELEMENT.replace("}", ",'headers':{'h':1}}"), "an object of strings");
        assertRejected(KEY, "must precede its content");
        assertRejected(
                QUEUE + "{'queue':'q','dedupDigest':'1-2-3-4-5'}\n", "line 2: dedupDigest = 1-2-3-4-5 is not allowed");
        assertRejected(QUEUE.replace("}", ",'dedupKeys':2}") + KEY, "1 of 2 deduplication keys: the file is cut short");
        assertRejected("{'lastToken':" + Long.MAX_VALUE + "}\n", "is not allowed: at most 4611686018427387904");
    }

    @Test
    void topicsAndOptionsAreExportedButNoTemporaryQueue() throws IOException {
        assertThat(load(TOPIC + SUBSCRIPTION, false)).isEqualTo("loaded: topics = 1, queue t.s = 1");
        DistributedTopic<String> topic = node.topic("t", Codecs.string());
        try (TemporaryQueue<String> temporary = topic.subscribeTemporarily(HeaderFilter.ALL, 1_000)) {
            topic.publish(
                    "b",
                    OfferOptions.NONE.withHeader("region", "eu").withPriority(0).withTimeToLive(Duration.ofHours(2)));
            assertThat(temporary.queue()).hasSize(1);

            assertThat(exported()
                            .lines()
                            .map(line -> line.replaceAll("'(ttl|age|declarations|lastToken)':('[^']+'|\\d+)", "$1")))
                    .containsExactly(
                            "{'export':2,'queues':1,'topics':1,'maps':0,'producers':0}",
                            "{lastToken}",
                            "{'queue':'t.s','codec':'string','fullPolicy':'reject','topic':'t','filter':'region=eu','level':"
                                    + FeatureLevel.LATEST + ",'elements':2,declarations}",
                            "{'queue':'t.s','element':'a'}",
                            "{'queue':'t.s','element':'b','headers':{'region':'eu'},'priority':0,'timeToLive':'PT2H',ttl}",
                            "{'topic':'t','codec':'string','dedupWindow':'PT1H','level':" + FeatureLevel.LATEST
                                    + ",'dedupKeys':1,declarations}",
                            "{'topic':'t','dedupDigest':'00000000-0000-0001-0000-000000000002',age}");
            assertThat(((NodeAdmin) node).backup(directory.resolve("backup"), line -> {}))
                    .contains("queue t.s = 2, queue t.s.dlq = 0, topic t;");
        }
    }

    @Test
    void attachmentsAndSelectorsSurviveImportBackupAndExport() throws IOException {
        String filter = "'filter':'selector( a IN (1, 2) AND b = \\'\\\\\\n )'";
        String element =
                "{'queue':'t.s','element':'a','headers':{'h':'" + "x".repeat(5_000) + "'},'attachment':'AQID'}";
        String lines = TOPIC + "{'queue':'t.s','codec':'string','topic':'t'," + filter + "}\n" + element + "\n";

        Path backup = backupOf(lines);
        restore(backup, "topic:t", null);

        assertThat(exported()).contains(filter, element);
    }

    @Test
    void topicIsSelectedAndRenamedWithItsSubscriptions() throws IOException {
        Path backup = backupOf(TOPIC + SUBSCRIPTION + QUEUE + ELEMENT);

        assertThat(restore(backup, "topic:t", null)).isEqualTo("loaded: queue t.s = 1, topics = 1");
        assertThat(restore(backup, "topic:t", "u")).isEqualTo("loaded: queue u.s = 1, topics = 1");
        assertThat(node.topic("u", Codecs.string()).subscriptions())
                .singleElement()
                .satisfies(copy -> assertThat(copy.deliveries().filter()).isEqualTo(HeaderFilter.parse("region=eu")));
        assertThat(exported()).contains("{'topic':'u','dedupDigest'");
        assertThatThrownBy(() -> restore(backup, "topic:x", null))
                .hasMessage("there is no topic x in the saved data; available: topic:t");
        assertThatThrownBy(() -> restore(backup, "x", null))
                .hasMessageEndingWith("available: q, q.dlq, t.s, t.s.dlq, topic:t");
    }

    @Test
    void restoreOfASubscriptionPublishesNothingAndItsCopyDoesNotSubscribe() throws IOException {
        Path backup = backupOf(TOPIC + SUBSCRIPTION);
        DistributedTopic<String> topic = node.topic("t", Codecs.string());
        DistributedQueue<String> other = topic.subscribe("other", HeaderFilter.ALL);

        restore(backup, "t.s", null);
        restore(backup, "t.s", "copy");
        topic.publish("b", OfferOptions.NONE.withHeader("region", "eu"));

        assertThat(other).containsExactly("b");
        assertThat(queue("t.s")).containsExactly("a", "b");
        assertThat(queue("copy")).containsExactly("a");
    }

    @Test
    void existingSubscriptionAdoptsNoFilter() throws IOException {
        load("{'queue':'t.s','codec':'string','topic':'t'}\n", false);
        assertThat(load(SUBSCRIPTION, false)).contains("queue t.s keeps its filter = all (source: region=eu)");
    }

    @Test
    void deadLetterThatIsRestoredAsAnElementDoesNotExpire() throws IOException {
        restore(backupOf(QUEUE + DEAD.replace("}", ",'timeToLive':'PT1S'}")), "q.dlq", "copy");
        assertThat(exported()).contains("{'queue':'copy','element':'d','timeToLive':'PT1S','ttl':'none'}");
    }

    @Test
    void invalidTopicsAndOptionsAreRejected() {
        assertRejected(TOPIC + "{'topic':'t','element':'a'}\n", "Elements belong to the queues of its subscriptions");
        assertRejected("{'topic':'t','codec':'string','capacity':1}\n", "unknown member capacity");
        assertRejected("{'queue':'temporary:1','codec':'string'}\n", "line 1");
        assertRejected("{'queue':'topic:t','codec':'string'}\n", "line 1");
        assertRejected(SUBSCRIPTION + TOPIC.replace("string", "bytes"), "must have the same codec");
        assertRejected(QUEUE + ELEMENT.replace("}", ",'priority':10}"), "at most 9");
        assertRejected(QUEUE + ELEMENT.replace("}", ",'timeToLive':'PT0S'}"), "line 2");
        assertRejected(QUEUE + ELEMENT.replace("}", ",'timeToLive':'PT1S','delay':'PT2S'}"), "would expire before");
    }

    @Test
    void importedKeyRejectsItsDuplicate() throws IOException {
        queue("q").offer("a", OfferOptions.NONE.withDeduplicationKey("order-4711"));
        String lines = exported();
        assertThat(lines)
                .contains(
                        "'elements':1,'dedupKeys':1}",
                        "{'queue':'q','dedupDigest':'e5c83c1c-4f71-4666-7b23-0318fea6418d','age':'PT");
        stop();
        start();
        load(lines, false);
        assertThat(queue("q").offer("a", OfferOptions.NONE.withDeduplicationKey("order-4711")))
                .isEqualTo(new OfferResult(OfferResult.Status.DUPLICATE, 0));
    }

    @Test
    void loadRaisesTokensButNeitherLowersThemNorDropsTheTargetsHolders() throws IOException {
        load("{'lastToken':4000000000000500}\n" + QUEUE, false);
        try (HeldLock lock = node.lock("l", Duration.ofHours(1)).tryAcquire().orElseThrow()) {
            assertThat(lock.token()).isEqualTo(4_000_000_000_000_501L);
            load("{'lastToken':7}\n", false);
            assertThat(node.atomically(lock.holding(), queue("q").offering("a")).isDone())
                    .isTrue();
        }
        assertThat(exported().lines().skip(1)).startsWith("{'lastToken':4000000000000501}");
    }

    @Test
    void jsonIsExportedAndImportedAsExactText() throws IOException {
        String element =
                "{'queue':'j','element':'{ \\'b\\': 1.50, \\'a\\': \\'Grüße\\' }','orderingKey':'k','headers':{'h':'v'}}";
        String entry = "{'map':'m','key':'k','value':'[1, 2]'}";
        load(
                "{'queue':'j','codec':'json'}\n" + element + "\n{'queue':'j','elementBase64':'/w=='}\n"
                        + "{'map':'m','keyCodec':'string','valueCodec':'json'}\n" + entry + "\n",
                false);
        assertThat(exported().lines()).contains(element, "{'queue':'j','elementBase64':'/w=='}", entry);
    }

    private String exported() throws IOException {
        Path backup = Files.createTempDirectory(directory, "export").resolve("backup");
        ((NodeAdmin) node).backup(backup, line -> {});
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        NGridBackups.export(backup, Selection.ALL, null, out, line -> {});
        return out.toString(StandardCharsets.UTF_8).replace('"', '\'');
    }

    private DistributedQueue<String> queue(String name) {
        return node.queue(name, Codecs.string());
    }

    /** Returns a backup with this content, and continues with an empty node. */
    private Path backupOf(String lines) throws IOException {
        load(lines, false);
        ((NodeAdmin) node).backup(directory.resolve("backup"), line -> {});
        stop();
        start();
        return directory.resolve("backup");
    }

    private String restore(Path backup, String queue, @Nullable String as) {
        return ((NodeAdmin) node).restore(backup, new Selection(queue, null, as), false, line -> {});
    }

    @Test
    void rejectsExportTruncatedAtAnyByte() throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        NGridBackups.export(
                backupOf("{'queue':'a','codec':'string'}\n" + QUEUE + ELEMENT + DEAD + MAP + ENTRY + PRODUCER),
                Selection.ALL,
                null,
                out,
                line -> {});
        String export = out.toString(StandardCharsets.UTF_8).strip();
        for (int length = 0; length < export.length(); length++) {
            assertRejected(export.substring(0, length), ", line ");
        }
        assertThat(load(export, false))
                .isEqualTo("loaded: queue a = 0, queue q = 1, queue q.dlq = 1, map m = 1, producers = 1");
    }

    @Test
    void invalidInputChangesNothing() {
        assertRejected("\uFEFF \n", "the file is empty");
        for (String line : List.of(QUEUE, QUEUE + ELEMENT, QUEUE + DEAD, MAP, MAP + ENTRY, PRODUCER)) {
            assertRejected(
                    line.replaceFirst("}\n$", ",'capcity':3}"), "unknown member capcity; allowed in this line: ");
        }
        assertRejected(QUEUE.replace("}", ",'strict':'yes'}"), "strict = yes is not allowed");
        assertRejected(
                QUEUE.replace("}", ",'strict':'true'}"), "strict = true is not allowed: true or false without quotes");
        assertRejected(
                QUEUE.replace("}", ",'maxDeliveries':'5'}"),
                "maxDeliveries = 5 is not allowed: a non-negative integer without quotes");
        assertRejected(QUEUE.replace("}", ",'maxDeliveries':4294967297}"), "at most 2147483647");
        assertRejected(QUEUE + ELEMENT.replace("}", ",'delay':'1h'}"), "an ISO 8601 duration");
        assertRejected(QUEUE + ELEMENT.replace("}", ",'delay':'P367D'}"), "from 0 to 366 days");
        assertRejected(QUEUE + ELEMENT.replace("}", ",'ttl':'PT1H'}"), "has no elementTtl");
        assertRejected(
                QUEUE.replace("}", ",'elementTtl':'PT1H'}") + ELEMENT.replace("}", ",'delay':'PT2H'}"),
                "would expire first");
        assertRejected(QUEUE + ELEMENT.replace("element", "elemnt"), "has [queue, elemnt]");
        assertRejected(QUEUE + ELEMENT.substring(0, 9), "The file is cut short");
        assertRejected(QUEUE + ELEMENT + QUEUE + ELEMENT, "queue q occurs twice");
        assertRejected(QUEUE + ELEMENT.replace("'a'", "'" + "a".repeat((8 << 20) + 1) + "'"), "8 MiB");
        assertRejected("{'export':3}", "requires a newer version");
        assertRejected(
                QUEUE
                        + MAP
                        + IntStream.range(0, 2_000)
                                .mapToObj(i -> ENTRY.replace("'k'", "'" + i + "'"))
                                .collect(Collectors.joining()),
                "maps.memory.max");
    }

    @ParameterizedTest
    @CsvSource({"capacity,reject", "capacity,drop-oldest", "capacityBytes,reject", "capacityBytes,drop-oldest"})
    void rejectsQueueThatIsTooSmall(String bound, String policy) throws IOException {
        String small = QUEUE.replace("}", ",'" + bound + "':1500,'fullPolicy':'" + policy + "'}");
        assertRejected(small + ELEMENT.repeat(1_501), "queue q is too small");
        load(small, false);
        assertRejected(QUEUE + ELEMENT.repeat(1_501), "enlarge it with ngrid:queue-set");
        load(QUEUE + ELEMENT.repeat(1_500), false);
        assertThat(queue("q").size()).isEqualTo(1_500);
    }

    @ParameterizedTest
    @CsvSource({
        "UTF-8, '', '\n',",
        "UTF-8, '\uFEFF', '\r\n',",
        "UTF-8, '', ' \t\n\n',",
        "UTF-16LE, '\uFEFF', '\r\n', is not encoded in UTF-8",
        "UTF-16BE, '', '\n', is not encoded in UTF-8",
        "ISO-8859-1, '', '\n', is not encoded in UTF-8"
    })
    void readsAFileAsEditorsSaveIt(Charset charset, String start, String lineEnd, String error) throws IOException {
        String text = (QUEUE + ELEMENT.replace("'a'", "'M\u00FCller'")).replace('\'', '"');
        Path file = Files.writeString(file(""), start + text.replace("\n", lineEnd), charset);
        NodeAdmin view = (NodeAdmin) node;

        if (error == null) {
            view.importLines(file, false, line -> {});
            assertThat(queue("q")).containsExactly("M\u00FCller");
        } else {
            assertThatThrownBy(() -> view.importLines(file, false, line -> {})).hasMessageContaining(error);
            assertThat(node.queues()).isEmpty();
        }
    }

    @Test
    void delayedElementsAndDeadLettersCountAsContent() throws IOException {
        load(QUEUE + DEAD, false);
        assertRejected(QUEUE + DEAD, "queue q.dlq is not empty");
        queue("q").offerDelayed("later", Duration.ofHours(1));
        assertRejected(QUEUE + ELEMENT, "queue q is not empty");
    }

    @Test
    void theDropsOfALimitOnDeadLettersAreReported() throws IOException {
        String limited = QUEUE.replace("}", ",'deadLettersMax':2}");
        assertRejected(limited.replace('2', '0'), "dead.letters.max");

        assertThat(load(limited + DEAD.repeat(3), false)).contains("queue q drops its oldest dead letters");
        assertThat(queue("q.dlq")).hasSize(2);
    }

    @Test
    void aQueueWithDeadLettersAdoptsNoLimitOnThem() throws IOException {
        load(QUEUE + DEAD + DEAD, false);

        assertThat(load(QUEUE.replace("}", ",'deadLettersMax':1}"), true))
                .contains("keeps its dead.letters.max = none");
        assertThat(queue("q.dlq")).hasSize(2);
    }

    @Test
    void aTargetWithAnotherOrderAdoptsNoLimitPerKey() throws IOException {
        load(QUEUE.replace("}", ",'strict':true}"), false);
        assertThat(load(QUEUE.replace("}", ",'order':'fair','keyRate':'1/1s','keyInFlightMax':4}") + ELEMENT, false))
                .contains("queue q = 1", "keeps its order = strict (source: fair)", "keeps its key.rate = none");
    }

    @Test
    void anExistingQueueAdoptsSettingsOnlyWhileEmptyAndDifferencesAreReported() throws IOException {
        load(QUEUE.replace("}", ",'maxDeliveries':5}"), false);
        assertThat(load(QUEUE.replace("}", ",'maxDeliveries':3,'strict':true}") + ELEMENT, false))
                .isEqualTo("loaded: queue q = 1; queue q keeps its max.deliveries = 5 (source: 3)");
        assertThat(load(QUEUE.replace("}", ",'elementTtl':'PT1S'}"), true))
                .contains("keeps its element.ttl = none (source: PT1S)", "keeps its order = strict");
        assertThat(load(MAP + ENTRY + ENTRY, false)).contains("1 of these entries replaced an earlier one");
    }

    @ParameterizedTest
    @CsvSource({"string", "bytes"})
    void deadLettersOfAnOldExportCanBeRedriven(String codec) throws IOException {
        assertThat(load(
                        QUEUE + ELEMENT + "{'queue':'q.dlq','codec':'" + codec
                                + "'}\n{'queue':'q.dlq','elementBase64':'ZA=='}",
                        false))
                .isEqualTo("loaded: queue q = 1, queue q.dlq = 1");
        assertThat(queue("q").redrive(9)).isEqualTo(1);
        assertThat(queue("q")).containsExactly("a", "d");
    }

    @Test
    void selectedQueueIncludesDeadLettersButNoProducers() throws IOException {
        Path backup = backupOf(QUEUE.replace("}", ",'deadLetterQueue':'failed'}") + DEAD + ELEMENT + PRODUCER);
        assertThat(restore(backup, "failed", null)).isEqualTo("loaded: queue q = 0, queue failed = 1");
        assertThat(restore(backup, "failed", "plain")).isEqualTo("loaded: queue plain = 1");
        assertThat(restore(backup, "q", "copy")).isEqualTo("loaded: queue copy = 1, queue copy.dlq = 1");
        queue("copy").redrive(9);
        queue("copy").offer("new", new OperationId("p", 7));
        assertThat(queue("copy")).containsExactly("d", "a", "new");
    }

    @Test
    void purgedDeadLettersCanBeRestoredWhileTheirQueueHasElements() throws IOException {
        Path backup = backupOf(QUEUE + DEAD + ELEMENT);
        queue("q").offer("live");
        restore(backup, "q.dlq", null);
        queue("q").redrive(9);
        assertThat(queue("q")).containsExactly("live", "d");
    }

    @Test
    void producersOnlyMoveForwards() throws IOException {
        queue("q").offer("9", new OperationId("p", 9));
        queue("q").offer("1", new OperationId("behind", 1));
        load(PRODUCER + PRODUCER.replace("'p'", "'behind'"), false);
        queue("q").offer("duplicate", new OperationId("p", 9));
        queue("q").offer("duplicate", new OperationId("behind", 7));
        assertThat(queue("q")).containsExactly("9", "1");
    }

    private static GridState emptyAt(int level) {
        Member self = new Member(new NodeId("n"), new StorageId(new UUID(1, 1)));
        return GridState.EMPTY.inNewCluster(
                new LogPosition(1, 2), new Configuration(new ClusterId(new UUID(1, 1)), List.of(self), 0, level));
    }

    @Test
    void anIncompleteLoadMergesNoProducer() {
        DryRun cluster = new DryRun(emptyAt(FeatureLevel.LATEST));
        RestoreTarget failing = action -> action instanceof RestoreAction.PutEntries
                ? new Result.Failed(Result.Reason.STORAGE_FULL, "full")
                : cluster.execute(action);
        ClusterLoader load = new ClusterLoader(
                cluster.state(),
                failing,
                QueueBudget.UNLIMITED,
                ClusterLoader.Existing.NOTHING,
                new ProgressReporter(line -> {}));
        assertThatThrownBy(() -> JsonLinesReader.readInto(file(PRODUCER + QUEUE + ELEMENT + MAP + ENTRY), load))
                .hasMessageContaining("map m: full");
        assertThat(load.counts()).isEqualTo("queue q = 1, map m = 0");
        assertThat(SavedItems.producers(cluster.state())).isEmpty();
    }

    @Test
    void dryRunAtTheOldestServedLevelCountsTheDataAndChecksCapacities() throws IOException {
        assertThat(dryLoad(QUEUE + ELEMENT + DEAD + MAP + ENTRY + PRODUCER).counts())
                .startsWith("queue q = 1, queue q.dlq = 1, map m = 1");
        assertThatThrownBy(() -> dryLoad(
                        QUEUE.replace("}", ",'capacity':1500,'fullPolicy':'drop-oldest'}") + ELEMENT.repeat(1_501)))
                .hasMessageContaining("too small");
    }

    private ClusterLoader dryLoad(String lines) throws IOException {
        GridState state = emptyAt(FeatureLevel.OLDEST_SERVED);
        ClusterLoader load = new ClusterLoader(
                state,
                RestoreTarget.dryRun(state, new MemoryLimits(1_000, QueueBudget.UNLIMITED)),
                QueueBudget.UNLIMITED,
                ClusterLoader.Existing.NOTHING,
                new ProgressReporter(line -> {}));
        JsonLinesReader.readInto(file(lines), load);
        return load;
    }
}

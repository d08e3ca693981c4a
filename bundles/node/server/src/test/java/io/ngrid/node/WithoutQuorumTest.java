package io.ngrid.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ngrid.api.Codecs;
import io.ngrid.api.ConsumerSettings;
import io.ngrid.api.Durability;
import io.ngrid.api.NGridNode;
import io.ngrid.testkit.TestCluster;
import io.ngrid.testkit.Timeouts;
import java.io.IOException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Calls every method of the API on a node that has no quorum, and compares the outcome with the table in the manual. */
class WithoutQuorumTest {
    private static final Path API = Path.of("../../api/src/main/java/io/ngrid/api");
    private static final Path MANUAL = Path.of("../../../docs/java/errors.md");

    /** Applications implement these interfaces, or they are values. Those for gateways only report local state. */
    private static final Set<String> WITHOUT_CALLS = Set.of(
            "AtomicPart",
            "BatchListener",
            "ClientConnection",
            "ClientGateway",
            "ClusterReady",
            "ClusterSingleton",
            "Codec",
            "CodecFactory",
            "ValueUpdate",
            "DeliveryListener",
            "MapEvent",
            "MapEventListener",
            "MapListener",
            "NGridListener",
            "QueueElement",
            "QueueListener");

    /** The first three are called through the node's subtypes. */
    private static final Set<String> OF_CLIENTS = Set.of("Grid", "SharedMap", "SharedTopic", "NGridClient");

    /** Each line has an interface and the names of its methods. A method that ends with "Async" needs no entry. */
    private enum Kind {
        RETURNS("Returns immediately", """
                NGridNode id cluster clusterId state canServe reason leader epoch members featureLevel queues maps topics queueSettings mapSettings
                NGridNode queue map topic lock singleton schedule addListener removeListener
                DistributedQueue name offering cancelling admin consume closeOnBundleStop resume
                DistributedMap name getLocal putting removing expecting adding keySet values entrySet
                DistributedTopic name publishing subscriptions
                DistributedLock name
                Delivery element sequence attempt id acking headers orderingKey isHeld priority timeToLive attachment
                Delivery withoutContent reportHolder jobId isLastAttempt
                HeldLock name token isHeld holding onLost
                HeldEntry isHeld onLost
                MapSubscription index position awaitTermination close
                QueueAdmin scan
                QueueScan skip
                QueueConsumer isSuspended close
                ScheduleRegistration close
                SingletonRegistration close
                TemporaryQueue queue isOpen missed onMissed abandon"""),
        THROWS("Throws `NoQuorumException`", """
                NGridNode createQueue changeQueue deleteQueue createMap changeMap deleteMap createTopic changeTopic deleteTopic
                NGridNode atomically catchUp temporaryQueue resumeTemporaryQueue
                DistributedQueue add addAll offer offerAll offerDelayed put cancel redrive clear
                DistributedQueue poll pollBatch take drainTo receive
                DistributedQueue peek element browse deadLetters size sizeAsLong isEmpty remainingCapacity isStrictlyOrdered
                DistributedQueue contains containsAll iterator spliterator stream parallelStream forEach toArray
                DistributedMap get getOrDefault getVersioned containsKey containsValue size sizeAsLong isEmpty forEach entriesWithPrefix
                DistributedMap put putAll putIfAbsent remove replace replaceAll replaceIfVersion clear touch hold addAndGet
                DistributedMap compute computeIfAbsent computeIfPresent merge
                DistributedTopic publish subscribe subscribeTemporarily
                DistributedLock tryAcquire
                Delivery ack ackWith nack release reject extend
                HeldEntry update
                QueueAdmin list listBlocked listScheduled get delete retry deliverNow move pause resume isPaused
                ScheduleRegistration delete"""),
        FUTURE_FAILS("Returns a future", ""),
        NEEDS_LOCAL_MAP("Starts at the node's copy", "DistributedMap addListener"),
        WAITS("Waits until", "DistributedLock acquire"),
        CLOSES("Returns after", """
                HeldLock close
                HeldEntry close
                TemporaryQueue close
                NGridNode close"""),
        UNSUPPORTED("", "DistributedQueue remove removeAll removeIf retainAll");

        /** The beginning of its description in the manual. */
        final String manual;

        final String methods;

        Kind(String manual, String methods) {
            this.manual = manual;
            this.methods = methods;
        }

        boolean lists(Class<?> type, Method method) {
            if (method.getName().equals("remove") && method.getParameterCount() == 0) {
                return this == THROWS;
            }
            return this == FUTURE_FAILS
                    ? method.getName().endsWith("Async")
                    : methods.lines()
                            .map(line -> List.of(line.split(" ")))
                            .anyMatch(words ->
                                    words.get(0).equals(type.getSimpleName()) && words.contains(method.getName()));
        }
    }

    private record Call(Class<?> type, Method method, Kind kind) {
        @Override
        public String toString() {
            return type.getSimpleName() + "." + method.getName()
                    + Arrays.stream(method.getParameterTypes())
                            .map(Class::getSimpleName)
                            .toList();
        }
    }

    @TempDir
    Path directory;

    private static List<Call> calls() throws IOException, ClassNotFoundException {
        List<Call> calls = new ArrayList<>();
        try (Stream<Path> files = Files.list(API)) {
            for (String file : files.map(path -> path.getFileName().toString())
                    .filter(name -> name.matches("\\w+\\.java"))
                    .toList()) {
                Class<?> type = Class.forName("io.ngrid.api." + file.replace(".java", ""));
                if (type.isInterface()
                        && !type.isAnnotation()
                        && Modifier.isPublic(type.getModifiers())
                        && !OF_CLIENTS.contains(type.getSimpleName())
                        && !WITHOUT_CALLS.contains(type.getSimpleName())) {
                    Arrays.stream(type.getMethods())
                            .filter(method -> !Modifier.isStatic(method.getModifiers()))
                            // Only the deliveries of a worker take addToAck, which sends nothing.
                            .filter(method -> !method.getName().matches("equals|hashCode|addToAck"))
                            .forEach(method -> calls.add(new Call(type, method, kindOf(type, method))));
                }
            }
        }
        return calls;
    }

    private static Kind kindOf(Class<?> type, Method method) {
        List<Kind> kinds = Arrays.stream(Kind.values())
                .filter(kind -> kind.lists(type, method))
                .toList();
        assertThat(kinds).as("what %s does without a quorum", method).hasSize(1);
        return kinds.get(0);
    }

    @Test
    void theManualHasEveryKindWithItsExamples() throws Exception {
        List<String> rows = Files.readAllLines(MANUAL);
        for (Kind kind : EnumSet.complementOf(EnumSet.of(Kind.UNSUPPORTED))) {
            List<String> names = calls().stream()
                    .filter(call -> call.kind() == kind)
                    .map(call -> call.method().getName())
                    .toList();
            assertThat(rows)
                    .filteredOn(row -> row.contains(" | " + kind.manual))
                    .as(kind.name())
                    .isNotEmpty()
                    .allSatisfy(row -> assertThat(Pattern.compile("(?<=`)[a-z]\\w+(?=`)")
                                    .matcher(row.substring(0, row.indexOf(" | ")))
                                    .results()
                                    .map(MatchResult::group))
                            .isNotEmpty()
                            .isSubsetOf(names));
        }
    }

    /** With this timeout, a call that waits for the cluster would not return. */
    @ParameterizedTest(name = "the queue, topic or map exists: {0}")
    @ValueSource(booleans = {true, false})
    @Tag("faults")
    void callsThatNeedNoQuorumDoNotWait(boolean exists) throws Exception {
        try (TestCluster cluster = cluster(Duration.ofHours(1))) {
            Set<Kind> kinds = EnumSet.of(Kind.RETURNS, Kind.FUTURE_FAILS, Kind.WAITS);
            Map<Call, FutureTask<@Nullable Object>> running = startDuringOutage(cluster, exists, kinds);

            for (Map.Entry<Call, FutureTask<@Nullable Object>> each : running.entrySet()) {
                if (each.getKey().kind() != Kind.WAITS) {
                    Object result = each.getValue().get(Timeouts.HANG.toSeconds(), TimeUnit.SECONDS);
                    assertThat(result instanceof CompletableFuture<?>)
                            .as("%s", each.getKey())
                            .isEqualTo(each.getKey().kind() == Kind.FUTURE_FAILS);
                }
            }
        }
    }

    @ParameterizedTest(name = "the queue, topic or map exists: {0}")
    @ValueSource(booleans = {true, false})
    @Tag("faults")
    void otherCallsEndAsNotExecuted(boolean exists) throws Exception {
        try (TestCluster cluster = cluster(Duration.ofSeconds(3))) {
            Map<Call, FutureTask<@Nullable Object>> running =
                    startDuringOutage(cluster, exists, EnumSet.complementOf(EnumSet.of(Kind.RETURNS)));

            Map<String, String> expected = new TreeMap<>();
            Map<String, String> actual = new TreeMap<>();
            running.forEach((call, task) -> {
                if (call.kind() != Kind.WAITS) {
                    expected.put(call.toString(), expectedOutcome(call.kind(), exists));
                    actual.put(call.toString(), outcome(task));
                }
            });
            assertThat(actual).containsExactlyEntriesOf(expected);

            List<FutureTask<@Nullable Object>> waiting = running.entrySet().stream()
                    .filter(each -> each.getKey().kind() == Kind.WAITS)
                    .map(Map.Entry::getValue)
                    .toList();
            assertThat(waiting).isNotEmpty().noneMatch(FutureTask::isDone);
            cluster.start(1);
            assertThat(waiting).allMatch(task -> outcome(task).equals("returns"));
        }
    }

    /** Each of these has a step in the shutdown that asks the cluster. */
    @Test
    @Tag("faults")
    void aNodeClosesWithoutWaitingForTheTimeoutOfItsCalls() throws Exception {
        try (TestCluster cluster = cluster(Duration.ofHours(1))) {
            NGridNode node = cluster.node(3);
            for (Call call : calls()) {
                if (call.kind() == Kind.CLOSES || call.method().getName().equals("close")) {
                    var _ = new ApiCalls(node, call.type().getSimpleName(), true).prepare(call.type(), call.method());
                }
            }
            loseQuorum(cluster);
            var _ = node.queue("new", Codecs.string()).consume(ConsumerSettings.DEFAULT, element -> {});
            CompletableFuture<Boolean> offer =
                    node.queue("new", Codecs.string()).offerAsync("1");

            assertThat(outcome(start(() -> {
                        node.close();
                        return null;
                    })))
                    .isEqualTo("returns");
            assertThat(offer).failsWithin(Timeouts.HANG);
        }
    }

    private static String expectedOutcome(Kind kind, boolean exists) {
        return switch (kind) {
            case RETURNS, WAITS, CLOSES -> "returns";
            case THROWS -> "throws NoQuorumException";
            case FUTURE_FAILS -> "fails with NoQuorumException";
            case NEEDS_LOCAL_MAP -> exists ? "returns" : "throws NoQuorumException";
            case UNSUPPORTED -> "throws UnsupportedOperationException";
        };
    }

    private static String outcome(FutureTask<@Nullable Object> task) {
        try {
            if (task.get(Timeouts.HANG.toSeconds(), TimeUnit.SECONDS) instanceof CompletableFuture<?> future) {
                var _ = future.orTimeout(Timeouts.HANG.toSeconds(), TimeUnit.SECONDS)
                        .join();
            }
            return "returns";
        } catch (Exception e) {
            Throwable cause = e.getCause() == null ? e : e.getCause();
            return (e instanceof CompletionException ? "fails with " : "throws ")
                    + cause.getClass().getSimpleName();
        }
    }

    private TestCluster cluster(Duration timeout) {
        return new TestCluster(directory, 3, NGridNodes::start)
                .with(config -> config.durability(Durability.OS).operationTimeout(timeout))
                .start()
                .awaitReady();
    }

    private static Map<Call, FutureTask<@Nullable Object>> startDuringOutage(
            TestCluster cluster, boolean exists, Set<Kind> kinds) throws Exception {
        Map<Call, Callable<@Nullable Object>> prepared = new LinkedHashMap<>();
        for (Call call : calls()) {
            boolean closesNode = call.type() == NGridNode.class && call.kind() == Kind.CLOSES;
            if (kinds.contains(call.kind()) && !closesNode) {
                prepared.put(
                        call,
                        new ApiCalls(cluster.node(3), "name-" + prepared.size(), exists)
                                .prepare(call.type(), call.method()));
            }
        }
        loseQuorum(cluster);
        Map<Call, FutureTask<@Nullable Object>> running = new LinkedHashMap<>();
        prepared.forEach((call, action) -> running.put(call, start(action)));
        return running;
    }

    /** While the node still leads, a call could have an unknown outcome instead. */
    private static void loseQuorum(TestCluster cluster) {
        cluster.stop(1);
        cluster.stop(2);
        NGridNode node = cluster.node(3);
        await("the node has noticed the loss")
                .until(() -> !node.canServe() && node.leader().isEmpty());
    }

    private static FutureTask<@Nullable Object> start(Callable<@Nullable Object> action) {
        FutureTask<@Nullable Object> task = new FutureTask<>(action);
        new Thread(task).start();
        return task;
    }
}

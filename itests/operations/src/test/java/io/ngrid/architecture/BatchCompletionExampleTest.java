package io.ngrid.architecture;

import static io.ngrid.architecture.WatchedNode.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ngrid.api.AtomicResult;
import io.ngrid.api.Codecs;
import io.ngrid.api.ConsumerSettings;
import io.ngrid.api.Delivery;
import io.ngrid.api.DeliveryListener;
import io.ngrid.api.DeliverySettings;
import io.ngrid.api.DistributedMap;
import io.ngrid.api.DistributedQueue;
import io.ngrid.api.ElementState;
import io.ngrid.api.NGridNode;
import io.ngrid.api.NotExecutedException;
import io.ngrid.api.OfferOptions;
import io.ngrid.api.QueueConsumer;
import io.ngrid.api.QueueSettings;
import io.ngrid.api.Versioned;
import io.ngrid.json.JsonCodecs;
import io.ngrid.node.NGridNodes;
import io.ngrid.testing.TestNode;
import io.ngrid.testkit.TestCluster;
import io.ngrid.testkit.Timeouts;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the recipe of docs/java/batch-completion.md on a test node, and on three real nodes. */
class BatchCompletionExampleTest {
    private static final Duration BEYOND_THE_LEASE = Duration.ofSeconds(40);

    /** These have the form {@code BATCH/INDEX}. */
    private final Set<String> broken = ConcurrentHashMap.newKeySet();

    private final Set<String> succeeded = ConcurrentHashMap.newKeySet();

    private void process(String batch, int index) {
        String job = batch + "/" + index;
        if (broken.contains(job)) {
            throw new IllegalStateException("cannot process " + job);
        }
        succeeded.add(job);
    }

    /** Separate from the recipe, whose field initializers need the node. */
    private abstract static class Context {
        final NGridNode node;

        Context(NGridNode node) {
            this.node = node;
        }
    }

    /** The local variables of the page are the fields of this class. */
    private final class Recipe extends Context {
        record Batch(String id, int size) {}

        record Job(String batch, int index, boolean counted) {}

        DeliverySettings noLimit = DeliverySettings.UNSET.withMaxDeliveries(0);
        DistributedQueue<Batch> batches =
                node.queue(QueueSettings.of("batches", "json").with(noLimit), JsonCodecs.of(Batch.class));
        DistributedQueue<String> checks =
                node.queue(QueueSettings.of("checks", "string").with(noLimit), Codecs.string());
        DistributedQueue<Job> jobs = node.queue("jobs", JsonCodecs.of(Job.class));
        DistributedQueue<Job> dead = node.queue("jobs.dlq", JsonCodecs.of(Job.class));
        DistributedQueue<Job> failed = node.queue("failed", JsonCodecs.of(Job.class));
        DistributedQueue<String> ended = node.queue("ended", Codecs.string());
        DistributedMap<String, Long> remaining = node.map("remaining", Codecs.string(), Codecs.longs());

        DeliveryListener<Batch> split = delivery -> { // offers up to 1,000 jobs per step
            Batch batch = delivery.element();
            int rest = Math.max(0, batch.size() - 1_000);
            for (int index = rest; index < batch.size(); index++) {
                delivery.addToAck(jobs.offering(new Job(batch.id(), index, false)));
            }
            delivery.addToAck(rest > 0 ? batches.offering(new Batch(batch.id(), rest)) : checks.offering(batch.id()));
        };
        DeliveryListener<Job> count = delivery -> {
            Job job = delivery.element();
            if (!job.counted()) {
                delivery.addToAck(remaining.adding(job.batch(), -1), checks.offering(job.batch()));
            }
        };
        DeliveryListener<Job> work = delivery -> {
            process(delivery.element().batch(), delivery.element().index()); // your code
            count.onDelivery(delivery);
        };
        DeliveryListener<Job> giveUp = delivery -> {
            Job job = delivery.element();
            delivery.addToAck(failed.offering(new Job(job.batch(), job.index(), true)));
            count.onDelivery(delivery);
        };
        DeliveryListener<String> check = delivery -> {
            String id = delivery.element();
            Versioned<Long> left = remaining.getVersioned(id);
            if (left.value() != null && left.value() == 0) {
                delivery.addToAck(remaining.expecting(id, left.version()), remaining.removing(id), ended.offering(id));
            }
        };

        Recipe(NGridNode node) {
            super(node);
        }

        List<QueueConsumer> consume() {
            ConsumerSettings settings = ConsumerSettings.DEFAULT.withAutoPrefetch();
            List<QueueConsumer> workers = List.of(
                    batches.consume(settings, split),
                    jobs.consume(settings, work),
                    dead.consume(settings, giveUp),
                    checks.consume(settings, check));
            return workers;
        }

        AtomicResult start(String id, int size) {
            OfferOptions once = OfferOptions.NONE.withDeduplicationKey(id);
            AtomicResult result =
                    node.atomically(remaining.adding(id, size), batches.offering(new Batch(id, size), once));
            return result;
        }

        /** Without elements in these queues, nothing can end a batch again. */
        boolean isIdle() {
            return Stream.of(batches, jobs, dead, checks)
                    .allMatch(queue -> Stream.of(ElementState.IN_FLIGHT, ElementState.DELAYED, ElementState.READY)
                            .allMatch(state ->
                                    queue.admin().list(state, 0, 1).elements().isEmpty()));
        }

        void assertEnded(String... ids) {
            assertThat(isIdle()).isTrue();
            assertThat(List.copyOf(ended)).containsExactlyInAnyOrder(ids);
            assertThat(Map.copyOf(remaining)).isEmpty();
        }

        List<String> failedJobs() {
            return failed.stream().map(job -> job.batch() + "/" + job.index()).toList();
        }
    }

    @Test
    void thePageShowsTheTestedCode() {
        String test =
                Manual.read("itests/operations/src/test/java/io/ngrid/architecture/BatchCompletionExampleTest.java");
        String code = Manual.matches(Manual.CODE_BLOCK, Manual.read("docs/java/batch-completion.md"))
                .get(0)
                .group(3);

        assertThat(code.replaceAll("(?m)^//.*", "").split("\n\n"))
                .hasSize(5)
                .allSatisfy(paragraph -> assertThat(test).containsIgnoringWhitespaces(paragraph));
    }

    @Nested
    @Tag("manual")
    class OnATestNode {
        private TestNode grid;
        private Recipe recipe;

        @BeforeEach
        void start() {
            grid = TestNode.start();
            grid.setRunTimeout(Timeouts.HANG);
            recipe = new Recipe(grid.node());
        }

        @AfterEach
        void stop() {
            grid.close();
        }

        @Test
        void aBatchEndsOnlyAfterItsLastJobIsDead() {
            broken.add("a/1");
            recipe.start("a", 3);
            grid.runUntilEmpty(recipe.batches, recipe.split);
            grid.runUntilIdle(recipe.jobs, recipe.work);
            assertOpen("a", 1);

            runAll();

            recipe.assertEnded("a");
            assertThat(succeeded).containsExactlyInAnyOrder("a/0", "a/2");
            assertThat(recipe.failedJobs()).containsExactly("a/1");
        }

        @Test
        void theWorkersStartBeforeAnyQueueExists() {
            List<QueueConsumer> workers = recipe.consume();
            recipe.start("a", 1);

            eventually().untilAsserted(() -> recipe.assertEnded("a"));
            workers.forEach(QueueConsumer::close);
        }

        @Test
        void anEmptyBatchEnds() {
            recipe.start("a", 0);

            runAll();

            recipe.assertEnded("a");
        }

        @Test
        void aBatchMayExceedTheLimitOfAStep() {
            int size = NGridNode.MAX_PARTS + 1;
            recipe.start("a", size);

            grid.runUntilEmpty(recipe.batches, recipe.split);
            assertThat(recipe.jobs.size()).isEqualTo(size);
            runAll();

            recipe.assertEnded("a");
            assertThat(succeeded).hasSize(size).contains("a/0", "a/" + (size - 1));
        }

        @Test
        void aBatchStaysOpenWhileSomeOfItsJobsAreNotOfferedYet() {
            recipe.start("a", 1_001);
            grid.runUntilIdle(recipe.batches, (DeliveryListener<Recipe.Batch>) delivery -> {
                if (delivery.element().size() == 1) {
                    throw new IllegalStateException("crashed");
                }
                recipe.split.onDelivery(delivery);
            });
            grid.runUntilIdle(recipe.jobs, ConsumerSettings.DEFAULT.withAutoPrefetch(), recipe.work);
            assertOpen("a", 1);

            grid.restart();
            runAll();

            recipe.assertEnded("a");
            assertThat(succeeded).hasSize(1_001);
        }

        @Test
        void aFullQueueOfJobsOnlyDelaysTheBatch() {
            grid.queue(QueueSettings.of("jobs", "json").withCapacity(1_000), JsonCodecs.of(Recipe.Job.class));
            recipe.start("a", 1_001);
            grid.runUntilIdle(recipe.batches, recipe.split);
            assertThat(recipe.jobs.size()).isEqualTo(1_000);

            grid.runUntilEmpty(recipe.jobs, ConsumerSettings.DEFAULT.withAutoPrefetch(), recipe.work);
            runAll();

            recipe.assertEnded("a");
            assertThat(succeeded).hasSize(1_001);
        }

        @Test
        void aRepeatedStartHasNoEffectBeforeOrAfterTheEnd() {
            assertThat(recipe.start("a", 2).isDone()).isTrue();
            assertThat(recipe.start("a", 2).status()).isEqualTo(AtomicResult.Status.DUPLICATE);
            runAll();
            assertThat(recipe.start("a", 2).status()).isEqualTo(AtomicResult.Status.DUPLICATE);

            recipe.assertEnded("a");
        }

        @Test
        void aJobDiesWhenItsLastLeaseExpires() throws InterruptedException {
            recipe.start("a", 1);
            grid.runUntilEmpty(recipe.batches, recipe.split);
            for (int attempt = 0; attempt < DeliverySettings.DEFAULT_MAX_DELIVERIES; attempt++) {
                abandon(recipe.jobs);
            }

            runAll();

            recipe.assertEnded("a");
            assertThat(succeeded).isEmpty();
            assertThat(recipe.failedJobs()).containsExactly("a/0");
        }

        @Test
        void theBookkeepingOutlastsTheDefaultLimitOfAttempts() throws InterruptedException {
            broken.add("a/0");
            recipe.start("a", 1);

            crashRepeatedly(recipe.batches);
            grid.runUntilEmpty(recipe.batches, recipe.split);
            grid.runUntilEmpty(recipe.jobs, recipe.work);
            grid.runUntilEmpty(recipe.checks, recipe.check);
            crashRepeatedly(recipe.dead);
            grid.runUntilEmpty(recipe.dead, recipe.giveUp);
            crashRepeatedly(recipe.checks);
            runAll();

            recipe.assertEnded("a");
        }

        @Test
        void aWorkerThatLosesItsLeaseBeforeItsStepHasNoEffect() {
            broken.add("a/1");
            recipe.start("a", 3);

            grid.runUntilEmpty(recipe.batches, frozenOnce(recipe.split));
            grid.runUntilEmpty(recipe.jobs, frozenOnce(recipe.work));
            assertOpen("a", 1);
            grid.runUntilEmpty(recipe.dead, frozenOnce(recipe.giveUp));
            grid.runUntilEmpty(recipe.checks, frozenOnce(recipe.check));

            recipe.assertEnded("a");
            assertThat(recipe.failedJobs()).containsExactly("a/1");
        }

        @Test
        void twoChecksThatBothReadZeroEndTheBatchOnce() {
            recipe.start("a", 1);
            grid.runUntilEmpty(recipe.batches, recipe.split);
            grid.runUntilEmpty(recipe.jobs, recipe.work);
            CountDownLatch read = new CountDownLatch(2);

            grid.runUntilEmpty(
                    recipe.checks, ConsumerSettings.DEFAULT.withConcurrency(2), (DeliveryListener<String>) delivery -> {
                        recipe.check.onDelivery(delivery);
                        read.countDown();
                        read.await();
                    });

            recipe.assertEnded("a");
        }

        @Test
        void theBatchWaitsForADeadLetterThatIsRetriedBeforeItIsCounted() {
            failOneJobOf("a");
            broken.clear();

            assertThat(recipe.jobs.redrive(10)).isEqualTo(1);
            grid.runUntilEmpty(recipe.dead, recipe.giveUp);
            assertOpen("a", 1);
            runAll();

            recipe.assertEnded("a");
            assertThat(succeeded).contains("a/0");
            assertThat(recipe.failedJobs()).isEmpty();
        }

        @Test
        void aDeadLetterCannotBeRetriedWhileItIsCounted() throws InterruptedException {
            failOneJobOf("a");
            Delivery<Recipe.Job> held =
                    recipe.dead.receive(Duration.ZERO, Duration.ofSeconds(30)).orElseThrow();

            assertThat(recipe.jobs.redrive(10)).isZero();
            assertThatThrownBy(() -> recipe.jobs.admin().retry(held.sequence()))
                    .isInstanceOf(NotExecutedException.class);
            runAll();

            recipe.assertEnded("a");
        }

        @Test
        void aFailedJobThatIsRetriedBeforeTheEndDoesNotCountAgain() throws InterruptedException {
            broken.add("a/1");
            recipe.start("a", 2);
            grid.runUntilEmpty(recipe.batches, recipe.split);
            recipe.jobs
                    .receive(Duration.ZERO, Duration.ofSeconds(30))
                    .orElseThrow()
                    .release(Duration.ofDays(1));
            grid.runUntilIdle(recipe.jobs, (DeliveryListener<Recipe.Job>) delivery -> delivery.reject("invalid"));
            grid.runUntilEmpty(recipe.dead, recipe.giveUp);
            broken.clear();

            retryFailedJob();
            grid.runUntilIdle(recipe.jobs, recipe.work);

            assertThat(succeeded).containsExactly("a/1");
            assertOpen("a", 1);
            runAll();
            recipe.assertEnded("a");
        }

        @Test
        void aFailedJobThatIsRetriedAfterTheEndMayFailAgainOrSucceed() {
            failOneJobOf("a");
            runAll();

            retryFailedJob();
            runAll();
            recipe.assertEnded("a");
            assertThat(recipe.failedJobs()).containsExactly("a/0");

            broken.clear();
            retryFailedJob();
            runAll();
            recipe.assertEnded("a");
            assertThat(recipe.failedJobs()).isEmpty();
            assertThat(succeeded).contains("a/0");
        }

        @Test
        void aBatchDoesNotWaitForAnother() {
            broken.add("a/0");
            recipe.start("a", 2);
            recipe.start("b", 2);

            grid.runUntilEmpty(recipe.batches, recipe.split);
            grid.runUntilIdle(recipe.jobs, recipe.work);
            grid.runUntilEmpty(recipe.checks, recipe.check);

            assertThat(List.copyOf(recipe.ended)).containsExactly("b");
            runAll();
            recipe.assertEnded("a", "b");
        }

        @Test
        void thePagesRepairEndsABatchWhoseJobWasDeleted() {
            failOneJobOf("a");
            recipe.jobs.admin().delete(recipe.jobs.deadLetters(0, 1).get(0).sequence());
            runAll();
            assertOpen("a", 1);

            recipe.remaining.put("a", 0L);
            recipe.checks.add("a");
            runAll();

            recipe.assertEnded("a");
        }

        /** Leaves a dead letter that is not counted yet. */
        private void failOneJobOf(String id) {
            broken.add(id + "/0");
            recipe.start(id, 2);
            grid.runUntilEmpty(recipe.batches, recipe.split);
            grid.runUntilEmpty(recipe.jobs, recipe.work);
        }

        private void retryFailedJob() {
            long sequence = recipe.failed
                    .admin()
                    .list(ElementState.READY, 0, 1)
                    .elements()
                    .get(0)
                    .sequence();
            recipe.failed.admin().move(sequence, "jobs");
        }

        private void runAll() {
            ConsumerSettings settings = ConsumerSettings.DEFAULT.withAutoPrefetch();
            grid.runUntilEmpty(recipe.batches, settings, recipe.split);
            grid.runUntilEmpty(recipe.jobs, settings, recipe.work);
            grid.runUntilEmpty(recipe.dead, settings, recipe.giveUp);
            grid.runUntilEmpty(recipe.checks, settings, recipe.check);
        }

        private void assertOpen(String id, long jobs) {
            grid.runUntilEmpty(recipe.checks, ConsumerSettings.DEFAULT.withAutoPrefetch(), recipe.check);
            assertThat(List.copyOf(recipe.ended)).isEmpty();
            assertThat(recipe.remaining.get(id)).isEqualTo(jobs);
        }

        private void crashRepeatedly(DistributedQueue<?> queue) throws InterruptedException {
            for (int attempt = 0; attempt <= DeliverySettings.DEFAULT_MAX_DELIVERIES; attempt++) {
                abandon(queue);
            }
        }

        /** Receives an element, and stops the node without settling it. */
        private void abandon(DistributedQueue<?> queue) throws InterruptedException {
            assertThat(queue.receive(Duration.ZERO, Duration.ofSeconds(30))).isPresent();
            grid.restart();
            grid.advance(BEYOND_THE_LEASE);
        }

        /** Lets the first lease of each element expire after the listener has prepared its step. */
        private <E> DeliveryListener<E> frozenOnce(DeliveryListener<E> listener) {
            Set<Long> frozen = ConcurrentHashMap.newKeySet();
            return delivery -> {
                listener.onDelivery(delivery);
                if (frozen.add(delivery.sequence())) {
                    grid.advance(BEYOND_THE_LEASE);
                }
            };
        }
    }

    @Test
    @Tag("manual")
    void concurrentBatchesEndOnceOnThreeNodesWhileTheLeaderStops(@TempDir Path directory) {
        String[] ids =
                IntStream.range(0, 8).mapToObj(number -> "batch-" + number).toArray(String[]::new);
        List<String> early = new CopyOnWriteArrayList<>();
        try (TestCluster cluster =
                new TestCluster(directory, 3, NGridNodes::start).start().awaitReady()) {
            Recipe recipe = new Recipe(cluster.node(1));
            // The default of 20 attempts would take an hour.
            DeliverySettings twice = DeliverySettings.UNSET.withMaxDeliveries(2);
            assertThat(cluster.node(1)
                            .queue(QueueSettings.of("jobs", "json").with(twice), JsonCodecs.of(Recipe.Job.class)))
                    .isEmpty();
            List<QueueConsumer> workers = new ArrayList<>();
            cluster.all().forEach(node -> workers.addAll(new Recipe(node).consume()));
            Map<String, Integer> sizes = new ConcurrentHashMap<>();
            for (int number = 0; number < ids.length; number++) {
                broken.add(ids[number] + "/7");
                int size = number == 7 ? 1_100 : 20 * number;
                sizes.put(ids[number], size);
                recipe.start(ids[number], size);
            }

            eventually().until(() -> succeeded.size() > 100);
            cluster.stop(3);
            eventually().until(() -> {
                for (String id : List.copyOf(recipe.ended)) {
                    List<String> failed = recipe.failedJobs();
                    IntStream.range(0, sizes.get(id))
                            .mapToObj(index -> id + "/" + index)
                            .filter(job -> !succeeded.contains(job) && !failed.contains(job))
                            .forEach(early::add);
                }
                return recipe.ended.size() >= ids.length;
            });

            assertThat(early)
                    .as("jobs that were open after the end of their batch")
                    .isEmpty();
            eventually().untilAsserted(() -> recipe.assertEnded(ids));
            assertThat(recipe.failedJobs()).doesNotHaveDuplicates().contains("batch-1/7", "batch-7/7");
            workers.forEach(QueueConsumer::close);
        }
    }
}

package io.ngrid.spring;

import static io.ngrid.spring.Applications.TEST_NODE;
import static io.ngrid.spring.Applications.await;
import static io.ngrid.spring.Applications.run;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ngrid.api.BatchListener;
import io.ngrid.api.ClusterSingleton;
import io.ngrid.api.Codecs;
import io.ngrid.api.ConsumerSettings;
import io.ngrid.api.Delivery;
import io.ngrid.api.DistributedQueue;
import io.ngrid.api.DistributedTopic;
import io.ngrid.api.HeldLock;
import io.ngrid.api.NGridNode;
import io.ngrid.api.OfferOptions;
import io.ngrid.api.QueueListener;
import io.ngrid.api.QueueSettings;
import io.ngrid.node.client.ListenerHost;
import io.ngrid.testing.TestNode;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.function.Consumer;
import org.aopalliance.intercept.MethodInterceptor;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.boot.ApplicationRunner;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.builder.ParentContextApplicationContextInitializer;
import org.springframework.context.ApplicationContext;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.core.OverridingClassLoader;
import org.springframework.scheduling.annotation.Async;

class LifecycleTest {
    private static final String WORKER = "ngrid.queue.orders.codec=string\nngrid.worker.order-worker.queue=orders";

    private final List<String> events = new CopyOnWriteArrayList<>();

    private static Consumer<GenericApplicationContext> worker(QueueListener<String> listener) {
        return beans -> beans.registerBean("orderWorker", QueueListener.class, () -> listener);
    }

    private static DistributedQueue<String> orders(ApplicationContext context) {
        return context.getBean(NGridNode.class).queue("orders", Codecs.string());
    }

    private static List<Thread> threads(String name) {
        return Thread.getAllStackTraces().keySet().stream()
                .filter(thread -> thread.getName().startsWith(name))
                .toList();
    }

    /** The handlers end only when something waits for them: the starter's drain, or else the closing node. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void handlersAndSingletonsEndBeforeAnyBeanIsClosed(boolean declared) throws InterruptedException {
        CountDownLatch running = new CountDownLatch(5);
        QueueListener<String> listener = order -> {
            running.countDown();
            await().until(() -> !threads("ngrid-spring-drain").isEmpty() || events.contains("closed"));
            // Longer than the timeout of Spring's phase, which must not cut the grace period.
            Thread.sleep(300);
            events.add("stored");
        };
        ClusterSingleton poller = new ClusterSingleton() {
            @Override
            public void start(HeldLock lock) {
                running.countDown();
            }

            @Override
            public void stop() {
                events.add("stopped");
            }
        };
        AutoCloseable database = () -> events.add("closed");
        try (var context = run(
                worker(listener).andThen(beans -> {
                    beans.registerBean("poller", ClusterSingleton.class, () -> poller);
                    beans.registerBean("database", AutoCloseable.class, () -> database);
                }),
                TEST_NODE,
                "spring.main.lazy-initialization=true\nspring.lifecycle.timeout-per-shutdown-phase=1ms",
                declared
                        ? WORKER + "\nngrid.worker.orderWorker.concurrency=4\nngrid.singleton.poller.name=inbox"
                        : "")) {
            context.getBean("database"); // after the node, so Spring closes it first
            if (!declared) {
                orders(context).consume(ConsumerSettings.DEFAULT.withConcurrency(4), listener);
                context.getBean(NGridNode.class).singleton("inbox", poller);
            }
            orders(context).addAll(List.of("1", "2", "3", "4"));
            running.await();
        }

        assertThat(events)
                .containsExactlyInAnyOrder("stored", "stored", "stored", "stored", "stopped", "closed")
                .endsWith("closed");
    }

    @Test
    void workersStartAfterTheRunnersAndKeepTheJvmAlive() {
        try (var context = run(
                worker(events::add)
                        .andThen(beans -> beans.registerBean(ApplicationRunner.class, () -> arguments -> {
                            orders(beans).add("order");
                            assertThat(threads("ngrid-consumer-orders")).isEmpty();
                        })),
                TEST_NODE,
                WORKER)) {
            await().until(() -> events.contains("order") && orders(context).isEmpty());
            assertThat(threads("ngrid-spring-keep-alive")).singleElement().matches(thread -> !thread.isDaemon());
        }
        await().until(() -> threads("ngrid-spring").isEmpty());
    }

    @Test
    void aFailedStartFreesThePortAndTheDirectory(@TempDir Path directory) throws Exception {
        String node = Applications.cluster(directory, 1).get(0);
        Consumer<GenericApplicationContext> failing =
                beans -> beans.registerBean(ApplicationRunner.class, () -> arguments -> {
                    orders(beans).add("order");
                    throw new IllegalStateException("the migration has failed");
                });
        assertThatThrownBy(() -> run(worker(events::add).andThen(failing), node, WORKER))
                .hasStackTraceContaining("the migration has failed");
        assertThat(events).isEmpty();
        await().until(() -> threads("ngrid-spring").isEmpty());

        try (var context = run(worker(events::add), node, WORKER)) {
            await().until(() -> events.contains("order") && orders(context).isEmpty());
        }
    }

    /** DevTools restarts an application in this way. */
    @Test
    @SuppressWarnings("unchecked")
    void aRestartWithAnotherClassLoaderDecodesTheNewClass(@TempDir Path directory) throws Exception {
        String node = Applications.cluster(directory, 1).get(0);
        String queue = "ngrid.queue.parcels.codec=json\nngrid.queue.parcels.classes=io.ngrid.spring.Parcel";
        try (var context = run(beans -> {}, node, queue)) {
            context.getBean("parcels", DistributedQueue.class).add(new Parcel(1));
        }
        ClassLoader restarted = new OverridingClassLoader(getClass().getClassLoader()) {
            @Override
            protected boolean isEligibleForOverriding(String name) {
                return name.equals(Parcel.class.getName());
            }
        };

        try (var context = run(beans -> beans.setClassLoader(restarted), node, queue)) {
            Object parcel = context.getBean("parcels", DistributedQueue.class).take();

            assertThat(parcel.getClass().getClassLoader()).isSameAs(restarted);
        }
    }

    @Test
    void aPausedContextResumesBesideAnother() {
        try (var paused = run(worker(events::add), TEST_NODE, WORKER);
                var other = run(worker(order -> events.add("other " + order)), TEST_NODE, WORKER)) {
            paused.stop();
            orders(paused).add("1");
            orders(other).add("2");
            await().until(() -> events.contains("other 2"));
            assertThat(orders(paused).size()).isOne();

            paused.start();

            await().until(() -> events.contains("1"));
        }
    }

    @Test
    void theAdviceOfAHandlerApplies() {
        ProxyFactory proxy = new ProxyFactory((QueueListener<String>) events::add);
        proxy.addAdvice((MethodInterceptor) call -> {
            events.add(call.getMethod().getName());
            return call.proceed();
        });
        @SuppressWarnings("unchecked")
        QueueListener<String> advised = (QueueListener<String>) proxy.getProxy();
        try (var context = run(worker(advised), TEST_NODE, WORKER)) {
            orders(context).add("order");

            await().untilAsserted(() -> assertThat(events).endsWith("onElement", "order"));
        }
    }

    @Test
    void aScheduleFeedsAWorkerWhoseDeadLettersGoToAnother() {
        QueueListener<String> failing = report -> {
            throw new IllegalStateException("no paper");
        };
        QueueListener<String> alarm = events::add;
        try (var context = run(
                worker(failing).andThen(beans -> beans.registerBean("alarm", QueueListener.class, () -> alarm)),
                TEST_NODE,
                WORKER,
                """
                ngrid.queue.orders.max.deliveries=1
                ngrid.worker.alarm.queue=orders.dlq
                ngrid.schedule.report.cron=@hourly
                ngrid.schedule.report.zone=UTC
                ngrid.schedule.report.queue=orders
                """)) {
            context.getBean(TestNode.class).advance(Duration.ofHours(1));

            await().until(() -> events.contains("report"));
        }
    }

    @Test
    void listenersSubscribeToATopicAndALostSubscriptionIsReplaced() {
        QueueListener<String> cache = new QueueListener<>() {
            @Override
            public void onElement(String event) {
                events.add("cache " + event);
            }

            @Override
            public void onMissed() {
                events.add("missed");
            }
        };
        try (var context = run(
                worker(events::add).andThen(beans -> beans.registerBean("cache", QueueListener.class, () -> cache)),
                TEST_NODE,
                """
                ngrid.topic.shipped.codec=string
                ngrid.worker.orderWorker.topic=shipped
                ngrid.worker.orderWorker.subscription=mail
                ngrid.worker.orderWorker.filter=region=eu
                ngrid.worker.cache.topic=shipped
                """)) {
            NGridNode node = context.getBean(NGridNode.class);
            DistributedTopic<String> shipped = node.topic("shipped", Codecs.string());
            shipped.publish("us");
            shipped.publish("eu", OfferOptions.NONE.withHeader("region", "eu"));
            await().untilAsserted(
                            () -> assertThat(events).containsExactlyInAnyOrder("missed", "cache us", "cache eu", "eu"));
            events.clear();

            shipped.subscriptions().stream()
                    .filter(queue -> !queue.name().equals("shipped.mail"))
                    .forEach(queue -> node.deleteQueue(queue.name(), true));
            await().until(() -> events.contains("missed"));
            shipped.publish("again");

            await().until(() -> events.contains("cache again"));
        }
    }

    /** The test closes this node, so the context must not. */
    private Consumer<GenericApplicationContext> workerOn(TestNode own) {
        return worker(events::add)
                .andThen(
                        beans -> beans.registerBean(NGridNode.class, own::node, bean -> bean.setDestroyMethodName("")));
    }

    @Test
    void editedPropertiesApplyAndRepeatedOnesDoNot(@TempDir Path directory) {
        String node = "ngrid.port=0\nngrid.data.directory=" + directory;
        QueueSettings mail = QueueSettings.of("mail", "string");
        QueueSettings slow = mail.with(mail.deliveries().withOption("delivery.rate", "1/1s"));

        var _ = mailAfterStart(node, "ngrid.queue.mail.delivery.rate=5/1s\nngrid.queue.mail.capacity=9");
        assertThat(mailAfterStart(node, "ngrid.queue.mail.delivery.rate=1/1s")).isEqualTo(slow);
        try (var context = run(beans -> {}, node, "ngrid.queue.mail.delivery.rate=1/1s")) {
            context.getBean(NGridNode.class).changeQueue(mail);
        }

        assertThat(mailAfterStart(node, "ngrid.queue.mail.delivery.rate=1/1s")).isEqualTo(mail);
    }

    private static QueueSettings mailAfterStart(String node, String properties) {
        try (var context = run(beans -> {}, node, properties)) {
            assertThat(context.getBean("mail", DistributedQueue.class).size()).isZero();
            context.getBean(NGridNode.class).catchUp();
            return context.getBean(NGridNode.class).queueSettings("mail").orElseThrow();
        }
    }

    @Test
    void theDefaultNameOfTheDeadLettersIsNoDifference() {
        try (TestNode own = TestNode.start()) {
            DistributedQueue<String> mail = own.queue("mail", Codecs.string());
            mail.add("first");
            try (var context = run(workerOn(own), "ngrid.queue.mail.dead.letters=mail.dlq", WORKER)) {
                GridLifecycle lifecycle = context.getBean(GridLifecycle.class);

                await().until(() -> lifecycle.check().summary().matches("in effect|refused.*"));

                assertThat(lifecycle.check().summary()).isEqualTo("in effect");
            }
        }
    }

    @Test
    void closingAChildContextLeavesTheWorkersRunning() {
        try (var context = run(worker(events::add), "ngrid.test-node=true", WORKER)) {
            SpringApplication child = Applications.application(beans -> {});
            child.addInitializers(new ParentContextApplicationContextInitializer(context));
            child.run().close();

            orders(context).add("order");

            await().until(() -> events.contains("order"));
        }
    }

    public static class AsyncListener implements QueueListener<String> {
        @Async
        @Override
        public void onElement(String element) {}
    }

    @Test
    void anAsynchronousListenerIsRefused() {
        assertThatThrownBy(() -> run(
                        beans -> beans.registerBean("later", AsyncListener.class),
                        "ngrid.test-node=true",
                        "ngrid.queue.orders.codec=string",
                        "ngrid.worker.later.queue=orders"))
                .hasMessageContaining("ngrid.worker.later has a listener with @Async");
    }

    @Test
    void aBatchListenerGetsBatches() {
        BatchListener<String> listener = batch ->
                events.add(batch.stream().map(Delivery::element).toList().toString());
        try (var context = run(
                beans -> beans.registerBean("rows", BatchListener.class, () -> listener),
                "ngrid.test-node=true",
                "ngrid.queue.orders.codec=string",
                "ngrid.worker.rows.queue=orders",
                "ngrid.worker.rows.batch.max=2",
                "ngrid.worker.rows.batch.wait=5m")) {
            orders(context).add("a");
            orders(context).add("b");

            await().until(() -> events.contains("[a, b]"));
        }
    }

    @Test
    void aRefusedDeclarationDoesNotHoldUpTheWorkers() {
        try (TestNode own = TestNode.start()) {
            own.queue("mail", Codecs.bytes());
            try (var context = run(workerOn(own), "ngrid.queue.mail.codec=string", WORKER)) {
                orders(context).add("order");

                await().until(() -> events.contains("order"));
                assertThat(context.getBean(GridLifecycle.class).check().summary())
                        .isEqualTo("refused, see the log: ngrid.queue.mail");
            }
        }
    }

    @Test
    void aWorkerOrSingletonThatIsOffNeedsNoBeanAndKeepsItsSubscription() {
        try (var context = run(worker(events::add), TEST_NODE, WORKER, """
                ngrid.worker.orderWorker.enabled=false
                ngrid.topic.shipped.codec=string
                ngrid.worker.mail.topic=shipped
                ngrid.worker.mail.subscription=mail
                ngrid.worker.mail.enabled=false
                ngrid.singleton.poller.name=inbox
                ngrid.singleton.poller.enabled=false
                """)) {
            NGridNode node = context.getBean(NGridNode.class);
            node.topic("shipped", Codecs.string()).publish("parcel");

            assertThat(((ListenerHost) node).workers().queues()).isEmpty();
            assertThat(threads("ngrid-spring-keep-alive")).isEmpty();
            assertThat(node.queue("shipped.mail", Codecs.string()).poll()).isEqualTo("parcel");
        }
    }

    @Test
    void aLazyListenerMayBeDeclaredWithAnotherType() {
        QueueListener<String> listener = events::add;
        try (var context = run(
                beans -> beans.registerBean("orderWorker", Object.class, () -> listener),
                TEST_NODE,
                WORKER,
                "spring.main.lazy-initialization=true")) {
            orders(context).add("order");

            await().until(() -> events.contains("order"));
        }
    }
}

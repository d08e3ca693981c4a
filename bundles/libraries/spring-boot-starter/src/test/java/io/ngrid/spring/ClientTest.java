package io.ngrid.spring;

import static io.ngrid.spring.Applications.TEST_NODE;
import static io.ngrid.spring.Applications.await;
import static io.ngrid.spring.Applications.run;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.ngrid.amqp.AmqpConfig;
import io.ngrid.amqp.AmqpServer;
import io.ngrid.amqp.Authenticator;
import io.ngrid.amqp.server.AmqpServers;
import io.ngrid.api.ClusterSingleton;
import io.ngrid.api.Codecs;
import io.ngrid.api.ConfigurationException;
import io.ngrid.api.ConsumerSettings;
import io.ngrid.api.DistributedMap;
import io.ngrid.api.DistributedQueue;
import io.ngrid.api.DistributedTopic;
import io.ngrid.api.Grid;
import io.ngrid.api.HeldLock;
import io.ngrid.api.NGridClient;
import io.ngrid.api.NGridNode;
import io.ngrid.api.QueueListener;
import io.ngrid.api.SharedMap;
import io.ngrid.api.SharedTopic;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import org.assertj.core.util.Throwables;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.boot.actuate.endpoint.SanitizableData;
import org.springframework.boot.actuate.endpoint.SanitizingFunction;
import org.springframework.boot.actuate.health.HealthIndicator;
import org.springframework.boot.actuate.health.Status;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.annotation.Transactional;

/** Properties turn an application into a client, and give a node the AMQP server that serves it. */
class ClientTest {
    /** A parser of Karaf's files would remove the quotes. */
    private static final String PASSWORD = "'tea, not coffee'";

    private static final String PATIENT = "ngrid.client.connect.timeout=1m";

    private static ConfigurableApplicationContext server;
    private static NGridNode node;

    @BeforeAll
    static void startNode(@TempDir Path directory) {
        server = run(
                beans -> beans.registerBean(Authenticator.class, () -> Authenticator.of("root", PASSWORD, "admin")),
                "ngrid.node.id=relay\nngrid.port=0\nspring.jmx.enabled=false\nngrid.data.directory=" + directory,
                "ngrid.amqp.user.shop.password=" + PASSWORD,
                """
                ngrid.amqp.port=0
                ngrid.amqp.idle-timeout=PT1M
                ngrid.amqp.user.shop.roles=shop
                ngrid.amqp.role.shop.create=*
                ngrid.amqp.role.shop.send=news
                ngrid.amqp.role.shop.consume=orders,news*
                ngrid.amqp.role.shop.write=stock,ngrid.outbox
                ngrid.amqp.role.shop.lock=report
                ngrid.queue.orders.codec=string
                """);
        node = server.getBean(NGridNode.class);
    }

    @AfterAll
    static void stopNode() {
        server.close();
    }

    private static int port() {
        return server.getBean(AmqpServer.class).port();
    }

    private static String client(String user, String password) {
        return client(port(), user, password);
    }

    private static String client(int port, String user, String password) {
        return "ngrid.client.addresses=amqp://127.0.0.1:%d\nngrid.client.user=%s\nngrid.client.password=%s"
                .formatted(port, user, password);
    }

    private static Status health(ApplicationContext context, String indicator) {
        return context.getBean(indicator + "HealthIndicator", HealthIndicator.class)
                .health()
                .getStatus();
    }

    static class Seller implements QueueListener<String> {
        private final JdbcTemplate database;
        private final TransactionalOutbox outbox;
        private final SharedTopic<String> news;

        Seller(JdbcTemplate database, TransactionalOutbox outbox, SharedTopic<String> news) {
            this.database = database;
            this.outbox = outbox;
            this.news = news;
            database.execute("create table sales (item varchar(9))");
        }

        @Override
        @Transactional
        public void onElement(String item) {
            database.update("insert into sales values (?)", item);
            outbox.publish(news, item);
        }
    }

    static class Shop {
        @Bean
        QueueListener<String> stockKeeper(SharedMap<String, String> stock) {
            return item -> stock.put(item, "sold");
        }

        @Bean
        Seller seller(JdbcTemplate database, TransactionalOutbox outbox, SharedTopic<String> news) {
            return new Seller(database, outbox, news);
        }

        @Bean
        ClusterSingleton reporter(SharedMap<String, String> stock) {
            return new ClusterSingleton() {
                @Override
                public void start(HeldLock lock) {
                    stock.put("reporter", "started");
                }

                @Override
                public void stop() {
                    stock.put("reporter", "stopped");
                }
            };
        }
    }

    @Test
    void aClientHasTheBeansOfANode() {
        var stock = node.map("stock", Codecs.string(), Codecs.string());
        MeterRegistry meters = new SimpleMeterRegistry();
        try (var context = DatabaseApplication.runWithoutTestNode(client("shop", PASSWORD) + """

                ngrid.client.connect.timeout=1m
                ngrid.queue.orders.codec=string
                ngrid.topic.news.codec=string
                ngrid.map.stock.value.codec=string
                ngrid.worker.seller.queue=orders
                ngrid.worker.stockKeeper.topic=news
                ngrid.worker.stockKeeper.subscription=stock
                ngrid.singleton.reporter.name=report
                """, Shop.class)) {
            assertThat(context.getBean(Grid.class)).isInstanceOf(NGridClient.class);
            node.queue("orders", Codecs.string()).add("tea");

            await().until(() -> stock.containsKey("tea") && stock.containsKey("reporter"));
            assertThat(context.getBean(JdbcTemplate.class).queryForList("select item from sales", String.class))
                    .containsExactly("tea");
            assertThat(context.getBean(GridLifecycle.class).check().summary()).isEqualTo("in effect");
            assertThat(List.of(health(context, "ngrid"), health(context, "ngridLiveness")))
                    .containsOnly(Status.UP);
            context.getBean(Meters.class).bindTo(meters);
            await().ignoreExceptions()
                    .until(() -> meters.get("ngrid.queue.handling")
                                    .tag("queue", "orders")
                                    .functionTimer()
                                    .count()
                            == 1);
            assertThat(meters.get("ngrid.client.connected").gauge().value()).isOne();
            assertThat(meters.find("ngrid.outbox.rows").gauge()).isNotNull();
            assertThat(meters.find("ngrid.node.running").gauge()).isNull();
            SanitizableData variable = new SanitizableData(null, "JAVA_OPTS", "-Dsecret=" + PASSWORD);
            assertThat(context.getBean(SanitizingFunction.class).apply(variable).getValue())
                    .isEqualTo(SanitizableData.SANITIZED_VALUE);
        }
        assertThat(stock).containsEntry("reporter", "stopped");
        assertThat(meters.get("ngrid.client.connected").gauge().value()).isZero();
    }

    @Test
    void theApplicationsOwnWorkerDrainsBeforeAnyBeanCloses() {
        AtomicBoolean beanClosed = new AtomicBoolean();
        CountDownLatch started = new CountDownLatch(1);
        DistributedQueue<String> results = node.queue("results", Codecs.string());
        try (var context = run(
                beans -> beans.registerBean(DisposableBean.class, () -> () -> beanClosed.set(true)),
                client("root", PASSWORD))) {
            Grid grid = context.getBean(Grid.class);
            GridLifecycle lifecycle = context.getBean(GridLifecycle.class);
            DistributedQueue<String> slow = grid.queue("slow", Codecs.string());
            var _ = slow.consume(ConsumerSettings.DEFAULT, _ -> {
                started.countDown();
                await().until(() -> !lifecycle.isRunning());
                grid.queue("results", Codecs.string()).add("drained");
                results.add("closed: " + beanClosed);
            });
            slow.add("tea");
            await().until(() -> started.getCount() == 0);
        }
        assertThat(results).containsExactly("drained", "closed: false");
    }

    @Test
    void aClientStartsWithoutTheCluster() {
        AmqpConfig config = AmqpConfig.builder()
                .port(0)
                .authenticator(Authenticator.of("root", PASSWORD, "admin"))
                .build();
        try (AmqpServer late = AmqpServers.start(config);
                var context = run(
                        _ -> {},
                        client(late.port(), "root", PASSWORD),
                        "ngrid.client.connect.timeout=1ms\nngrid.queue.late.codec=string")) {
            assertThat(health(context, "ngrid")).isEqualTo(Status.DOWN);
            assertThat(health(context, "ngridLiveness")).isEqualTo(Status.UP);

            late.bind(node);

            await().until(() -> health(context, "ngrid").equals(Status.UP));
            node.catchUp();
            assertThat(node.queueSettings("late")).isPresent();
        }
    }

    @Test
    void allPropertiesThatNeedANodeAreNamed() {
        assertThatThrownBy(() -> run(_ -> {}, client("shop", PASSWORD), """
                        ngrid.node.id=shop
                        ngrid.operation.timeout=1s
                        ngrid.amqp.role.shop.send=*
                        ngrid.schedule.nightly.cron=0 2 * * *
                        ngrid.worker.cache.topic=news
                        management.endpoint.ngrid.show-values=always
                        management.endpoints.web.exposure.include=health,ngrid
                        """))
                .isInstanceOf(ConfigurationException.class)
                .hasMessageContainingAll(
                        "ngrid.node.id configures a node",
                        "set ngrid.client.operation.timeout instead",
                        "ngrid.amqp.role.shop.send configures the AMQP server",
                        "ngrid.schedule.nightly.cron declares a schedule",
                        "ngrid.worker.cache.topic asks for a temporary subscription",
                        "management.endpoint.ngrid.show-values asks for",
                        "management.endpoints.web.exposure.include asks for");
    }

    record NeedsNode(NGridNode node) {}

    record NeedsMap(DistributedMap<String, String> stock) {}

    record NeedsTopic(DistributedTopic<String> news) {}

    @ParameterizedTest
    @CsvSource({"NeedsNode, Grid", "NeedsMap, SharedMap", "NeedsTopic, SharedTopic"})
    void aTypeOfNodesNamesItsReplacement(String bean, String shared) throws ClassNotFoundException {
        Class<?> type = Class.forName(ClientTest.class.getName() + "$" + bean);
        assertThatThrownBy(() -> run(beans -> beans.registerBean(type), client("shop", PASSWORD)))
                .hasStackTraceContaining("inject io.ngrid.api." + shared + " instead");
    }

    @ParameterizedTest
    @CsvSource({
        "guessed, it has refused the login",
        "guessed${unset}, ngrid.client.password must be one value",
        "'', ngrid.client.password needs a value"
    })
    void aWrongPasswordFailsTheStartAndIsNotShown(String password, String message) {
        assertThatThrownBy(() -> run(_ -> {}, client("shop", password), PATIENT))
                .hasStackTraceContaining(message)
                .satisfies(e -> assertThat(Throwables.getStackTrace(e)).doesNotContain("guessed"));
    }

    @Test
    void aServerNeedsUsersAndItsPort(@TempDir Path directory) {
        String busy = "ngrid.port=0\nngrid.data.directory=" + directory + "\nngrid.amqp.port=" + port();
        assertThatThrownBy(() -> run(_ -> {}, busy)).hasStackTraceContaining("ngrid.amqp has no users");
        assertThatThrownBy(() -> run(_ -> {}, busy, "ngrid.amqp.user.a.password=b\nngrid.amqp.user.a.roles=admin"))
                .rootCause()
                .hasMessageContainingAll("ngrid.amqp: ", String.valueOf(port()));
    }

    @Test
    void aTestNodeReplacesTheClientAndTheServer() {
        try (var context = run(_ -> {}, TEST_NODE, client("shop", "unused"), "ngrid.amqp.port=" + port())) {
            assertThat(context.getBean(Grid.class)).isInstanceOf(NGridNode.class);
            assertThat(context.getBeanNamesForType(AmqpServer.class)).isEmpty();
        }
    }
}

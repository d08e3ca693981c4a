package io.ngrid.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.springframework.transaction.TransactionDefinition.PROPAGATION_NESTED;
import static org.springframework.transaction.TransactionDefinition.PROPAGATION_REQUIRES_NEW;

import com.zaxxer.hikari.HikariDataSource;
import io.ngrid.api.Codecs;
import io.ngrid.api.DeadLetter;
import io.ngrid.api.DeliverySettings;
import io.ngrid.api.DistributedQueue;
import io.ngrid.api.QueueListener;
import io.ngrid.api.QueueSettings;
import io.ngrid.testing.TestNode;
import io.ngrid.testkit.DatabaseServer;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.dao.DataAccessException;
import org.springframework.dao.DuplicateKeyException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.support.AbstractPlatformTransactionManager;
import org.springframework.transaction.support.DefaultTransactionStatus;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;

/** PostgreSQL turns the commit of a transaction with a failed statement into a rollback. Each element has one attempt. */
@Tag("database")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class PostgresqlListenerTest {
    static class Service {
        @Transactional
        public void call(Runnable work) {
            work.run();
        }
    }

    /** Like JTA, it has no connection when a transaction begins. */
    static class Coordinator extends AbstractPlatformTransactionManager {
        private static final long serialVersionUID = 1;

        @Override
        protected Object doGetTransaction() {
            return new Object();
        }

        @Override
        protected void doBegin(Object transaction, TransactionDefinition definition) {}

        @Override
        protected void doCommit(DefaultTransactionStatus status) {}

        @Override
        protected void doRollback(DefaultTransactionStatus status) {}
    }

    private DatabaseServer server;

    @BeforeAll
    void startServer() throws Exception {
        server = DatabaseServer.postgresql();
    }

    @AfterAll
    void stopServer() throws Exception {
        server.close();
    }

    /** An application with its own database. */
    private final class Shop implements AutoCloseable {
        final ConfigurableApplicationContext context;
        final JdbcTemplate jdbc;
        final Service service;

        Shop(String properties, Class<?>... sources) throws Exception {
            context = DatabaseApplication.run(
                    "spring.datasource.url=" + server.createDatabase() + "\n" + properties, sources);
            jdbc = context.getBean(JdbcTemplate.class);
            service = (Service) context.getAutowireCapableBeanFactory().initializeBean(new Service(), "service");
            service.call(
                    () -> jdbc.execute("CREATE TABLE seen (id TEXT PRIMARY KEY); INSERT INTO seen VALUES ('known')"));
        }

        void insert(String id) {
            jdbc.update("INSERT INTO seen VALUES (?)", id);
        }

        void swallowDuplicate() {
            insert("lost");
            assertThatThrownBy(() -> insert("known")).isInstanceOf(DuplicateKeyException.class);
        }

        void inner(int propagation, Runnable work) {
            TransactionTemplate template = new TransactionTemplate(context.getBean(PlatformTransactionManager.class));
            template.setPropagationBehavior(propagation);
            template.executeWithoutResult(status -> work.run());
        }

        /** Returns the reasons of the dead letters. */
        List<String> run(QueueListener<String> listener) {
            TestNode grid = context.getBean(TestNode.class);
            DistributedQueue<String> input = grid.queue(
                    QueueSettings.of("in-" + UUID.randomUUID(), "string")
                            .with(DeliverySettings.UNSET.withMaxDeliveries(1)),
                    Codecs.string());
            input.add("a");
            grid.runUntilEmpty(input, listener);
            return input.deadLetters(0, 1).stream().map(DeadLetter::reason).toList();
        }

        void assertFails(QueueListener<String> listener) {
            assertThat(run(listener)).singleElement().asString().contains("duplicate key");
        }

        void assertKeepsTheElementOfEachAbortedTransaction() {
            DistributedQueue<String> output = context.getBean(TestNode.class).queue("out", Codecs.string());
            assertFails(ListenerTransactionTest.bean(context, new ListenerTransactionTest.Handler(delivery -> {
                swallowDuplicate();
                delivery.addToAck(output.offering(delivery.element()));
            })));
            assertThat(output).isEmpty();
            assertFails(element -> service.call(this::swallowDuplicate));
            assertFails(element -> service.call(() -> service.call(this::swallowDuplicate)));
            assertFails(element -> service.call(() -> inner(PROPAGATION_REQUIRES_NEW, this::swallowDuplicate)));

            assertThat(run(element -> service.call(() -> {
                        assertThatThrownBy(() -> inner(PROPAGATION_REQUIRES_NEW, this::swallowDuplicate))
                                .isInstanceOf(DataAccessException.class);
                        insert("informed");
                    })))
                    .isEmpty();
            assertThat(jdbc.queryForList("SELECT id FROM seen", String.class))
                    .containsExactlyInAnyOrder("known", "informed");
        }

        @Override
        public void close() {
            context.close();
        }
    }

    @Test
    void underJdbc() throws Exception {
        try (Shop shop = new Shop("")) {
            shop.assertKeepsTheElementOfEachAbortedTransaction();
            assertThat(shop.run(
                            element -> shop.service.call(() -> shop.inner(PROPAGATION_NESTED, shop::swallowDuplicate))))
                    .hasSize(1);
            assertThat(shop.run(element -> shop.service.call(() -> {
                        var _ = catchThrowable(() -> shop.inner(PROPAGATION_NESTED, () -> shop.insert("known")));
                    })))
                    .isEmpty();
            shop.assertFails(element -> shop.service.call(
                    () -> TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
                        @Override
                        public void beforeCommit(boolean readOnly) {
                            shop.swallowDuplicate();
                        }
                    })));
        }
    }

    @Test
    void withoutSynchronization() throws Exception {
        try (Shop shop = new Shop("")) {
            shop.context
                    .getBean(AbstractPlatformTransactionManager.class)
                    .setTransactionSynchronization(AbstractPlatformTransactionManager.SYNCHRONIZATION_NEVER);
            shop.assertKeepsTheElementOfEachAbortedTransaction();
        }
    }

    /** The pool is too small for a connection that a refused commit leaks. */
    @Test
    void underJpa() throws Exception {
        try (Shop shop = new Shop("spring.datasource.hikari.maximum-pool-size=3", DatabaseApplication.Jpa.class)) {
            shop.assertKeepsTheElementOfEachAbortedTransaction();
        }
    }

    @Test
    void withAConnectionThatJoinsLater() throws Exception {
        try (Shop shop = new Shop("spring.datasource.hikari.auto-commit=false")) {
            Coordinator coordinator = new Coordinator();
            shop.context.getBeanFactory().registerSingleton("coordinator", coordinator);
            shop.assertFails(element ->
                    new TransactionTemplate(coordinator).executeWithoutResult(status -> shop.swallowDuplicate()));
        }
    }

    @Test
    void anAbortedTransactionDoesNotFailThatOfAnotherDatabase() throws Exception {
        try (Shop shop = new Shop("");
                HikariDataSource audit = new HikariDataSource()) {
            audit.setJdbcUrl(server.createDatabase());
            DataSourceTransactionManager manager = new DataSourceTransactionManager(audit);
            shop.context.getBeanFactory().registerSingleton("audit", manager);
            shop.assertFails(element -> shop.service.call(() -> {
                shop.swallowDuplicate();
                new TransactionTemplate(manager)
                        .executeWithoutResult(status -> new JdbcTemplate(audit).execute("CREATE TABLE log (id TEXT)"));
            }));
            assertThat(new JdbcTemplate(audit).queryForList("SELECT id FROM log"))
                    .isEmpty();
        }
    }
}

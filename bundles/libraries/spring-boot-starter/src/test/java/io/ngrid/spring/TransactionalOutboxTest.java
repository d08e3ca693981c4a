package io.ngrid.spring;

import static io.ngrid.spring.Applications.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.ngrid.api.Codecs;
import io.ngrid.api.DistributedQueue;
import io.ngrid.api.DistributedTopic;
import io.ngrid.api.HeaderFilter;
import io.ngrid.api.NGridNode;
import io.ngrid.api.QueueListener;
import io.ngrid.metrics.Exposition;
import io.ngrid.outbox.Outbox;
import io.ngrid.runtime.Outboxes;
import io.ngrid.spring.DatabaseApplication.Sale;
import jakarta.persistence.EntityManager;
import jakarta.persistence.EntityManagerFactory;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import javax.sql.DataSource;
import org.h2.jdbcx.JdbcDataSource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.jdbc.datasource.LazyConnectionDataSourceProxy;
import org.springframework.jdbc.datasource.lookup.IsolationLevelDataSourceRouter;
import org.springframework.orm.jpa.SharedEntityManagerCreator;
import org.springframework.transaction.IllegalTransactionStateException;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;

class TransactionalOutboxTest {
    private ConfigurableApplicationContext context;
    private TransactionalOutbox outbox;
    private TransactionTemplate transactions;
    private JdbcTemplate jdbc;
    private DistributedQueue<String> jobs;

    private void run(String properties, Class<?>... sources) {
        context = DatabaseApplication.run(properties, sources);
        outbox = context.getBean(TransactionalOutbox.class);
        transactions = context.getBean(TransactionTemplate.class);
        jdbc = context.getBean(JdbcTemplate.class);
        jobs = context.getBean(NGridNode.class).queue("jobs", Codecs.string());
    }

    @AfterEach
    void close() {
        if (context != null) {
            context.close();
        }
    }

    private void awaitEmptyTable() {
        await().until(() -> jdbc.queryForList("SELECT id FROM ngrid_outbox").isEmpty());
    }

    @Test
    void joinsAJdbcTransaction() throws Exception {
        run("spring.main.lazy-initialization=true");
        var topic = context.getBean(NGridNode.class).topic("news", Codecs.string());
        DistributedQueue<String> subscription = topic.subscribe("all", HeaderFilter.ALL);
        transactions.executeWithoutResult(status -> {
            outbox.offer(jobs, "rolled back");
            status.setRollbackOnly();
        });
        transactions.executeWithoutResult(status -> {
            outbox.offer(jobs, "committed");
            outbox.publish(topic, "published");
        });

        awaitEmptyTable();
        assertThat(jobs).containsExactly("committed");
        assertThat(subscription).containsExactly("published");
        ByteArrayOutputStream metrics = new ByteArrayOutputStream();
        Exposition.write(null, metrics);
        assertThat(metrics.toString(StandardCharsets.UTF_8))
                .contains("\nngrid_outbox_rows ", "\nngrid_outbox_problem 0");
    }

    @Test
    void joinsAJpaTransactionThatFailsAtItsCommit() {
        run("", DatabaseApplication.Jpa.class);
        EntityManager entities =
                SharedEntityManagerCreator.createSharedEntityManager(context.getBean(EntityManagerFactory.class));
        assertThatThrownBy(() -> transactions.executeWithoutResult(status -> {
                    entities.persist(Sale.of("too long"));
                    outbox.offer(jobs, "too long");
                }))
                .hasStackTraceContaining("Value too long");
        transactions.executeWithoutResult(status -> {
            entities.persist(Sale.of("fits"));
            outbox.offer(jobs, "fits");
        });

        awaitEmptyTable();
        assertThat(jobs).containsExactly("fits");
    }

    @Test
    void refusesACallThatNoTransactionWouldCommit() {
        // With this setting, the pool would silently roll such a row back.
        run("spring.datasource.hikari.auto-commit=false");
        assertRefused("needs an open transaction");

        List<Throwable> late = new ArrayList<>();
        TransactionTemplate readOnly = new TransactionTemplate(transactions.getTransactionManager());
        readOnly.setReadOnly(true);
        readOnly.executeWithoutResult(status -> assertRefused("needs an open transaction"));

        transactions.executeWithoutResult(status ->
                TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
                    @Override
                    public void afterCommit() {
                        assertRefused("needs an open transaction");
                    }

                    /** Like an event listener that calls a transactional service. Spring only logs an exception here. */
                    @Override
                    public void afterCompletion(int outcome) {
                        late.add(catchThrowable(
                                () -> transactions.executeWithoutResult(joined -> outbox.offer(jobs, "a"))));
                    }
                }));

        assertThat(late).singleElement().asString().contains("BEFORE_COMMIT");

        PlatformTransactionManager other = (PlatformTransactionManager) context.getAutowireCapableBeanFactory()
                .initializeBean(new DataSourceTransactionManager(database("other")), "other");
        new TransactionTemplate(other).executeWithoutResult(status -> {
            assertRefused("does not include the data source");
            jdbc.execute("SELECT 1"); // binds a connection, which this transaction does not commit
            assertRefused("does not include the data source");
        });
    }

    private void assertRefused(String message) {
        assertThatThrownBy(() -> outbox.offer(jobs, "a"))
                .isInstanceOf(IllegalTransactionStateException.class)
                .hasMessageContaining(message);
    }

    @Test
    void aPausedContextKeepsItsRowsUntilItStarts() {
        run("");
        context.stop();
        transactions.executeWithoutResult(status -> outbox.offer(jobs, "a"));
        assertThat(Thread.getAllStackTraces().keySet())
                .noneMatch(thread -> thread.getName().equals("ngrid-outbox"));

        context.start();
        awaitEmptyTable();
        assertThat(jobs).containsExactly("a");
    }

    static class Audit {
        @Bean
        QueueListener<String> audit() {
            return element -> {};
        }
    }

    /** Publishes while the context starts, and gives the relay time to send that too early. */
    static class EarlyPublisher {
        @Bean
        Boolean published(TransactionalOutbox outbox, TransactionTemplate transactions, DistributedTopic<String> news) {
            transactions.executeWithoutResult(status -> outbox.publish(news, "early"));
            await().until(() -> Outboxes.statuses().get(0).failing());
            return true;
        }
    }

    @Test
    void aPublicationWaitsForTheDeclaredSubscriptions() {
        run("""
                ngrid.topic.news.codec=string
                ngrid.worker.audit.topic=news
                ngrid.worker.audit.subscription=audit
                ngrid.worker.audit.enabled=false
                """, Audit.class, EarlyPublisher.class);

        context.stop(); // at once, like a command-line application
        assertThat(context.getBean(NGridNode.class).queue("news.audit", Codecs.string()))
                .containsExactly("early");
    }

    static class Routing {
        /** The wrapper hides the router, as one that logs SQL does. */
        @Bean
        DataSource dataSource() {
            IsolationLevelDataSourceRouter router = new IsolationLevelDataSourceRouter();
            router.setTargetDataSources(Map.of("ISOLATION_SERIALIZABLE", withTables("second")));
            router.setDefaultTargetDataSource(withTables("first"));
            router.afterPropertiesSet();
            return new LazyConnectionDataSourceProxy(router);
        }

        static DataSource withTables(String name) {
            return database(name + ";DB_CLOSE_DELAY=-1;INIT=RUNSCRIPT FROM 'classpath:io/ngrid/outbox/h2.sql'");
        }
    }

    @Test
    void aRoutedCallNeedsARelayForItsDatabase() {
        run("", Routing.class);
        TransactionTemplate routed = new TransactionTemplate(transactions.getTransactionManager());
        routed.setIsolationLevel(TransactionTemplate.ISOLATION_SERIALIZABLE);
        transactions.executeWithoutResult(status -> outbox.offer(jobs, "first"));
        assertThatThrownBy(() -> routed.executeWithoutResult(status -> outbox.offer(jobs, "refused")))
                .hasMessageContaining("no relay");

        try (Outbox _ = Outbox.start(context.getBean(NGridNode.class), Routing.withTables("second"))) {
            routed.executeWithoutResult(status -> outbox.offer(jobs, "second"));
            await().until(() -> jobs.size() == 2);
        }
        assertThat(jobs).containsExactlyInAnyOrder("first", "second");
    }

    private static DataSource database(String name) {
        JdbcDataSource source = new JdbcDataSource();
        source.setURL("jdbc:h2:mem:" + name);
        return source;
    }
}

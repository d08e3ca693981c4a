package io.ngrid.spring;

import io.ngrid.api.ConfigurationException;
import io.ngrid.api.NGridNode;
import javax.sql.DataSource;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnSingleCandidate;
import org.springframework.boot.sql.init.dependency.DependsOnDatabaseInitialization;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.Lazy;
import org.springframework.jdbc.datasource.DelegatingDataSource;
import org.springframework.jdbc.datasource.lookup.AbstractRoutingDataSource;

/**
 * Connects the workers and the outbox to Spring's transactions.
 *
 * @since 1.12
 */
@AutoConfiguration(
        after = NGridNodeAutoConfiguration.class,
        afterName = {
            "org.springframework.boot.autoconfigure.jdbc.DataSourceAutoConfiguration",
            "org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration"
        })
@Conditional(NGridNodeAutoConfiguration.IsEnabled.class)
@ConditionalOnClass(name = "org.springframework.transaction.PlatformTransactionManager")
@Import(ListenerAdvice.class)
public final class NGridTransactionAutoConfiguration {
    NGridTransactionAutoConfiguration() {}

    @Bean
    static TransactionManagers ngridTransactionManagers() {
        return new TransactionManagers();
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(name = {"io.ngrid.outbox.Outbox", "org.springframework.jdbc.core.JdbcTemplate"})
    @ConditionalOnSingleCandidate(DataSource.class)
    static class OutboxSetup {
        /** It is never lazy, because the rows of an earlier run must not wait for the first request. */
        @Bean
        @Lazy(false)
        @ConditionalOnBean(NGridNode.class)
        @ConditionalOnMissingBean
        @DependsOnDatabaseInitialization
        TransactionalOutbox ngridOutbox(NGridNode node, DataSource dataSource) {
            if (isRouting(dataSource)) {
                throw new ConfigurationException("the DataSource routes between databases, but the outbox would read"
                        + " only its default one, and leave the rows of the others. If all writes go to the default one,"
                        + " declare a TransactionalOutbox bean for this DataSource. Otherwise also start an Outbox for"
                        + " each other database");
            }
            return new TransactionalOutbox(node, dataSource);
        }

        private static boolean isRouting(DataSource dataSource) {
            DataSource target = dataSource;
            while (target instanceof DelegatingDataSource wrapper) {
                target = wrapper.getTargetDataSource();
            }
            return target instanceof AbstractRoutingDataSource;
        }
    }
}

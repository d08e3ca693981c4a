package io.ngrid.spring;

import io.ngrid.api.Grid;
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
        @ConditionalOnBean(Grid.class)
        @ConditionalOnMissingBean
        @DependsOnDatabaseInitialization
        TransactionalOutbox ngridOutbox(Grid grid, DataSource dataSource) {
            return new TransactionalOutbox(grid, dataSource);
        }
    }
}

package io.ngrid.spring;

import jakarta.persistence.Column;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import java.util.List;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.AutoConfigurationPackage;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.autoconfigure.aop.AopAutoConfiguration;
import org.springframework.boot.autoconfigure.jdbc.DataSourceAutoConfiguration;
import org.springframework.boot.autoconfigure.jdbc.DataSourceTransactionManagerAutoConfiguration;
import org.springframework.boot.autoconfigure.jdbc.JdbcTemplateAutoConfiguration;
import org.springframework.boot.autoconfigure.orm.jpa.HibernateJpaAutoConfiguration;
import org.springframework.boot.autoconfigure.sql.init.SqlInitializationAutoConfiguration;
import org.springframework.boot.autoconfigure.transaction.TransactionAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;

/** An application with a test node, an embedded database and the outbox's tables. */
final class DatabaseApplication {
    @ImportAutoConfiguration({
        NGridNodeAutoConfiguration.class,
        NGridAutoConfiguration.class,
        NGridTransactionAutoConfiguration.class,
        AopAutoConfiguration.class,
        DataSourceAutoConfiguration.class,
        DataSourceTransactionManagerAutoConfiguration.class,
        JdbcTemplateAutoConfiguration.class,
        SqlInitializationAutoConfiguration.class,
        TransactionAutoConfiguration.class
    })
    static class Jdbc {}

    @AutoConfigurationPackage
    @ImportAutoConfiguration(HibernateJpaAutoConfiguration.class)
    static class Jpa {}

    /** Hibernate inserts it at the commit, where the database refuses an ID of more than five characters. */
    @Entity(name = "Sale")
    static class Sale {
        @Id
        @Column(length = 5)
        String id = "";

        static Sale of(String id) {
            Sale sale = new Sale();
            sale.id = id;
            return sale;
        }
    }

    private DatabaseApplication() {}

    static ConfigurableApplicationContext run(String properties, Class<?>... sources) {
        return runWithoutTestNode(Applications.TEST_NODE + "\n" + properties, sources);
    }

    static ConfigurableApplicationContext runWithoutTestNode(String properties, Class<?>... sources) {
        SpringApplication application = new SpringApplication(Jdbc.class);
        application.addPrimarySources(List.of(sources));
        application.setWebApplicationType(WebApplicationType.NONE);
        return Applications.run(
                application, "spring.sql.init.schema-locations=classpath:io/ngrid/outbox/h2.sql", properties);
    }
}

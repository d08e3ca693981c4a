package io.ngrid.spring;

import io.ngrid.api.ConfigurationException;
import io.ngrid.api.Grid;
import io.ngrid.api.NGridNode;
import io.ngrid.jmx.NGridManagement;
import java.lang.management.ManagementFactory;
import javax.management.MBeanServer;
import javax.management.MBeanServerFactory;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnSingleCandidate;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.Lazy;
import org.springframework.core.env.Environment;

/**
 * Gives the application's node or client its queues, topics, maps, schedules, workers and singletons, and connects it to JMX, Actuator, OpenTelemetry and Camel.
 *
 * @since 1.11
 */
@AutoConfiguration(
        after = NGridNodeAutoConfiguration.class,
        beforeName = "org.apache.camel.spring.boot.cluster.ClusteredRouteControllerAutoConfiguration")
@Conditional(NGridNodeAutoConfiguration.IsEnabled.class)
@ConditionalOnSingleCandidate(Grid.class)
@ConditionalOnMissingBean(GridLifecycle.class) // a child context inherits the properties, which its parent has applied
@Import({
    AmqpPort.Setup.class,
    HealthIndicators.Boot3.class,
    HealthIndicators.Boot4.class,
    ListenerAdvice.class,
    Meters.Setup.class,
    Passwords.class,
    Traces.class,
    CamelClustering.class
})
public final class NGridAutoConfiguration {
    NGridAutoConfiguration() {}

    @Bean
    static DeclaredBeans ngridDeclaredBeans(Environment environment) {
        GridProperties properties = new GridProperties(environment).checked();
        properties.logIgnored();
        return new DeclaredBeans(properties, environment);
    }

    @Bean
    @Lazy(false)
    GridLifecycle ngridLifecycle(Grid grid, DeclaredBeans beans, ApplicationContext context) {
        return new GridLifecycle(grid, beans.declarations(), new Jobs(grid, beans, context), context);
    }

    @Bean
    GridStatus ngridStatus(Grid grid, ObjectProvider<NGridManagement> management) {
        return grid instanceof NGridNode node
                ? new GridStatus.OfNode(node, management.getObject())
                : new GridStatus.OfClient(grid);
    }

    @Bean
    @Lazy(false)
    @Conditional(Clients.OnNode.class)
    @ConditionalOnMissingBean
    NGridManagement ngridManagement(NGridNode node, ObjectProvider<MBeanServer> servers, Environment environment) {
        // Spring Boot's own default is false, but operators need the MBeans.
        boolean exposed = Binder.get(environment)
                .bind("spring.jmx.enabled", Boolean.class)
                .orElse(true);
        // Spring keeps the contexts of several tests open, and their nodes have the same ID.
        if (exposed && !NGridNodeAutoConfiguration.wantsTestNode(environment)) {
            try {
                return NGridManagement.start(node, servers.getIfUnique(ManagementFactory::getPlatformMBeanServer));
            } catch (ConfigurationException e) {
                LoggerFactory.getLogger(NGridAutoConfiguration.class)
                        .warn("JMX clients do not see this node, because {}", e.getMessage());
            }
        }
        return NGridManagement.start(node, MBeanServerFactory.newMBeanServer());
    }
}

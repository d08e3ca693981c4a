package io.ngrid.spring;

import io.ngrid.amqp.AmqpConfig;
import io.ngrid.amqp.AmqpServer;
import io.ngrid.amqp.Authenticator;
import io.ngrid.amqp.Permission;
import io.ngrid.amqp.server.AmqpServers;
import io.ngrid.amqp.settings.AmqpSettings;
import io.ngrid.api.ConfigurationException;
import io.ngrid.api.NGridNode;
import io.ngrid.jmx.NGridManagement;
import io.ngrid.spi.settings.SettingException;
import io.ngrid.spi.settings.Value;
import io.ngrid.spring.keys.AmqpKeys;
import io.ngrid.spring.keys.ClientKeys;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Condition;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.type.AnnotatedTypeMetadata;

/** The AMQP server that the properties {@code ngrid.amqp.*} give to a node. */
final class AmqpPort implements AutoCloseable {
    private static final Value<List<String>> ROLES = Value.list("roles, separated by commas", ",");

    @Configuration(proxyBeanMethods = false)
    static class Setup {
        @Bean
        @Conditional({IsWanted.class, Clients.OnNode.class})
        AmqpPort ngridAmqpPort(
                NGridNode node,
                NGridManagement management,
                DeclaredBeans beans,
                ObjectProvider<Authenticator> authenticator) {
            GridProperties properties = beans.properties();
            AmqpPort port = new AmqpPort(properties.amqp(), node, config(properties, authenticator.getIfAvailable()));
            management.addServer(port.server);
            return port;
        }

        @Bean(destroyMethod = "")
        @Conditional({IsWanted.class, Clients.OnNode.class})
        AmqpServer ngridAmqpServer(AmqpPort port) {
            return port.server;
        }
    }

    /** Spring keeps the contexts of several tests open, so a test node must not take the deployed port. */
    static final class IsWanted implements Condition {
        @Override
        public boolean matches(ConditionContext context, AnnotatedTypeMetadata metadata) {
            return !new GridProperties(context.getEnvironment()).amqpSections().isEmpty()
                    && !NGridNodeAutoConfiguration.wantsTestNode(context.getEnvironment());
        }
    }

    private final Section section;
    private final NGridNode node;
    private final AmqpServer server;
    private volatile boolean bound;

    /** A port that cannot be opened fails the start, as that of the node or the web server does. */
    private AmqpPort(Section section, NGridNode node, AmqpConfig config) {
        this.section = section;
        this.node = node;
        server = AmqpServers.start(config);
        if (server.port() < 0 && config.get(AmqpSettings.PORT) != AmqpConfig.OFF) {
            String problem = server.problem().orElse("the port cannot be opened");
            server.close();
            throw new ConfigurationException(section + ": " + problem);
        }
    }

    /** The server gets its node after the declarations. Otherwise a waiting JMS client could create a declared queue with another codec. */
    Jobs.Job job() {
        return new Jobs.Job(section, this::bind, _ -> () -> {});
    }

    private void bind() {
        if (!bound) {
            server.bind(node);
            bound = true;
        }
    }

    private static AmqpConfig config(GridProperties properties, @Nullable Authenticator ofApplication) {
        Section section = properties.amqp();
        return section.read(values -> {
            AmqpConfig.Builder builder = AmqpConfig.builder().settings(values);
            properties.sections(Group.AMQP_ROLE).forEach(role -> grant(role, builder));
            builder.authenticator(authenticator(properties, ofApplication));
            try {
                return builder.build();
            } catch (SettingException e) {
                throw e; // the section names its property
            } catch (ConfigurationException e) {
                throw new ConfigurationException(section + ": " + e.getMessage(), e);
            }
        });
    }

    private static void grant(Section role, AmqpConfig.Builder builder) {
        for (Permission permission : Permission.values()) {
            String key = Value.word(permission);
            if (role.has(key)) {
                List<String> patterns = role.readFile(file -> file.read(key, AmqpSettings.PATTERNS, List.of()));
                builder.role(role.label(), permission, patterns.toArray(String[]::new));
            }
        }
    }

    private static Authenticator authenticator(GridProperties properties, @Nullable Authenticator ofApplication) {
        List<Authenticator> all = new ArrayList<>();
        properties.sections(Group.AMQP_USER).forEach(user -> all.add(authenticator(user)));
        if (ofApplication != null) {
            all.add(ofApplication);
        }
        return all.stream()
                .reduce(Authenticator::or)
                .orElseThrow(() ->
                        new ConfigurationException("ngrid.amqp has no users: set ngrid.amqp.user.NAME.password and"
                                + " ngrid.amqp.user.NAME.roles, or declare a bean of the type "
                                + Authenticator.class.getName()));
    }

    private static Authenticator authenticator(Section user) {
        List<String> roles = user.readFile(file -> file.read(AmqpKeys.ROLES, ROLES, List.of()));
        if (roles.isEmpty()) {
            throw user.error(AmqpKeys.ROLES, "needs a value");
        }
        return Authenticator.of(user.label(), user.required(ClientKeys.PASSWORD), roles.toArray(String[]::new));
    }

    @Override
    public void close() {
        server.close();
    }
}

package io.ngrid.spring;

import io.ngrid.api.ConfigurationException;
import io.ngrid.api.Grid;
import io.ngrid.api.NGridClient;
import io.ngrid.api.NGridConfig;
import io.ngrid.api.NGridNode;
import io.ngrid.node.NGridNodes;
import io.ngrid.node.settings.NodeSettings;
import io.ngrid.node.settings.StartChecks;
import io.ngrid.spi.settings.ConfigFile;
import io.ngrid.spi.settings.Value;
import io.ngrid.testing.TestNode;
import java.util.Optional;
import java.util.function.Predicate;
import org.springframework.aot.AotDetector;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Condition;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.env.Environment;
import org.springframework.core.type.AnnotatedTypeMetadata;

/**
 * Starts a node or a client from the properties {@code ngrid.*}, unless the application has none, sets {@code ngrid.enabled} to false, or has its own
 * bean of the type {@link Grid}.
 *
 * @since 1.11
 */
@AutoConfiguration
@Conditional({NGridNodeAutoConfiguration.HasProperties.class, NGridNodeAutoConfiguration.IsEnabled.class})
public final class NGridNodeAutoConfiguration {
    NGridNodeAutoConfiguration() {}

    @Bean
    @ConditionalOnMissingBean(Grid.class)
    NGridNode ngridNode(Environment environment) {
        requireProduction(environment);
        NGridConfig.Builder builder = NGridConfig.builder();
        configure(builder, environment, key -> true);
        NGridConfig config = builder.build();
        NGridNodes.check(config);
        StartChecks.requireDirectory(
                config,
                "add ngrid.data.directory = /var/lib/ngrid to application.properties, or set the variable"
                        + " NGRID_DATA_DIRECTORY=/var/lib/ngrid. In a test, set ngrid.test-node = true");
        return NGridNodes.start(config);
    }

    /** The conditions have excluded both cases, unless the test node is missing or an ahead-of-time build has evaluated them. */
    private static void requireProduction(Environment environment) {
        if (!isEnabled(environment)) {
            throw new ConfigurationException(
                    "ngrid.enabled must have the same value as in the ahead-of-time build, which has decided that a node or client starts");
        }
        if (wantsTestNode(environment)) {
            throw new ConfigurationException(
                    "ngrid.test-node is true, but the test node is missing: add the dependency io.ngrid:ngrid-testing"
                            + (AotDetector.useGeneratedArtifacts()
                                    ? ", and set the property in the ahead-of-time build too"
                                    : ""));
        }
    }

    private static void configure(NGridConfig.Builder config, Environment environment, Predicate<String> applies) {
        var _ = new GridProperties(environment).checked().node().readFile(file -> read(file, config, applies));
    }

    private static NGridConfig.Builder read(ConfigFile file, NGridConfig.Builder config, Predicate<String> applies) {
        NodeSettings.keys()
                .forEach(key -> key.reader().accept(file, applies.test(key.name()) ? config : NGridConfig.builder()));
        Optional.ofNullable(file.read(NodeSettings.DATA_DIRECTORY, Value.PATH)).ifPresent(config::dataDirectory);
        return config;
    }

    static boolean wantsTestNode(Environment environment) {
        return new GridProperties(environment).node().flag(Group.TEST_NODE, false);
    }

    private static boolean isEnabled(Environment environment) {
        return new GridProperties(environment).node().flag(Group.ENABLED, true);
    }

    /** Spring processes a nested class first, so its node replaces the real one. */
    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(TestNode.class)
    @Conditional(WantsTestNode.class)
    @ConditionalOnMissingBean(Grid.class)
    static class Testing {
        /** The test node is alone and has no files, so the deployed values of these keys must not reach it. */
        private static final String OF_DEPLOYMENTS = "peers|replication\\.quorum|promote|backup\\..*|tls\\..*";

        @Bean
        TestNode ngridTestNode(Environment environment) {
            return TestNode.start(config -> configure(config, environment, key -> !key.matches(OF_DEPLOYMENTS)));
        }

        @Bean(destroyMethod = "")
        NGridNode ngridNodeOfTest(TestNode testNode) {
            return testNode.node();
        }
    }

    @Configuration(proxyBeanMethods = false)
    @Conditional(WantsClient.class)
    @ConditionalOnMissingBean(Grid.class)
    static class Client {
        @Bean
        NGridClient ngridClient(Environment environment) {
            requireProduction(environment);
            return Clients.start(new GridProperties(environment).checked().client());
        }
    }

    static final class WantsClient implements Condition {
        @Override
        public boolean matches(ConditionContext context, AnnotatedTypeMetadata metadata) {
            return new GridProperties(context.getEnvironment()).wantsClient();
        }
    }

    static final class HasProperties implements Condition {
        @Override
        public boolean matches(ConditionContext context, AnnotatedTypeMetadata metadata) {
            return !new GridProperties(context.getEnvironment()).isEmpty();
        }
    }

    static final class IsEnabled implements Condition {
        @Override
        public boolean matches(ConditionContext context, AnnotatedTypeMetadata metadata) {
            return isEnabled(context.getEnvironment());
        }
    }

    static final class WantsTestNode implements Condition {
        @Override
        public boolean matches(ConditionContext context, AnnotatedTypeMetadata metadata) {
            return wantsTestNode(context.getEnvironment());
        }
    }
}

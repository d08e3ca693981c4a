package io.ngrid.spring;

import io.ngrid.api.NGridNode;
import io.ngrid.api.NodeClosedException;
import io.ngrid.api.NodeState;
import io.ngrid.jmx.NGridManagement;
import io.ngrid.metrics.Probe;
import io.ngrid.spi.admin.Monitoring;
import io.ngrid.spi.view.HealthCheck;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.health.autoconfigure.contributor.ConditionalOnEnabledHealthIndicator;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** The node's probes as the health indicators {@code ngrid} and {@code ngridLiveness}. Their types have moved in Spring Boot 4. */
final class HealthIndicators {
    private HealthIndicators() {}

    /** Returns null if the node or its management is closed. */
    static @Nullable Monitoring monitoring(NGridManagement management) {
        try {
            Monitoring monitoring = management.monitoring();
            return monitoring.status().state() == NodeState.CLOSED ? null : monitoring;
        } catch (NodeClosedException e) {
            return null;
        }
    }

    static Probe ready(@Nullable Monitoring monitoring, GridLifecycle lifecycle) {
        return new Probe(Stream.concat(Probe.ready(monitoring).checks().stream(), Stream.of(lifecycle.check()))
                .toList());
    }

    static Probe live(NGridNode node) {
        NodeState state = node.state();
        return new Probe(List.of(new HealthCheck(state != NodeState.CLOSED, "state", state.name())));
    }

    static Map<String, String> details(Probe probe) {
        Map<String, String> details = new LinkedHashMap<>();
        for (HealthCheck check : probe.checks()) {
            details.put(check.name(), check.summary());
        }
        return details;
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(name = "org.springframework.boot.health.contributor.HealthIndicator")
    @ConditionalOnEnabledHealthIndicator("ngrid")
    static class Boot4 {
        @Bean
        @ConditionalOnMissingBean(name = "ngridHealthIndicator")
        HealthIndicator ngridHealthIndicator(NGridManagement management, GridLifecycle lifecycle) {
            return () -> health(ready(monitoring(management), lifecycle));
        }

        @Bean
        @ConditionalOnMissingBean(name = "ngridLivenessHealthIndicator")
        HealthIndicator ngridLivenessHealthIndicator(NGridNode node) {
            return () -> health(live(node));
        }

        private static Health health(Probe probe) {
            return Health.status(probe.passes() ? "UP" : "DOWN")
                    .withDetails(details(probe))
                    .build();
        }
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(name = "org.springframework.boot.actuate.health.HealthIndicator")
    @org.springframework.boot.actuate.autoconfigure.health.ConditionalOnEnabledHealthIndicator("ngrid")
    static class Boot3 {
        @Bean
        @ConditionalOnMissingBean(name = "ngridHealthIndicator")
        org.springframework.boot.actuate.health.HealthIndicator ngridHealthIndicator(
                NGridManagement management, GridLifecycle lifecycle) {
            return () -> health(ready(monitoring(management), lifecycle));
        }

        @Bean
        @ConditionalOnMissingBean(name = "ngridLivenessHealthIndicator")
        org.springframework.boot.actuate.health.HealthIndicator ngridLivenessHealthIndicator(NGridNode node) {
            return () -> health(live(node));
        }

        private static org.springframework.boot.actuate.health.Health health(Probe probe) {
            return org.springframework.boot.actuate.health.Health.status(probe.passes() ? "UP" : "DOWN")
                    .withDetails(details(probe))
                    .build();
        }
    }
}

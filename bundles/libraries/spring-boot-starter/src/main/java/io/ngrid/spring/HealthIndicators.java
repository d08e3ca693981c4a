package io.ngrid.spring;

import io.ngrid.metrics.Probe;
import io.ngrid.spi.view.HealthCheck;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.Stream;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.health.autoconfigure.contributor.ConditionalOnEnabledHealthIndicator;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** The probes as the health indicators {@code ngrid} and {@code ngridLiveness}. Their types have moved in Spring Boot 4. */
final class HealthIndicators {
    private HealthIndicators() {}

    static Probe ready(GridStatus status, GridLifecycle lifecycle) {
        return new Probe(Stream.concat(status.ready().checks().stream(), Stream.of(lifecycle.check()))
                .toList());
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
        HealthIndicator ngridHealthIndicator(GridStatus status, GridLifecycle lifecycle) {
            return () -> health(ready(status, lifecycle));
        }

        @Bean
        @ConditionalOnMissingBean(name = "ngridLivenessHealthIndicator")
        HealthIndicator ngridLivenessHealthIndicator(GridStatus status) {
            return () -> health(status.live());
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
                GridStatus status, GridLifecycle lifecycle) {
            return () -> health(ready(status, lifecycle));
        }

        @Bean
        @ConditionalOnMissingBean(name = "ngridLivenessHealthIndicator")
        org.springframework.boot.actuate.health.HealthIndicator ngridLivenessHealthIndicator(GridStatus status) {
            return () -> health(status.live());
        }

        private static org.springframework.boot.actuate.health.Health health(Probe probe) {
            return org.springframework.boot.actuate.health.Health.status(probe.passes() ? "UP" : "DOWN")
                    .withDetails(details(probe))
                    .build();
        }
    }
}

package io.ngrid.spring;

import io.ngrid.tracing.NGridTracing;
import io.opentelemetry.api.OpenTelemetry;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Lazy;
import org.springframework.core.env.Environment;

/**
 * Traces with the application's {@code OpenTelemetry} bean, unless the application installs the tracing itself. It looks for the beans only
 * when it is created, because a condition would have to be ordered after every auto-configuration that can provide one.
 */
@Configuration(proxyBeanMethods = false)
@ConditionalOnClass(name = {"io.ngrid.tracing.NGridTracing", "io.opentelemetry.api.OpenTelemetry"})
@Lazy(false)
class Traces implements DisposableBean {
    private final @Nullable NGridTracing installed;

    Traces(ObjectProvider<NGridTracing> own, ObjectProvider<OpenTelemetry> telemetry, Environment environment) {
        boolean hasOwn = !own.stream().toList().isEmpty(); // this also creates a lazy one, which no bean injects
        // The switch has another name in Spring Boot 4.
        boolean enabled = Stream.of("management.tracing.enabled", "management.tracing.export.enabled")
                .allMatch(name ->
                        Binder.get(environment).bind(name, Boolean.class).orElse(true));
        OpenTelemetry found = hasOwn || !enabled ? null : telemetry.getIfUnique();
        installed = found == null ? null : NGridTracing.install(found);
    }

    @Override
    public void destroy() {
        if (installed != null) {
            installed.close();
        }
    }
}

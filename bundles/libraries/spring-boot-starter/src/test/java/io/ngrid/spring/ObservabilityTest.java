package io.ngrid.spring;

import static io.ngrid.spring.Applications.TEST_NODE;
import static io.ngrid.spring.Applications.await;
import static io.ngrid.spring.Applications.run;
import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.ngrid.api.Codecs;
import io.ngrid.api.NGridNode;
import io.ngrid.jmx.NGridManagement;
import io.ngrid.tracing.NGridTracing;
import io.opentelemetry.api.OpenTelemetry;
import io.opentelemetry.sdk.OpenTelemetrySdk;
import io.opentelemetry.sdk.testing.exporter.InMemorySpanExporter;
import io.opentelemetry.sdk.trace.SdkTracerProvider;
import io.opentelemetry.sdk.trace.data.SpanData;
import io.opentelemetry.sdk.trace.export.SimpleSpanProcessor;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import javax.management.ObjectName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.actuate.autoconfigure.metrics.CompositeMeterRegistryAutoConfiguration;
import org.springframework.boot.actuate.autoconfigure.metrics.MetricsAutoConfiguration;
import org.springframework.boot.actuate.autoconfigure.metrics.export.prometheus.PrometheusMetricsExportAutoConfiguration;
import org.springframework.boot.actuate.health.HealthIndicator;
import org.springframework.boot.actuate.health.Status;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.context.ApplicationContext;
import org.springframework.context.support.GenericApplicationContext;

/** Spring Boot's settings for metrics, health, JMX and tracing apply to the node. */
class ObservabilityTest {
    private static final String LAZY = "spring.main.lazy-initialization=true";

    @ImportAutoConfiguration({
        MetricsAutoConfiguration.class,
        CompositeMeterRegistryAutoConfiguration.class,
        PrometheusMetricsExportAutoConfiguration.class
    })
    static class Prometheus {}

    private static final Consumer<GenericApplicationContext> PROMETHEUS = beans -> beans.registerBean(Prometheus.class);

    @TempDir
    Path directory;

    private String realNode() {
        return "ngrid.node.id=observed\nngrid.port=0\nngrid.data.directory=" + directory;
    }

    private static List<String> series(ApplicationContext context) {
        context.getBean(MeterRegistry.class); // a lazy composite binds the meters
        return context.getBean(PrometheusMeterRegistry.class)
                .scrape()
                .lines()
                .filter(line -> line.startsWith("ngrid_"))
                .toList();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void commonTagsApplyToHistograms(boolean secondRegistry) {
        try (var context = run(
                PROMETHEUS.andThen(beans -> {
                    if (secondRegistry) {
                        beans.registerBean(SimpleMeterRegistry.class, () -> new SimpleMeterRegistry());
                    }
                }),
                realNode(),
                "management.metrics.tags.application=shop")) {
            await().untilAsserted(() -> assertThat(series(context))
                    .anyMatch(line -> line.startsWith("ngrid_fsync_duration_seconds_bucket{")));

            assertThat(series(context)).allMatch(line -> line.contains("application=\"shop\""));
        }
    }

    @Test
    void aDeniedTimerHasNoHistogram() {
        try (var context = run(PROMETHEUS, realNode(), "management.metrics.enable.ngrid.fsync=false")) {
            await().untilAsserted(() -> assertThat(series(context)).anyMatch(line -> line.contains("_bucket{")));

            assertThat(series(context)).noneMatch(line -> line.startsWith("ngrid_fsync"));
        }
    }

    @ParameterizedTest
    @CsvSource({"management.health.ngrid.enabled=true, 2", "management.health.db.enabled=true, 0"})
    void theDefaultOfHealthIndicatorsApplies(String property, int indicators) {
        try (var context = run(beans -> {}, TEST_NODE, "management.health.defaults.enabled=false", property)) {
            assertThat(context.getBeansOfType(HealthIndicator.class)).hasSize(indicators);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aClosedNodeIsNotReportedAsRunning(boolean testNode) {
        try (var context = run(PROMETHEUS, testNode ? TEST_NODE : realNode(), LAZY)) {
            assertThat(series(context)).contains("ngrid_node_running 1.0");

            context.getBean(NGridNode.class).close();

            assertThat(series(context)).contains("ngrid_node_running 0.0");
            await().untilAsserted(() -> assertThat(series(context)).containsExactly("ngrid_node_running 0.0"));
            assertThat(context.getBeansOfType(HealthIndicator.class).values())
                    .extracting(indicator -> indicator.health().getStatus())
                    .containsExactly(Status.DOWN, Status.DOWN);
        }
    }

    @ParameterizedTest
    @CsvSource({"spring.jmx.enabled=false, false", "spring.jmx.enabled=true, true", "'', true"})
    void onlyAnExplicitSwitchHidesTheMBeans(String property, boolean visible) throws Exception {
        try (var context = run(beans -> {}, realNode(), property)) {
            assertThat(
                            ManagementFactory.getPlatformMBeanServer()
                                    .queryNames(new ObjectName("io.ngrid:*"), null)
                                    .stream()
                                    .anyMatch(name -> name.toString().contains("observed")))
                    .isEqualTo(visible);
            assertThat(context.getBean(NGridManagement.class).metrics()).contains("ngrid_node_running 1");
        }
    }

    private static OpenTelemetry exportingTo(InMemorySpanExporter spans) {
        return OpenTelemetrySdk.builder()
                .setTracerProvider(SdkTracerProvider.builder()
                        .addSpanProcessor(SimpleSpanProcessor.create(spans))
                        .build())
                .build();
    }

    private static void send(ApplicationContext context) {
        context.getBean(NGridNode.class).queue("orders", Codecs.string()).add("tea");
    }

    @ParameterizedTest
    @CsvSource({"'', 1", "management.tracing.enabled=false, 0", "management.tracing.export.enabled=false, 0"})
    void anOpenTelemetryBeanTracesTheNode(String property, int count) {
        InMemorySpanExporter spans = InMemorySpanExporter.create();
        try (var context = run(
                beans -> beans.registerBean(OpenTelemetry.class, () -> exportingTo(spans)),
                TEST_NODE,
                LAZY,
                property)) {
            send(context);

            assertThat(spans.getFinishedSpanItems()).hasSize(count);
        }
    }

    @Test
    void theApplicationsOwnInstallationStays() {
        InMemorySpanExporter own = InMemorySpanExporter.create();
        try (var context = run(
                beans -> {
                    beans.registerBean(NGridTracing.class, () -> NGridTracing.install(exportingTo(own)));
                    beans.registerBean(OpenTelemetry.class, OpenTelemetry::noop);
                },
                TEST_NODE,
                LAZY)) {
            send(context);

            assertThat(own.getFinishedSpanItems()).extracting(SpanData::getName).containsExactly("send orders");
        }
    }
}

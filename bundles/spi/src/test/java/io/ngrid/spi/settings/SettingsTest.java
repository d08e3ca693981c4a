package io.ngrid.spi.settings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.ngrid.api.ConfigurationException;
import io.ngrid.api.DeliverySettings;
import io.ngrid.api.FullPolicy;
import io.ngrid.api.MapSettings;
import io.ngrid.api.QueueSettings;
import io.ngrid.api.TopicSettings;
import io.ngrid.spi.FeatureLevel;
import io.ngrid.spi.ReplayLevels;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SettingsTest {
    private static ConfigFile file(String... keysAndValues) {
        Map<String, Object> properties = new HashMap<>();
        properties.put("felix.fileinstall.filename", "file:/opt/karaf/etc/io.ngrid.queue-orders.cfg");
        properties.put("service.pid", "io.ngrid.queue~orders");
        properties.put("service.factoryPid", "io.ngrid.queue");
        properties.put("component.name", "x");
        properties.put("component.id", 7L);
        properties.put("osgi.ds.satisfying.condition.target", "(osgi.condition.id=true)");
        for (int i = 0; i < keysAndValues.length; i += 2) {
            properties.put(keysAndValues[i], keysAndValues[i + 1]);
        }
        return new ConfigFile(properties);
    }

    @Test
    void readsAQueue() {
        QueueSettings settings = Settings.QUEUE.read(file(
                "name",
                "orders",
                "codec",
                "kryo",
                "classes",
                "com.acme.Order, com.acme.Line,",
                "capacity",
                "10",
                "full.policy",
                "drop-oldest"));

        assertThat(settings)
                .isEqualTo(new QueueSettings(
                        "orders", "kryo", List.of("com.acme.Order", "com.acme.Line"), 10, FullPolicy.DROP_OLDEST));
    }

    @Test
    void hasDefaults() {
        assertThat(Settings.QUEUE.read(file("name", "orders", "capacity", "")))
                .isEqualTo(QueueSettings.of("orders", "string"));
        assertThat(Settings.MAP.read(file("name", "prices"))).isEqualTo(MapSettings.of("prices", "string", "string"));
    }

    @Test
    void readsTheDeduplicationWindow() {
        assertThat(Settings.QUEUE
                        .read(file("name", "orders", "dedup.window", "2h"))
                        .deliveries()
                        .dedupWindow())
                .isEqualTo(Duration.ofHours(2));
    }

    @Test
    void readsATopic() {
        assertThat(Settings.TOPIC.read(file("name", "orders", "codec", "json", "classes", "a.B", "dedup.window", "2h")))
                .isEqualTo(new TopicSettings("orders", "json", List.of("a.B"), Duration.ofHours(2)));
    }

    @Test
    void filterNeedsATopic() {
        assertThatThrownBy(() -> Settings.QUEUE.read(file("name", "billing", "filter", "region=eu")))
                .hasMessageContainingAll("filter = region=eu", "with topic");
        assertThat(Settings.QUEUE.read(file("name", "billing", "filter", "all")).name())
                .as("an editor that is based on the metatype writes the default")
                .isEqualTo("billing");
    }

    @Test
    void readsAMap() {
        assertThat(Settings.MAP.read(file(
                        "name",
                        "prices",
                        "key.codec",
                        "bytes",
                        "value.codec",
                        "kryo",
                        "value.classes",
                        "com.acme.Price",
                        "ttl",
                        "1h")))
                .isEqualTo(new MapSettings("prices", "bytes", List.of(), "kryo", List.of("com.acme.Price"))
                        .withTtl(Duration.ofHours(1)));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "capactiy | 10 | the keys name, codec",
                "capacity | ten | a whole number from 1",
                "capacity | 0 | a whole number from 1",
                "capacity | 99999999999999999999 | a whole number from 1",
                "codec | a/b | string, bytes, kryo, json, ngrid.amqp, or the name of a codec service",
                "dedup.window | 999ms | a whole number with the unit ms, s, m, h or d, from 1s to 366d",
                "dedup.window | 367d | a whole number with the unit ms, s, m, h or d, from 1s to 366d",
                "full.policy | block | reject, drop-oldest",
                "classes | com.acme.Order | only with codec = kryo",
                "name | a b | 1 to 128 characters",
            })
    void reportsInvalidSetting(String key, String value, String allowed) {
        assertThatThrownBy(() -> Settings.QUEUE.read(file("name", "orders", key, value)))
                .isInstanceOf(ConfigurationException.class)
                .hasMessageStartingWith("/opt/karaf/etc/io.ngrid.queue-orders.cfg: " + key + " = " + value
                        + " is not allowed; allowed: " + allowed);
    }

    @ParameterizedTest
    @CsvSource({"KRYO, kryo", "Json, json", "acme.Money, acme.Money"})
    void acceptsClassesWithAnyCodecThatMayNeedThem(String written, String codec) {
        assertThat(Settings.QUEUE.read(file("name", "orders", "codec", written, "classes", "com.acme.Order")))
                .isEqualTo(QueueSettings.of("orders", codec).withClasses(List.of("com.acme.Order")));
    }

    @Test
    void acceptsRenamedClass() {
        String moved = "com.acme.Order = com.acme.orders.Order";
        assertThat(Settings.QUEUE
                        .read(file("name", "orders", "codec", "kryo", "classes", moved + ", com.acme.Line"))
                        .classes())
                .containsExactly(moved, "com.acme.Line");
        assertThatThrownBy(
                        () -> Settings.QUEUE.read(file("name", "orders", "codec", "kryo", "classes", "com.acme Order")))
                .isInstanceOf(ConfigurationException.class)
                .hasMessageContainingAll("classes = com.acme Order", "class names");
    }

    @ParameterizedTest
    @CsvSource({
        "A, true",
        "A=B, true",
        "A = x.B$C, true",
        "A[] = B[], true",
        "A B, false",
        "A =, false",
        "= A, false",
        "A = B = C, false"
    })
    void rejectsMalformedClassEntries(String entry, boolean valid) {
        Throwable error =
                catchThrowable(() -> Settings.QUEUE.read(file("name", "q", "codec", "kryo", "classes", entry)));
        assertThat(error == null).as(String.valueOf(error)).isEqualTo(valid);
    }

    /** A setting without a bit would be lost in the log, and one without a level would stop older nodes. */
    @Test
    void everyOptionalSettingCanBeStored() {
        List<String> atFixedPositions = List.of("max.deliveries", "element.ttl", "capacity.bytes", "order");
        for (SettingsTable<?> table : List.of(Settings.QUEUE, Settings.MAP)) {
            assertThat(table.all())
                    .allSatisfy(setting -> assertThat(setting.description()).endsWith("."));
            assertThat(table.optional())
                    .allSatisfy(setting -> assertThat(setting.level())
                            .as(setting.key())
                            .isBetween(ReplayLevels.DELIVERIES, FeatureLevel.LATEST));
            assertThat(table.optional().stream()
                            .filter(setting -> !atFixedPositions.contains(setting.key()))
                            .map(Setting::flag))
                    .doesNotContain(0)
                    .doesNotHaveDuplicates();
        }
    }

    @Test
    void everyComponentOfTheApiIsDeclared() {
        // Apart from their settings, the records hold a name, the delivery settings and the options.
        assertThat(Settings.QUEUE.all())
                .filteredOn(setting -> !setting.isByKey() || setting.type() == DeliveryOrder.class)
                .hasSize(QueueSettings.class.getRecordComponents().length
                        - 3
                        + DeliverySettings.class.getRecordComponents().length);
        assertThat(Settings.TOPIC.all()).hasSize(TopicSettings.class.getRecordComponents().length - 1);
        assertThat(Settings.MAP.all()).hasSize(MapSettings.class.getRecordComponents().length - 1);
    }

    @Test
    void requiresName() {
        assertThatThrownBy(() -> Settings.MAP.read(file()))
                .hasMessageContaining("name = ")
                .hasMessageContaining("allowed");
    }

    private static QueueSettings withOption(String key, String value) {
        return QueueSettings.of("orders", "string").with(DeliverySettings.UNSET.withOption(key, value));
    }

    @Test
    void optionsHaveOneSpelling() {
        assertThat(Settings.normalized(withOption("redelivery.delay.first", "60s")))
                .isEqualTo(withOption("redelivery.delay.first", "1m"));
        assertThat(Settings.normalized(withOption("dead.letters.max", "none")).deliveries())
                .isEqualTo(DeliverySettings.UNSET);
    }

    @Test
    void optionsSurviveCopiesAndAreMergedByKey() {
        DeliverySettings own =
                DeliverySettings.UNSET.withOption("a", "1").withStrict(true).withPolicy("*");

        assertThat(own.orElse(DeliverySettings.UNSET.withOption("a", "2").withOption("b", "3"))
                        .options())
                .isEqualTo(Map.of("a", "1", "b", "3"));
    }

    @ParameterizedTest
    @CsvSource({
        "dead.letters.max, 0, a whole number from 1",
        "redelivery.delay.first, 2d, to 1d",
        "dead.letter.max, 1, allowed: dead.letters.max",
        "max.deliveries, 1, their own methods"
    })
    void refusesAnInvalidOption(String key, String value, String advice) {
        assertThatThrownBy(() -> Settings.normalized(withOption(key, value)))
                .isInstanceOf(ConfigurationException.class)
                .hasMessageContainingAll(key, advice);
    }
}

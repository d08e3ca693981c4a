package io.ngrid.shell;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ngrid.api.ConfigurationException;
import io.ngrid.api.MapSettings;
import io.ngrid.api.NGridNode;
import io.ngrid.api.NotExecutedException;
import io.ngrid.spi.view.NodeView;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.lang.reflect.Field;
import java.lang.reflect.Proxy;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import org.apache.karaf.shell.api.action.Option;
import org.junit.jupiter.api.Test;

class MapSetCommandTest {
    private static final MapSettings PRICES = new MapSettings(
                    "prices", "string", List.of(), "kryo", List.of("com.acme.Price"))
            .withTtl(Duration.ofHours(1));

    private MapSettings settings = PRICES;

    /** Runs the command with the given options and map name, and returns its output. */
    private String run(String... words) throws ReflectiveOperationException {
        MapSetCommand command = new MapSetCommand();
        for (int i = 0; i < words.length - 1; i += 2) {
            set(command, option(words[i]), words[i + 1]);
        }
        set(command, MapSetCommand.class.getDeclaredField("map"), words[words.length - 1]);
        ByteArrayOutputStream printed = new ByteArrayOutputStream();
        command.run(view(), new PrintStream(printed, true, StandardCharsets.UTF_8));
        return printed.toString(StandardCharsets.UTF_8).strip();
    }

    private static Field option(String name) {
        return Arrays.stream(MapSettingsCommand.class.getDeclaredFields())
                .filter(field -> field.isAnnotationPresent(Option.class)
                        && field.getAnnotation(Option.class).name().equals(name))
                .findAny()
                .orElseThrow();
    }

    private static void set(MapSetCommand command, Field field, String value) throws IllegalAccessException {
        field.setAccessible(true);
        field.set(command, value);
    }

    private NodeView view() {
        NGridNode node = proxy(NGridNode.class, (method, argument) -> {
            if (method.equals("changeMap")) {
                settings = (MapSettings) argument;
            }
            return method.equals("maps") ? List.of(settings) : null;
        });
        return proxy(NodeView.class, (method, argument) -> method.equals("node") ? node : null);
    }

    private interface Answers {
        Object answer(String method, Object argument);
    }

    private static <T> T proxy(Class<T> type, Answers answers) {
        return type.cast(Proxy.newProxyInstance(
                type.getClassLoader(),
                new Class<?>[] {type},
                (proxy, method, args) -> answers.answer(method.getName(), args == null ? null : args[0])));
    }

    @Test
    void changesOnlyGivenOptions() throws Exception {
        assertThat(run("--ttl", "2h", "prices")).isEqualTo("changed");
        assertThat(settings).isEqualTo(PRICES.withTtl(Duration.ofHours(2)));

        assertThat(run("--key-codec", "kryo", "--key-classes", "a.Key, a.Part", "--value-codec", "string", "prices"))
                .isEqualTo("changed");
        assertThat(run("--value-classes", "", "prices")).isEqualTo("changed");
        assertThat(settings)
                .isEqualTo(new MapSettings("prices", "kryo", List.of("a.Key", "a.Part"), "string", List.of())
                        .withTtl(Duration.ofHours(2)));
        assertThat(run("prices")).isEqualTo("nothing to change");

        assertThat(run("--ttl", "none", "prices")).isEqualTo("changed");
        assertThat(settings.ttl()).isNull();
    }

    @Test
    void rejectsInvalidOptions() {
        assertThatThrownBy(() -> run("--value-classes", "", "prices"))
                .isInstanceOf(ConfigurationException.class)
                .hasMessageContaining("cannot be removed");
        assertThatThrownBy(() -> run("--ttl", "soon", "prices"))
                .isInstanceOf(ConfigurationException.class)
                .hasMessageStartingWith("--ttl soon is not allowed; allowed: a whole number with the unit");
        assertThatThrownBy(() -> run("--ttl", "2h", "nosuch"))
                .isInstanceOf(NotExecutedException.class)
                .hasMessage("there is no map nosuch");
        assertThat(settings).isEqualTo(PRICES);
    }
}

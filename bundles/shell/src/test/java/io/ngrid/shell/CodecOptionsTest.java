package io.ngrid.shell;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ngrid.api.ConfigurationException;
import io.ngrid.api.MapSettings;
import io.ngrid.api.QueueSettings;
import java.lang.reflect.Field;
import java.util.Arrays;
import org.apache.karaf.shell.api.action.Option;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The codec options of the commands that create and change queues and maps. */
class CodecOptionsTest {
    private static final QueueSettings QUEUE = QueueSettings.of("orders", "string");
    private static final MapSettings MAP = MapSettings.of("prices", "string", "string");

    private static <C extends NodeCommand> C with(C command, String option, Object value)
            throws IllegalAccessException {
        Field field = Arrays.stream(command.getClass().getSuperclass().getDeclaredFields())
                .filter(candidate -> candidate.isAnnotationPresent(Option.class)
                        && candidate.getAnnotation(Option.class).name().equals(option))
                .findAny()
                .orElseThrow();
        field.setAccessible(true);
        field.set(command, value);
        return command;
    }

    @ParameterizedTest
    @CsvSource({"kyro,kryo", "Kryo,kryo", "kryp,kryo", "sting,string", "strings,string", "STRNIG,string", "byte,bytes"})
    void aMistypedCodecIsRefused(String typed, String meant) {
        String message = " " + typed + " is not a built-in codec. Use " + meant
                + ", or add --custom-codec if your program defines a codec of that name";
        assertThatThrownBy(
                        () -> with(new QueueCreateCommand(), "--codec", typed).changed(QUEUE))
                .isInstanceOf(ConfigurationException.class)
                .hasMessage("--codec" + message);
        assertThatThrownBy(
                        () -> with(new MapCreateCommand(), "--key-codec", typed).changed(MAP))
                .hasMessage("--key-codec" + message);
        assertThatThrownBy(
                        () -> with(new MapSetCommand(), "--value-codec", typed).changed(MAP))
                .hasMessage("--value-codec" + message);
    }

    /** Scripts of earlier releases name custom codecs without an option. */
    @ParameterizedTest
    @ValueSource(strings = {"string", "bytes", "kryo", "json", "avro", "kryo5", "kryo-gzip", "stream"})
    void otherNamesAreAccepted(String name) throws IllegalAccessException {
        assertThat(with(new QueueCreateCommand(), "--codec", name)
                        .changed(QUEUE)
                        .codec())
                .isEqualTo(name);
    }

    @Test
    void aSimilarNameIsAcceptedIfItIsConfirmedOrAlreadyInUse() throws IllegalAccessException {
        QueueSettings custom = QueueSettings.of("orders", "strings");
        assertThat(with(new QueueSetCommand(), "--codec", "strings").changed(custom))
                .isEqualTo(custom);
        QueueCreateCommand queue = with(new QueueCreateCommand(), "--custom-codec", true);
        assertThat(with(queue, "--codec", "strings").changed(QUEUE)).isEqualTo(custom);
        MapCreateCommand map = with(new MapCreateCommand(), "--custom-codec", true);
        assertThat(with(with(map, "--key-codec", "byte"), "--value-codec", "strings")
                        .changed(MAP))
                .isEqualTo(MapSettings.of("prices", "byte", "strings"));
    }
}

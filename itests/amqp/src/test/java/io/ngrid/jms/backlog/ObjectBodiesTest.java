package io.ngrid.jms.backlog;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.io.Serializable;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ObjectBodiesTest {
    private static final class Unreadable implements Serializable {
        private static final long serialVersionUID = 1;

        private void readObject(ObjectInputStream unused) {
            throw new AssertionError("The object was deserialized");
        }
    }

    @Test
    void recognizesEveryIncompleteObjectWithoutDeserializingIt() throws IOException {
        List<Object> parts = List.of(
                "text",
                1,
                new int[][] {{1}, {}},
                new byte[100],
                TimeUnit.DAYS,
                Duration.ZERO,
                new HashMap<>(Map.of("key", 1L)),
                String.class,
                new Unreadable());
        for (Object object : Stream.concat(parts.stream(), Stream.of(parts)).toList()) {
            ByteArrayOutputStream bytes = new ByteArrayOutputStream();
            try (ObjectOutputStream stream = new ObjectOutputStream(bytes)) {
                stream.writeObject(object);
            }
            for (int length = 1; length <= bytes.size(); length++) {
                assertThat(ObjectBodies.mayBeCutShort(Arrays.copyOf(bytes.toByteArray(), length)))
                        .as("%d bytes of %s", length, object)
                        .isEqualTo(length < bytes.size());
            }
        }
    }
}

package io.ngrid.node.loop.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.spi.storage.ChangeLog;
import io.ngrid.spi.storage.Checkpoints;
import io.ngrid.spi.storage.Group;
import java.lang.reflect.Proxy;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The log has 1,000 entries of one byte, in segments of 10 bytes. */
class RetentionCapTest {
    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "16 segments, 0, 9000, 1000, 160",
        "as much as the stored data, 500, 9000, 1000, 500",
        "no more than the available space, 500, 70, 1000, 70",
        "one segment on a full disk, 500, -5, 1000, 10",
        "everything after the checkpoint, 0, 9000, 300, 700"
    })
    void retains(String what, long storedBytes, long availableBytes, long checkpointIndex, long retainedBytes) {
        Group store = (Group) Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {Group.class, ChangeLog.class, Checkpoints.class},
                (self, method, args) -> switch (method.getName()) {
                    case "segmentBytes" -> 10L;
                    case "firstIndex" -> 1L;
                    case "bytesAfter" -> 1_000 - (long) args[0];
                    case "index" -> checkpointIndex;
                    case "copyBytes" -> storedBytes;
                    default -> self;
                });

        assertThat(1_000 - new RetentionCap(store, 0).index(availableBytes))
                .as(what)
                .isEqualTo(retainedBytes);
    }
}

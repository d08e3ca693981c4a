package io.ngrid.storage.checkpoint;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.spi.EntryKind;
import io.ngrid.spi.LogEntry;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class BodyLocatorTest {
    private final BodyLocator locator = new BodyLocator(3);

    private byte[] applying(String payload) {
        byte[] bytes = payload.getBytes(UTF_8);
        locator.applying(new LogEntry(9, 1, 0, EntryKind.COMMAND, bytes));
        return bytes;
    }

    private BodyLocator.@Nullable Origin locate(String body) {
        return locator.locate(body.getBytes(UTF_8), new int[] {0}, new int[] {body.length()});
    }

    @Test
    void findsCopiedBodiesInOrder() {
        applying("..aab.aaab.aaab");
        assertThat(locate("aaab").offsets()).containsExactly(6);
        assertThat(locate("aaab").offsets()).containsExactly(11);
        assertThat(locate("aaab")).isNull();
    }

    @Test
    void usesTheBoundsOfBodiesThatShareThePayloadAndSkipsSmallOnes() {
        BodyLocator.Origin origin = locator.locate(applying("..abcdefgh"), new int[] {2, 5, 7}, new int[] {5, 7, 10});
        assertThat(origin.index()).isEqualTo(9);
        assertThat(origin.offsets()).containsExactly(2, BodyLocator.NOT_FOUND, 7);
    }

    @Test
    void givesUpOnLongPartialMatches() {
        applying("a".repeat(8 << 20));
        assertThat(locate("a".repeat(4 << 20) + "b")).isNull();
    }
}

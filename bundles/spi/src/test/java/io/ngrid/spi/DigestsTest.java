package io.ngrid.spi;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.security.MessageDigest;
import org.junit.jupiter.api.Test;

/** The expected values are those that release 1.5.0 stores. */
class DigestsTest {
    @Test
    void identifiesAnyString() {
        assertThat(Digests.of("")).hasToString("e3b0c442-98fc-1c14-9afb-f4c8996fb924");
        assertThat(Digests.of("größe 😀")).hasToString("e519ef68-3741-1e26-e58e-4fa0e9ed156e");
        assertThat(Digests.of("\ud800")).hasToString("6e6535d2-9be7-bfac-2971-dc0853620d73");
    }

    @Test
    void shortDigestDependsOnWhereEachTextEnds() {
        assertThat(Digests.shortHex("größe 😀")).isEqualTo("b345a1a1adc4f837");
        assertThat(Digests.shortHex("ab", "c")).isEqualTo("430fb1b4ac43316e");
        assertThat(Digests.shortHex("a", "bc")).isEqualTo("5310a58788781ab2");
    }

    @Test
    void shortensWithoutSplittingACharacter() {
        assertThat(Digests.shorten("abcdefgh", 37, "order-1")).isEqualTo("abcd-d5c7516bdce196d7ec265a14fd5664e8");
        assertThat(Digests.shorten("abc😀", 37, "order-1")).isEqualTo("abc-d5c7516bdce196d7ec265a14fd5664e8");
    }

    @Test
    void agreesWithSha256sum() {
        MessageDigest parts = Digests.sha256();
        parts.update("grö".getBytes(UTF_8));
        parts.update("ße".getBytes(UTF_8));

        assertThat(Digests.hex("größe"))
                .isEqualTo("d353a2671b67afff0941ae456e5c76e9394bd6579774ae7542a6185fb9843384")
                .isEqualTo(Digests.hex(parts));
    }
}

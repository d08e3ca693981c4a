package io.ngrid.amqp.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ngrid.amqp.link.Refusal;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ValueGuardTest {
    @ParameterizedTest
    @CsvSource({
        "d0 7fffffff 00000001, longer than what contains it",
        "d0 00000004 7fffffff, longer than what contains it",
        "b0 ffffffff, longer than what contains it",
        "f0 00000005 7fffffff 40, more than 1000 values",
        "c0 03 01 40 40, shorter than its declared size",
        "c0 02 01 a1 01 78, longer than what contains it",
        "e0 01 00, longer than what contains it",
        "01, not a type",
        "00 53, longer than what contains it"
    })
    void refusesDeclarationsThatTheContentDoesNotMatch(String hex, String reason) {
        byte[] bytes = HexFormat.of().parseHex(hex.replace(" ", ""));
        assertThatThrownBy(() -> ValueGuard.check(bytes, 0))
                .isInstanceOf(Refusal.class)
                .hasMessageContaining(reason);
    }

    @Test
    void acceptsValuesUpToTheLimits() {
        Object nested = "text";
        for (int depth = 0; depth < ValueGuard.MAX_DEPTH; depth++) {
            nested = List.of(nested);
        }
        byte[] deepest = RawClient.encode(nested);
        byte[] deeper = RawClient.encode(List.of(nested));
        byte[] longest = RawClient.encode(Collections.nCopies(ValueGuard.MAX_VALUES - 1, 1L));
        byte[] longer = RawClient.encode(Collections.nCopies(ValueGuard.MAX_VALUES, 1L));

        assertThat(ValueGuard.check(deepest, 0)).isEqualTo(deepest.length);
        assertThat(ValueGuard.check(longest, 0)).isEqualTo(longest.length);
        assertThatThrownBy(() -> ValueGuard.check(deeper, 0)).hasMessageContaining("nested more than 32");
        assertThatThrownBy(() -> ValueGuard.check(longer, 0)).hasMessageContaining("more than 1000 values");
    }
}

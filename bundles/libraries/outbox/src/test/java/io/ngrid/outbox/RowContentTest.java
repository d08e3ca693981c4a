package io.ngrid.outbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.ngrid.api.AtomicPart;
import io.ngrid.api.OfferOptions;
import java.lang.reflect.Method;
import java.time.Duration;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Rows and the map entry outlive an upgrade, so these bytes must stay readable. */
class RowContentTest {
    private static final byte[] STORED = HexFormat.of()
            .parseHex("01"
                    + "0100000002d800"
                    + "0200000002006b"
                    + "03000000020061000000020062"
                    + "0400000000000003e8"
                    + "0509"
                    + "06000000003b9aca00"
                    + "07000000010700000001000000020063000000020064"
                    + "0800000001000000020073"
                    + "00000000020102");

    private static final OfferOptions ALL = OfferOptions.NONE
            .withDeduplicationKey("\ud800")
            .withOrderingKey("k")
            .withHeader("a", "b")
            .withDelay(Duration.ofNanos(1_000))
            .withPriority(9)
            .withTimeToLive(Duration.ofSeconds(1))
            .withAttachment(new byte[] {7}, Map.of("c", "d"))
            .withUnmatchedSelectors(List.of("s"))
            .withDuplicateOmitted();

    @Test
    void aStoredRowKeepsEveryOption() {
        AtomicPart.OfferWithOptions offer = (AtomicPart.OfferWithOptions) RowContent.decode("jobs", STORED);

        assertThat(offer.element()).containsExactly(1, 2);
        assertThat(offer.options()).usingRecursiveComparison().isEqualTo(ALL);
        assertThat(RowContent.encode(offer.element(), ALL)).isEqualTo(STORED);
    }

    @Test
    void theExampleHasEveryOption() {
        assertThat(Stream.of(OfferOptions.class.getMethods()).map(Method::getName))
                .as("a new option needs a tag in RowContent")
                .filteredOn(name -> name.startsWith("with"))
                .hasSize(9);
    }

    @Test
    void anIncompleteOrLaterRowIsRefused() {
        for (int length = 0; length <= STORED.length + 1; length++) {
            byte[] changed = Arrays.copyOf(STORED, length);
            if (length == STORED.length) {
                changed[0] = 2;
            }
            assertThatIllegalArgumentException()
                    .isThrownBy(() -> RowContent.decode("jobs", changed))
                    .withMessageContaining("later release");
        }
    }

    @Test
    void aStoredBatchNamesItsRows() {
        byte[] stored = HexFormat.of().parseHex("0000000000000005fffffffffffffffe");

        assertThat(SentBatch.decode(stored)).isEqualTo(new SentBatch(List.of(5L), List.of(-2L)));
        assertThat(SentBatch.encode(List.of(new Row(5, -2, "jobs", 0, STORED)))).isEqualTo(stored);
    }
}

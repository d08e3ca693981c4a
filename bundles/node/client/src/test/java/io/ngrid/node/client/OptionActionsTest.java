package io.ngrid.node.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.api.HeaderFilter;
import io.ngrid.api.Names;
import io.ngrid.api.OfferOptions;
import io.ngrid.node.command.QueueAction;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OptionActionsTest {
    /** Logs and checkpoints store these digests, and the API has its own implementation for the filter of a subscription. */
    @ParameterizedTest
    @CsvSource({"order-1, d5c7516b-dce1-96d7-ec26-5a14fd5664e8", "größe 😀, e519ef68-3741-1e26-e58e-4fa0e9ed156e"})
    void keysAndSelectorsKeepTheirDigests(String text, UUID digest) {
        OfferOptions options = OfferOptions.NONE.withDeduplicationKey(text).withUnmatchedSelectors(List.of(text));

        QueueAction.OfferWith offer = OptionActions.offer(Names.ofTopic("t"), new byte[0], options);

        assertThat(offer.dedupKey()).isEqualTo(digest);
        assertThat(offer.unmatched()).containsExactly(digest);
        assertThat(HeaderFilter.selector(text).selectorDigest()).contains(digest);
    }
}

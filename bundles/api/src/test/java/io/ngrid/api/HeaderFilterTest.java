package io.ngrid.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class HeaderFilterTest {
    @Test
    void everyNamedHeaderMustHaveOneOfItsValues() {
        HeaderFilter filter = HeaderFilter.parse(" type = order , region=us | eu");
        assertThat(filter).hasToString("region=eu|us, type=order");
        assertThat(filter.matches(Map.of("region", "eu", "type", "order", "other", "x")))
                .isTrue();
        assertThat(filter.matches(Map.of("region", "EU", "type", "order"))).isFalse();
        assertThat(filter.matches(Map.of("region", "eu"))).isFalse();
        assertThat(HeaderFilter.parse("ALL").matches(Map.of())).isTrue();
    }

    @Test
    void anyTextSurvivesTheTextForm() {
        List<String> texts = List.of(
                "all",
                " ",
                "  a  ",
                "a,b=c|d",
                "\\",
                "\\ ",
                " \\",
                "\n",
                "a\tb",
                "é😀",
                "(a)*!<>'\"",
                "a or b AND c",
                "or x",
                "x or",
                " or ");
        for (String name : texts) {
            for (String value : texts) {
                HeaderFilter filter = HeaderFilter.ALL.with("A", "x, or y").with(name, value, "");
                assertThat(HeaderFilter.parse(filter.toString())).isEqualTo(filter);
                assertThat(filter.matches(Map.of("A", "x, or y", name, value))).isTrue();
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "region", "a=b=c", "a=b,", "=b", "a=b, a=c", "a=b\\", "a=\uD800"})
    void malformedTextIsRefused(String text) {
        assertThatThrownBy(() -> HeaderFilter.parse(text)).isInstanceOf(ConfigurationException.class);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "region!=us",
                "(region=eu)",
                "region='eu'",
                "region=*",
                "amount>=5",
                "region=eu or us",
                "a=1 AND b c"
            })
    void operatorsOfOtherLanguagesAreRefused(String text) {
        assertThatThrownBy(() -> HeaderFilter.parse(text)).hasMessageContaining("no negation, wildcard");
    }

    @Test
    void limitsAreExact() {
        String longest = "v".repeat(HeaderFilter.MAX_LENGTH - 3);
        assertThat(HeaderFilter.ALL.with("a", longest).matches(Map.of("a", longest)))
                .isTrue();
        assertThatThrownBy(() -> HeaderFilter.ALL.with("ab", longest)).hasMessageContaining("8192 characters");

        HeaderFilter filter = HeaderFilter.ALL;
        for (int i = 0; i < OfferOptions.MAX_HEADERS; i++) {
            filter = filter.with("h" + i, "v");
        }
        HeaderFilter full = filter;
        assertThatThrownBy(() -> full.with("more", "v")).hasMessageContaining("16 named headers");
    }

    @Test
    void selectorKeepsAnyTextInItsTextForm() {
        for (String text :
                new String[] {" a, b='c' | \"d\" \\ ) ", "all", "\n", "x".repeat(HeaderFilter.MAX_SELECTOR)}) {
            HeaderFilter filter = HeaderFilter.selector(text);

            assertThat(HeaderFilter.parse(" " + filter + " ")).isEqualTo(filter).isNotEqualTo(HeaderFilter.ALL);
            assertThat(filter.selector()).contains(text);
        }
        HeaderFilter lookalike = HeaderFilter.ALL.with("selector(a", "b)");
        assertThat(HeaderFilter.parse(lookalike.toString())).isEqualTo(lookalike);
    }

    @Test
    void selectorIsBoundedAndStandsAlone() {
        for (String text : new String[] {"", "\uD800", "x".repeat(HeaderFilter.MAX_SELECTOR + 1)}) {
            assertThatThrownBy(() -> HeaderFilter.selector(text)).isInstanceOf(ConfigurationException.class);
        }
        assertThatThrownBy(() -> HeaderFilter.selector("a").with("h", "v")).isInstanceOf(ConfigurationException.class);
    }
}

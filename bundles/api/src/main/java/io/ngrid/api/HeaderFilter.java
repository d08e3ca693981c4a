package io.ngrid.api;

import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Selects the publications that enter a subscription. A publication matches if it has every header that the filter
 * names, each with one of the listed values. Names and values are compared exactly. Immutable.
 *
 * <p>The text form is {@code region=eu|us, type=order}, or {@code all}. Spaces around names and values are ignored, and
 * a backslash makes the next character literal. There is no negation, wildcard or comparison. So that they are not
 * mistaken for one, the characters {@code ! < > ( ) * ' "} need a backslash, and so does the space before the words
 * {@code and} and {@code or}.
 *
 * <p>A filter can instead be a {@linkplain #selector(String) selector}, whose text form is {@code selector(TEXT)} with
 * the text unchanged.
 *
 * @since 1.5
 */
public final class HeaderFilter {
    /** The maximum total length of the names and values, counting one more character for each. */
    public static final int MAX_LENGTH = 8_192;

    /** The maximum length of a selector. */
    public static final int MAX_SELECTOR = 4_096;

    /** Matches every publication. */
    public static final HeaderFilter ALL = new HeaderFilter(Collections.emptySortedMap(), null);

    private static final String ALL_TEXT = "all";
    private static final String SELECTOR_START = "selector(";

    /** The operators of other filter languages. */
    private static final Pattern OPERATOR = Pattern.compile("(?i)[!<>()*'\"]|(?<!,) (?=(and|or) )");

    private final SortedMap<String, SortedSet<String>> allowed;
    private final @Nullable String selector;
    private final @Nullable UUID selectorDigest;

    private HeaderFilter(SortedMap<String, SortedSet<String>> allowed, @Nullable String selector) {
        this.allowed = allowed;
        this.selector = selector;
        this.selectorDigest = selector == null ? null : digest(selector);
    }

    private static UUID digest(String text) {
        ByteBuffer units = ByteBuffer.allocate(2 * text.length());
        units.asCharBuffer().put(text);
        try {
            ByteBuffer hash =
                    ByteBuffer.wrap(MessageDigest.getInstance("SHA-256").digest(units.array()));
            return new UUID(hash.getLong(), hash.getLong());
        } catch (NoSuchAlgorithmException e) {
            throw new AssertionError("every JDK provides SHA-256", e);
        }
    }

    /**
     * Returns a filter with a JMS message selector, such as {@code region <> 'us' AND amount > 100}. The publishing
     * node evaluates it as an AMQP consumer would, so headers also compare as numbers and booleans, and
     * {@code JMSPriority} is the priority. An excluded publication does not enter the subscription.
     *
     * <p>In doubt, the subscription gets the publication: for example, if the result depends on a message ID that is
     * assigned later, or if the node does not know the subscription yet. It knows one that it has just subscribed, and
     * all others after {@link NGridNode#catchUp}.
     *
     * <p>This method does not parse the text. The call that subscribes or declares the queue throws
     * {@link ConfigurationException} if it is not a valid JMS selector.
     *
     * @param text 1 to {@value #MAX_SELECTOR} characters
     * @return the filter
     * @throws ConfigurationException if the text is empty, too long, or contains an unpaired surrogate
     */
    public static HeaderFilter selector(String text) {
        if (text.isEmpty()
                || text.length() > MAX_SELECTOR
                || text.codePoints().anyMatch(c -> Character.getType(c) == Character.SURROGATE)) {
            throw new ConfigurationException("selector '" + Printable.value(text) + "' is not allowed: 1 to "
                    + MAX_SELECTOR + " characters of well-formed text");
        }
        return new HeaderFilter(Collections.emptySortedMap(), text);
    }

    /**
     * Returns the text of a {@linkplain #selector(String) selector}.
     *
     * @return the text; empty if this filter is not a selector
     */
    public Optional<String> selector() {
        return Optional.ofNullable(selector);
    }

    /**
     * Returns the digest by which the cluster compares selectors: the first 128 bits of the SHA-256 of the text's
     * UTF-16 code units.
     *
     * @return the digest; empty if this filter is not a selector
     */
    public Optional<UUID> selectorDigest() {
        return Optional.ofNullable(selectorDigest);
    }

    /**
     * Reads the text form.
     *
     * @param text such as {@code region=eu|us, type=order}
     * @return the filter
     * @throws ConfigurationException if the text is malformed or names a header twice, or see {@link #with}
     */
    public static HeaderFilter parse(String text) {
        String trimmed = text.trim();
        if (trimmed.startsWith(SELECTOR_START) && trimmed.endsWith(")")) {
            return selector(trimmed.substring(SELECTOR_START.length(), trimmed.length() - 1));
        }
        if (OPERATOR.matcher(text.replaceAll("(?s)\\\\.", "_")).find()) {
            throw new ConfigurationException(
                    "filter '" + Printable.value(text) + "' is not allowed: a filter only lists values, as in"
                            + " region=eu|us, type=order. It has no negation, wildcard, comparison, quotes, parentheses, 'and' or 'or';"
                            + " put a backslash before a literal ! < > ( ) * ' \" and before the space that precedes those two words");
        }
        HeaderFilter filter = ALL;
        for (String condition : text.trim().equalsIgnoreCase(ALL_TEXT) ? List.<String>of() : split(text, ',')) {
            List<String> sides = split(condition, '=');
            if (sides.size() != 2 || filter.allowed.containsKey(unescape(sides.get(0)))) {
                throw new ConfigurationException(
                        "filter '" + Printable.value(text) + "' is not allowed: name each header"
                                + " once, as in region=eu|us, type=order, and put a backslash before a literal , = or |");
            }
            filter = filter.with(
                    unescape(sides.get(0)),
                    split(sides.get(1), '|').stream()
                            .map(HeaderFilter::unescape)
                            .toArray(String[]::new));
        }
        return filter;
    }

    /**
     * Adds or replaces the condition on one header.
     *
     * @param header the name of the header; not empty
     * @param values its allowed values; at least one
     * @return the changed filter
     * @throws ConfigurationException if the filter is a selector, would name more than
     *     {@value OfferOptions#MAX_HEADERS} headers, or be longer than {@value #MAX_LENGTH} characters
     */
    public HeaderFilter with(String header, String... values) {
        if (selector != null) {
            throw new ConfigurationException("a selector cannot be combined with conditions on headers");
        }
        SortedMap<String, SortedSet<String>> more = new TreeMap<>(allowed);
        more.put(header, Collections.unmodifiableSortedSet(new TreeSet<>(List.of(values))));
        StringBuilder all = new StringBuilder();
        more.forEach((name, texts) ->
                all.append(name).append(' ').append(String.join(" ", texts)).append(' '));
        if (header.isEmpty()
                || values.length == 0
                || more.size() > OfferOptions.MAX_HEADERS
                || all.length() > MAX_LENGTH
                || all.codePoints().anyMatch(c -> Character.getType(c) == Character.SURROGATE)) {
            throw new ConfigurationException("the condition on header '" + Printable.value(header)
                    + "' is not allowed: a filter can have "
                    + OfferOptions.MAX_HEADERS + " named headers, each with at least one value, and " + MAX_LENGTH
                    + " characters of well-formed text in total");
        }
        return new HeaderFilter(more, null);
    }

    /**
     * Returns the conditions on headers.
     *
     * @return the allowed values by the name of their header; unmodifiable, and empty for a selector
     * @since 1.12
     */
    public SortedMap<String, SortedSet<String>> conditions() {
        return Collections.unmodifiableSortedMap(allowed);
    }

    /**
     * Returns whether a publication matches.
     *
     * @param headers its headers
     * @return {@code true} if all conditions hold; a selector has none
     */
    public boolean matches(Map<String, String> headers) {
        for (Map.Entry<String, SortedSet<String>> condition : allowed.entrySet()) {
            String value = headers.get(condition.getKey());
            if (value == null || !condition.getValue().contains(value)) {
                return false;
            }
        }
        return true;
    }

    /** Splits at each separator that is not escaped, and keeps the backslashes. */
    private static List<String> split(String text, char separator) {
        List<String> parts = new ArrayList<>();
        int start = 0;
        for (int i = 0; i < text.length(); i += text.charAt(i) == '\\' ? 2 : 1) {
            if (text.charAt(i) == separator) {
                parts.add(text.substring(start, i));
                start = i + 1;
            }
        }
        parts.add(text.substring(start));
        return parts;
    }

    private static String unescape(String text) {
        StringBuilder out = new StringBuilder();
        int end = 0;
        for (int i = 0; i < text.length(); i++) {
            boolean escaped = text.charAt(i) == '\\';
            if (escaped && ++i == text.length()) {
                throw new ConfigurationException("a filter cannot end with a single backslash");
            }
            char next = text.charAt(i);
            if (escaped || next > ' ' || end > 0) {
                out.append(next);
            }
            end = escaped || next > ' ' ? out.length() : end;
        }
        return out.substring(0, end);
    }

    private static String escape(String text) {
        StringBuilder out = new StringBuilder();
        Matcher operator = OPERATOR.matcher(text);
        for (int i = 0; i < text.length(); i++) {
            char next = text.charAt(i);
            boolean trimmed = next <= ' ' && (i == 0 || i == text.length() - 1);
            out.append(
                            trimmed || operator.region(i, text.length()).lookingAt() || "\\,=|".indexOf(next) >= 0
                                    ? "\\"
                                    : "")
                    .append(next);
        }
        return out.toString();
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof HeaderFilter that
                && allowed.equals(that.allowed)
                && Objects.equals(selector, that.selector);
    }

    @Override
    public int hashCode() {
        return allowed.hashCode() + Objects.hashCode(selector);
    }

    /** Returns the text form, with headers and values in alphabetical order. */
    @Override
    public String toString() {
        if (selector != null) {
            return SELECTOR_START + selector + ")";
        }
        return allowed.isEmpty()
                ? ALL_TEXT
                : allowed.entrySet().stream()
                        .map(condition -> escape(condition.getKey()) + "="
                                + condition.getValue().stream()
                                        .map(HeaderFilter::escape)
                                        .collect(Collectors.joining("|")))
                        .collect(Collectors.joining(", "));
    }
}

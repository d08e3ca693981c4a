package io.ngrid.node.client.map;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.ngrid.node.collect.OrderedMap;
import io.ngrid.node.command.ByteKey;
import io.ngrid.node.state.map.MapHistory;
import io.ngrid.node.state.map.MapState;
import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.ToDoubleFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The bytes under which an older JDK may have stored a {@code json} key that has a {@code double} or a {@code float} as text.
 *
 * <p>{@link Double#toString} prints the shortest digits only from Java 19 on. Java 17 prints 2e23 as {@code 1.9999999999999998E23}. The two
 * differ only in scientific notation, and the older text is always the exact value, rounded up or down to some length. So a number has few
 * possible spellings, which are looked up among the sorted keys. A JSON number has only one, because the codec prints it without the JDK.
 *
 * <p>The strings in this class have one character for each byte. Immutable.
 */
final class KeySpellings {
    private static final Pattern NUMBER = Pattern.compile("\\d\\.\\d{1,17}E-?\\d{1,3}");
    private static final Pattern AROUND_MEMBERS = Pattern.compile("(?<=[,{}])|(?=[,{}])");
    private static final int MAX_DOUBLE_DIGITS = 18;
    private static final int MAX_FLOAT_DIGITS = 9;

    /** A number within a JSON string. */
    private record Place(int start, int end, boolean isInName) {}

    /** The beginning of some stored key, and the pieces that it has not used. */
    private record Prefix(String text, List<List<String>> rest) {}

    private final ByteKey current;

    /** The key in consecutive pieces, each with all its spellings. */
    private final List<List<String>> pieces = new ArrayList<>();

    /** The members of an object are sorted by name, so another spelling of a name can move its member. */
    private final boolean anyOrder;

    /** @param key canonical JSON, as this JDK encodes it */
    KeySpellings(byte[] key) {
        current = new ByteKey(key);
        String json = text(current);
        List<Place> places = places(json);
        anyOrder = places.stream().anyMatch(Place::isInName);
        int end = 0;
        for (Place place : places) {
            addFixed(json.substring(end, place.start()));
            pieces.add(spellings(json.substring(place.start(), place.end())));
            end = place.end();
        }
        addFixed(json.substring(end));
    }

    /** Whether a key can have more than one spelling. It allocates nothing for most keys. */
    static boolean exist(byte[] key) {
        for (int i = 1; i < key.length; i++) {
            if (key[i] == 'E' && key[i - 1] >= '0' && key[i - 1] <= '9') {
                return !places(new String(key, ISO_8859_1)).isEmpty();
            }
        }
        return false;
    }

    private static List<Place> places(String json) {
        List<Place> places = new ArrayList<>();
        Matcher number = NUMBER.matcher(json);
        for (int open = json.indexOf('"'); open >= 0; ) {
            int close = open + 1;
            while (close < json.length() && json.charAt(close) != '"') {
                close += json.charAt(close) == '\\' ? 2 : 1;
            }
            number.region(open, Math.min(close, json.length()));
            while (number.find()) {
                places.add(new Place(number.start(), number.end(), json.startsWith(":", close + 1)));
            }
            open = json.indexOf('"', close + 1);
        }
        return places;
    }

    private void addFixed(String text) {
        for (String piece : anyOrder ? AROUND_MEMBERS.split(text, -1) : new String[] {text}) {
            if (!piece.isEmpty()) {
                pieces.add(List.of(piece));
            }
        }
    }

    /** Returns the text of a number, followed by the other texts of the {@code double} and the {@code float} that it can stand for. */
    static List<String> spellings(String number) {
        Set<String> spellings = new LinkedHashSet<>(List.of(number));
        addRoundings(number, Double::parseDouble, MAX_DOUBLE_DIGITS, spellings);
        addRoundings(number, Float::parseFloat, MAX_FLOAT_DIGITS, spellings);
        return List.copyOf(spellings);
    }

    private static void addRoundings(String number, ToDoubleFunction<String> parser, int maxDigits, Set<String> to) {
        double value = parser.applyAsDouble(number);
        if (value == 0 || Double.isInfinite(value)) {
            return;
        }
        BigDecimal exact = new BigDecimal(value);
        for (int digits = 1; digits <= maxDigits; digits++) {
            for (RoundingMode mode : List.of(RoundingMode.DOWN, RoundingMode.UP)) {
                String text = scientific(exact.round(new MathContext(digits, mode)));
                if (parser.applyAsDouble(text) == value) {
                    to.add(text);
                }
            }
        }
    }

    private static String scientific(BigDecimal number) {
        String digits = number.stripTrailingZeros().unscaledValue().toString();
        return digits.charAt(0) + "." + (digits.length() == 1 ? "0" : digits.substring(1)) + "E"
                + (number.precision() - number.scale() - 1);
    }

    /** Whether a stored key is one of the spellings. */
    boolean include(ByteKey stored) {
        return search(OrderedMap.<ByteKey, Boolean>empty().put(stored, true), key -> true) != null;
    }

    /**
     * Returns the spelling of an entry whose key does not have the current one. Without an entry, it returns the spelling that was removed
     * last, so that calls before and after a removal compete for the same bytes. Otherwise it returns the current spelling.
     *
     * @param isSameKey excludes keys in which the digits are no number, such as two different strings
     */
    ByteKey findIn(MapState map, Predicate<ByteKey> isSameKey) {
        ByteKey stored = search(map.entries(), isSameKey);
        if (stored != null) {
            return stored;
        }
        ByteKey last = current;
        List<String> others = pieces.stream()
                .flatMap(piece -> piece.stream().skip(1))
                .distinct()
                .toList();
        for (Map.Entry<MapHistory.KeyEvent, Boolean> removal : map.history().removed()) {
            ByteKey key = removal.getKey().key();
            if (key.equals(current)
                    || (!key.equals(last) && containsAny(text(key), others) && include(key) && isSameKey.test(key))) {
                last = key;
            }
        }
        return last;
    }

    private static boolean containsAny(String text, List<String> parts) {
        for (String part : parts) {
            if (text.contains(part)) {
                return true;
            }
        }
        return false;
    }

    /** Extends only the prefixes that some key has, so the combinations of several numbers are never enumerated. */
    private @Nullable ByteKey search(OrderedMap<ByteKey, ?> keys, Predicate<ByteKey> accepted) {
        Deque<Prefix> open = new ArrayDeque<>(List.of(new Prefix("", pieces)));
        while (!open.isEmpty()) {
            Prefix prefix = open.pop();
            if (prefix.rest().isEmpty()) {
                ByteKey key = key(prefix.text());
                if (keys.get(key) != null && accepted.test(key)) {
                    return key;
                }
                continue;
            }
            for (List<String> piece : anyOrder
                    ? new LinkedHashSet<>(prefix.rest())
                    : prefix.rest().subList(0, 1)) {
                for (String spelling : piece) {
                    String text = prefix.text() + spelling;
                    if (hasPrefix(keys, text)) {
                        List<List<String>> rest = new ArrayList<>(prefix.rest());
                        rest.remove(piece);
                        open.push(new Prefix(text, rest));
                    }
                }
            }
        }
        return null;
    }

    private static boolean hasPrefix(OrderedMap<ByteKey, ?> keys, String prefix) {
        ByteKey key = key(prefix);
        Iterator<? extends Map.Entry<ByteKey, ?>> later = keys.after(key);
        return keys.get(key) != null
                || (later.hasNext() && text(later.next().getKey()).startsWith(prefix));
    }

    private static ByteKey key(String text) {
        return new ByteKey(text.getBytes(ISO_8859_1));
    }

    private static String text(ByteKey key) {
        return new String(key.bytes(), ISO_8859_1);
    }
}

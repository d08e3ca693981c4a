package io.ngrid.management.content;

import io.ngrid.api.Codecs;
import io.ngrid.api.MapSettings;
import io.ngrid.api.Printable;
import io.ngrid.spi.admin.MapOperations.KeyPage;
import io.ngrid.spi.admin.NodeAdmin;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.function.BiConsumer;
import java.util.regex.Pattern;

/** Lists the keys of a map in pages. Keys are ordered by their bytes, so those with a prefix are in a few ranges. */
public record KeyPages(NodeAdmin view, MapSettings map) {
    private static final int MAX_KEYS = 1_000;
    private static final int MAX_BYTES = 1 << 20;
    private static final Pattern HEXADECIMAL = Pattern.compile("0|0x\\p{XDigit}*");

    /** The keys that start with some bytes, and whose text starts with a prefix. */
    @SuppressWarnings("ArrayRecordComponent") // It is never compared.
    private record Range(byte[] start, String prefix) {
        boolean contains(byte[] key) {
            return key.length >= start.length && Arrays.equals(key, 0, start.length, start, 0, start.length);
        }
    }

    public KeyPage page(String prefix, String from, int max) {
        List<String> keys = new ArrayList<>();
        String next = visit(prefix, from, max, (text, key) -> keys.add(text));
        return new KeyPage(keys, next);
    }

    /** Passes the text and the bytes of each key of a page to a visitor. Returns the position of the next page, or an empty text. */
    public String visit(String prefix, String from, int max, BiConsumer<String, byte[]> visitor) {
        if (max < 1 || max > MAX_KEYS) {
            throw new IllegalArgumentException("a page of " + max + " keys is not allowed: 1 to " + MAX_KEYS);
        }
        List<Range> ranges = ranges(prefix);
        int count = 0;
        byte[] position = position(from);
        byte[] last = position;
        long bytes = 0;
        for (Range range : ranges) {
            byte[] first = Arrays.compareUnsigned(position, range.start) > 0 ? position : range.start;
            Iterator<byte[]> found =
                    view.mapKeys(map.name(), first).takeWhile(range::contains).iterator();
            while (found.hasNext()) {
                byte[] key = found.next();
                String text = Contents.text(map.keyCodec(), key);
                if (ranges.stream().anyMatch(any -> text.startsWith(any.prefix))) {
                    if (count == max || bytes >= MAX_BYTES) {
                        return between(last, key);
                    }
                    visitor.accept(text, key);
                    count++;
                    bytes += key.length;
                    last = key;
                    position = Arrays.copyOf(key, key.length + 1); // ranges may overlap
                }
            }
        }
        return "";
    }

    private List<Range> ranges(String prefix) {
        String codec = map.keyCodec();
        if (prefix.isEmpty() || codec.equals(Contents.AMQP)) {
            return List.of(new Range(new byte[0], prefix));
        }
        List<Range> ranges = new ArrayList<>();
        if (Contents.isText(codec)) {
            ranges.add(new Range(Codecs.string().encode(prefix), prefix));
        }
        if (codec.equals(Contents.JSON)) { // a string's opening quote may be left out
            ranges.add(new Range(Codecs.string().encode('"' + prefix), '"' + prefix));
        }
        boolean binary = codec.equals("bytes") || !Contents.isText(codec);
        if (binary && HEXADECIMAL.matcher(prefix).matches()) {
            String digits = prefix.substring(Math.min(prefix.length(), Contents.HEX.length()));
            ranges.add(new Range(
                    HexFormat.of().parseHex(digits, 0, digits.length() & ~1), prefix.toLowerCase(Locale.ROOT)));
        }
        if (ranges.isEmpty()) {
            throw new IllegalArgumentException("map " + map.name() + " has key codec " + codec
                    + "; give a prefix as hexadecimal digits, as in 0x0142");
        }
        ranges.sort(Comparator.comparing(Range::start, Arrays::compareUnsigned));
        return ranges;
    }

    /** The shortest position after one key that does not pass the next, because keys can be too long for a URL. */
    private static String between(byte[] key, byte[] next) {
        return Base64.getUrlEncoder()
                .withoutPadding()
                .encodeToString(Arrays.copyOf(next, Arrays.mismatch(key, next) + 1));
    }

    private static byte[] position(String from) {
        try {
            return Base64.getUrlDecoder().decode(from);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(
                    "from = " + Printable.value(from) + " is not allowed: the position that the previous page returned",
                    e);
        }
    }
}

package io.ngrid.management.operations;

import io.ngrid.api.ConfigurationException;
import io.ngrid.api.OfferOptions;
import io.ngrid.api.Printable;
import io.ngrid.spi.settings.SettingException;
import io.ngrid.spi.settings.Value;
import java.util.Base64;
import java.util.Map;

/** Reads the options of an offer or publication from text. */
final class OptionsText {
    private static final String HEADER = "header.";
    private static final Value<Long> PRIORITY = Value.number(0, OfferOptions.MAX_PRIORITY);

    private OptionsText() {}

    static OfferOptions parse(Map<String, String> text) {
        OfferOptions options = OfferOptions.NONE;
        for (Map.Entry<String, String> option : text.entrySet()) {
            options = with(options, option.getKey(), option.getValue());
        }
        return options;
    }

    private static OfferOptions with(OfferOptions options, String key, String value) {
        if (key.startsWith(HEADER)) {
            return options.withHeader(key.substring(HEADER.length()), value);
        }
        return switch (key) {
            case "priority" -> options.withPriority(read(PRIORITY, key, value).intValue());
            case "ttl" -> options.withTimeToLive(read(Value.DURATION, key, value));
            case "delay" -> options.withDelay(read(Value.DURATION, key, value));
            case "dedup.key" -> options.withDeduplicationKey(value);
            case "ordering.key" -> options.withOrderingKey(value);
            case "attachment" -> options.withAttachment(base64(key, value), Map.of());
            default ->
                throw new ConfigurationException("there is no option " + Printable.value(key)
                        + "; allowed: priority, ttl, delay, dedup.key, ordering.key, attachment, header.NAME");
        };
    }

    private static byte[] base64(String key, String value) {
        try {
            return Base64.getDecoder().decode(value);
        } catch (IllegalArgumentException e) {
            throw new SettingException("", key, "is not valid Base64", e);
        }
    }

    private static <T> T read(Value<T> parser, String key, String value) {
        try {
            return parser.reader().apply(value);
        } catch (IllegalArgumentException e) {
            throw new SettingException(
                    "", key, "'" + Printable.value(value) + "' is not allowed; allowed: " + parser.allowed(), e);
        }
    }
}

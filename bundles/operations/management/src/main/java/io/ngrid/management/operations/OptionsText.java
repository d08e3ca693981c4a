package io.ngrid.management.operations;

import io.ngrid.api.ConfigurationException;
import io.ngrid.api.JobId;
import io.ngrid.api.OfferOptions;
import io.ngrid.api.Printable;
import io.ngrid.spi.settings.SettingException;
import io.ngrid.spi.settings.Value;
import java.util.Base64;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Reads the options of an offer or publication from text. */
final class OptionsText {
    private static final String HEADER = "header.";
    private static final String JOB_ID = "job.id";
    private static final String JOB_MODE = "job.mode";
    private static final Value<Long> PRIORITY = Value.number(0, OfferOptions.MAX_PRIORITY);

    private OptionsText() {}

    static OfferOptions parse(Map<String, String> text) {
        OfferOptions options = OfferOptions.NONE;
        for (Map.Entry<String, String> option : text.entrySet()) {
            options = with(options, option.getKey(), option.getValue());
        }
        return withJob(options, text.get(JOB_ID), text.get(JOB_MODE));
    }

    /** The default keeps a waiting element, so that an offer removes it only on request. */
    private static OfferOptions withJob(OfferOptions options, @Nullable String id, @Nullable String mode) {
        if (id == null) {
            if (mode != null) {
                throw new SettingException("", JOB_MODE, "needs a job ID", null);
            }
            return options;
        }
        JobId job = new JobId(options.orderingKey().orElse(null), id);
        return switch (mode == null ? "keep" : mode) {
            case "keep" -> options.keeping(job);
            case "replace" -> options.replacing(job);
            default ->
                throw new SettingException(
                        "", JOB_MODE, "'" + Printable.value(mode) + "' is not allowed; allowed: keep, replace", null);
        };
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
            case JOB_ID, JOB_MODE -> options; // applied last, because the ID includes the ordering key
            case "attachment" -> options.withAttachment(base64(key, value), Map.of());
            default ->
                throw new ConfigurationException(
                        "there is no option " + Printable.value(key)
                                + "; allowed: priority, ttl, delay, dedup.key, ordering.key, job.id, job.mode, attachment, header.NAME");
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

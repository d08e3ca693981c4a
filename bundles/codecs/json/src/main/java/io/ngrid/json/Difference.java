package io.ngrid.json;

import com.fasterxml.jackson.databind.JsonNode;
import io.ngrid.api.Printable;
import java.nio.file.Path;
import java.time.temporal.TemporalAccessor;
import java.util.Calendar;
import java.util.Collection;
import java.util.Date;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A reason to reject an object, with its remedy. It quotes no values, because they can be personal data.
 *
 * @param path the fields, indexes and map keys that lead to it, such as {@code /lines/0/price}
 */
record Difference(String path, String problem) {
    static final String TYPE_NAMES = "annotate the declared type with @JsonTypeInfo(use = NAME), and list the subtypes";
    private static final String PROPERTIES = "give its getter, setter and constructor parameter one name with"
            + " @JsonProperty, make sure that they and @JsonInclude keep the value, and mark any further getter for it"
            + " with @JsonIgnore";
    private static final String JAVA_TIME = "use java.time.Instant, LocalDate or ZonedDateTime";

    static Difference of(String problem) {
        return new Difference("", problem);
    }

    static Difference ofValue(@Nullable Object original, @Nullable Object copy) {
        if (original == null) {
            return of("null would be decoded as a value; "
                    + (copy instanceof Optional<?>
                            ? "use Optional.empty()"
                            : "set the field, or remove its default value"));
        } else if (original instanceof Date || original instanceof Calendar) {
            return of("the " + original.getClass().getName() + " would be decoded with another value; " + JAVA_TIME);
        } else if (original instanceof Path path && !path.isAbsolute()) {
            return of("a relative path would be decoded as an absolute one; store its text in a String, or use"
                    + " toAbsolutePath()");
        } else if (copy != null && original instanceof JsonNode) {
            return of("the JsonNode would be decoded with other content; it keeps only the digits of a double, and no"
                    + " binary data or objects, so store such values as text, or use a record");
        } else if (copy != null && original instanceof TemporalAccessor) {
            return of("the time would be decoded with another value; if it has a @JsonFormat, extend the pattern or"
                    + " truncate the value, and otherwise " + PROPERTIES);
        }
        return of("the value would be decoded as " + (copy == null ? "null; " : "another one; ") + PROPERTIES);
    }

    static Difference ofNullWrapper(Class<?> primitive) {
        return of("null would be decoded as a value, because its getter returns " + primitive
                + "; set the field, or declare the field and its accessors with the same type");
    }

    static Difference ofClass(Object original, Object copy) {
        String remedy;
        if (original instanceof Date && copy instanceof Date) {
            remedy = JAVA_TIME;
        } else if (original instanceof Number && copy instanceof Number) {
            remedy = "declare the field with the number's class";
        } else if (JdkValues.isJdk(copy.getClass())) {
            remedy = "declare the field or element with its own type, not as Object or another supertype";
        } else {
            remedy = TYPE_NAMES + " under distinct names";
        }
        return of("a " + original.getClass().getTypeName() + " would be decoded as "
                + copy.getClass().getTypeName() + "; " + remedy);
    }

    static Difference ofSize(int original, int copy) {
        return of(original + " elements would be decoded as " + copy + "; "
                + (copy < original ? "use elements or keys whose JSON differs, " : "") + PROPERTIES);
    }

    static Difference ofKey() {
        return of("a key of the map would be decoded as another one; declare the key type, or use strings");
    }

    static Difference ofOrder(Object container) {
        return of("the " + container.getClass().getName() + " would lose its comparator; copy it into a "
                + (container instanceof Collection<?> ? "List" : "LinkedHashMap"));
    }

    static Difference ofLostField(String field, String evidence) {
        return new Difference(
                "/" + field,
                "the field would not be restored, " + evidence + "; annotate it, and its constructor parameter if it"
                        + " has one, with @JsonProperty(\"" + field
                        + "\"), or make it transient and leave it out of equals");
    }

    static Difference ofUnknownField(String field) {
        return ofLostField(field, "because Jackson does not find it under its name");
    }

    static Difference ofAlias() {
        return of("it has a @JsonAlias, so an equal key may be stored under the other name; remove the alias, and keep"
                + " the name of the existing entries with @JsonProperty");
    }

    Difference at(@Nullable Object step) {
        return new Difference("/" + Printable.value(step) + path, problem);
    }

    @Override
    public String toString() {
        return (path.isEmpty() ? "" : ", at " + path) + ": " + problem;
    }
}

package io.ngrid.node.client;

import static io.ngrid.spi.settings.ClassEntry.normalized;

import io.ngrid.api.Codec;
import io.ngrid.api.Codecs;
import io.ngrid.api.ConfigurationException;
import io.ngrid.api.Printable;
import io.ngrid.spi.settings.ClassEntry;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * One class list of a handle, and the rules for comparing it with the cluster's. Stored bytes identify a class by its position.
 *
 * @param setting {@code classes}, {@code key.classes} or {@code value.classes}
 * @param declared the names in the caller's settings, which the state machine compares strictly
 * @param registered the names in the caller's codec; for a declared rename, the former name
 * @param elementType the class that a json codec decodes to; its bytes have no positions, so it registers nothing
 */
record ClassList(
        String setting,
        List<String> declared,
        List<String> registered,
        @Nullable String elementType) {
    private static final Pattern UNTYPED =
            Pattern.compile("java\\.(lang\\.Object|util\\.\\w*(Map|List))|com\\.fasterxml\\..*Node");

    static ClassList of(String setting, String codecName, List<String> declared, Codec<?> codec) {
        List<String> names = appliesTo(codecName) ? List.copyOf(codec.registeredClassNames()) : List.of();
        if (!codecName.equals("json")) {
            return new ClassList(setting, declared, names, null);
        }
        // Object, Map, List and JsonNode take any element as it is.
        boolean typed = !names.isEmpty() && !UNTYPED.matcher(names.getFirst()).matches();
        return new ClassList(setting, declared, List.of(), typed ? names.getFirst() : null);
    }

    static boolean appliesTo(String codecName) {
        return !codecName.equals(Codecs.bytes().name())
                && !codecName.equals(Codecs.string().name());
    }

    /** Whether the codec adds nothing to the settings, so that the state machine's check is sufficient. */
    boolean isDeclared() {
        return declared.stream().noneMatch(ClassList::isRename)
                && (elementType == null ? startsWith(declared, registered) : includes(declared, elementType));
    }

    /**
     * The list to propose: the recorded names, followed by those that this handle appends.
     *
     * @throws ConfigurationException if the codec has another class at a recorded position, or another element type
     */
    List<String> resolve(RecordedSettings object, List<String> recorded, Consumer<String> warnings) {
        for (String name : declared) {
            if (isRename(name) && !recorded.contains(name)) {
                throw new ConfigurationException(Printable.message(object.kind() + " " + object.name() + ": " + setting
                        + " has the entry \"" + name + "\", but only files can declare a rename. List the former"
                        + " name alone, and pass it to Codecs.withClassNames"));
            }
        }
        List<String> requested = spelledAs(recorded, declared);
        List<String> known = startsWith(requested, recorded) ? requested : recorded;
        if (elementType != null) {
            if (!known.isEmpty()
                    && !includes(known, elementType)
                    && !UNTYPED.matcher(known.getFirst()).matches()) {
                throw otherType(object, known.getFirst(), elementType);
            }
            return requested;
        }
        if (known.isEmpty() && object.used() && !registered.isEmpty()) {
            // Recording this list could lock out the program that wrote the data.
            warnings.accept(missing(object));
            return known;
        }
        List<String> normalized = known.stream().map(ClassEntry::normalized).toList();
        List<String> resolved = new ArrayList<>(known);
        for (int i = 0; i < registered.size(); i++) {
            String name = normalized(registered.get(i));
            if (i < known.size() && normalized.get(i).equals(name)) {
                continue;
            }
            if (normalized.contains(name)) {
                throw moved(object, known, i, normalized.indexOf(name));
            }
            if (i < known.size()) {
                throw otherClass(object, known, i);
            }
            resolved.add(registered.get(i));
        }
        return startsWith(known, requested)
                ? resolved
                : requested; // the state machine rejects settings that contradict it
    }

    /** Replaces names that differ from the recorded ones only in how a nested class or an array is written. */
    static List<String> spelledAs(List<String> recorded, List<String> names) {
        List<String> spelled = new ArrayList<>(names);
        for (int i = 0; i < Math.min(recorded.size(), names.size()); i++) {
            if (normalized(recorded.get(i)).equals(normalized(names.get(i)))) {
                spelled.set(i, recorded.get(i));
            }
        }
        return spelled;
    }

    private static boolean isRename(String entry) {
        return entry.contains("=");
    }

    /** Ignores packages, because programs that exchange JSON often have their own copy of a class. */
    private static boolean includes(List<String> names, String type) {
        return names.stream().anyMatch(name -> simpleName(name).equals(simpleName(type)));
    }

    private static String simpleName(String name) {
        String normalized = normalized(name);
        return normalized.substring(normalized.lastIndexOf('.') + 1);
    }

    private ConfigurationException otherType(RecordedSettings object, String recorded, String type) {
        return new ConfigurationException(Printable.message(object.kind() + " " + object.name() + ": the codec is for "
                + type + ", but " + setting + " names " + recorded + ", so objects would be read as another class."
                + " Use that class. If this one stands for it, declare that: Codecs.withClassNames(codec, List.of(\""
                + recorded + "\"))"));
    }

    private static boolean startsWith(List<String> list, List<String> prefix) {
        return list.size() >= prefix.size() && list.subList(0, prefix.size()).equals(prefix);
    }

    private ConfigurationException moved(RecordedSettings object, List<String> known, int inCodec, int inCluster) {
        return new ConfigurationException(Printable.message(object.kind() + " " + object.name() + ": the codec has "
                + registered.get(inCodec) + " at position " + (inCodec + 1) + ", but " + setting
                + " has it at position "
                + (inCluster + 1)
                + ", so objects would be read as another class. Use this order, and add new classes at the end: "
                + String.join(", ", known)));
    }

    private ConfigurationException otherClass(RecordedSettings object, List<String> known, int position) {
        return new ConfigurationException(Printable.message(object.kind() + " " + object.name() + ": the codec has "
                + registered.get(position) + " at position " + (position + 1) + ", but " + setting + " has "
                + known.get(position) + " there, so objects would be read as another class. If the class was renamed,"
                + " pass the former name to Codecs.withClassNames. Otherwise add it at the end of this list: "
                + String.join(", ", known)));
    }

    private String missing(RecordedSettings object) {
        return object.kind() + "=" + object.name() + ": " + setting
                + " is not set, so a program with another class order cannot be detected. If this program has the right order,"
                + " name the classes in its settings, or run: ngrid:" + object.kind() + "-set --"
                + setting.replace('.', '-') + " '" + String.join(",", registered) + "' " + object.name();
    }
}

package io.ngrid.architecture.values;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.ngrid.api.Codec;
import io.ngrid.api.CodecException;
import io.ngrid.api.Codecs;
import io.ngrid.json.JsonCodecs;
import java.io.IOException;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * What one release has stored for one of the {@link Samples}. It also runs with the jars of each release from 1.9.0.
 *
 * @param name the name of the sample
 * @param state the content of the value, as {@code PATH=TEXT}
 * @param classes the class list of {@code kryo}
 * @param forms the bytes in each form that the release accepts
 */
record Golden(String release, String name, List<String> state, List<String> classes, Map<Form, byte[]> forms) {
    private static final String SEPARATOR = " | ";

    enum Form {
        JSON,
        JSON_KEY,
        KRYO,
        KRYO_KEY;

        boolean isJson() {
            return this == JSON || this == JSON_KEY;
        }
    }

    /** Writes the file that the argument names, with the release on the class path. */
    public static void main(String[] arguments) throws IOException, ReflectiveOperationException {
        write(Path.of(arguments[0]));
    }

    static void write(Path file) throws IOException, ReflectiveOperationException {
        List<String> blocks = new ArrayList<>();
        for (Map.Entry<String, Object> each : Samples.all().entrySet()) {
            Object sample = each.getValue();
            List<String> state = new ArrayList<>();
            Set<String> classes = new TreeSet<>();
            describe("", sample, state, classes);
            Golden golden = new Golden("", each.getKey(), state, List.copyOf(classes), Map.of());
            StringBuilder block = new StringBuilder("sample " + golden.name + "\nstate " + String.join(SEPARATOR, state)
                    + "\nclasses " + String.join(SEPARATOR, classes) + "\n");
            for (Form form : Form.values()) {
                byte[] bytes;
                try {
                    bytes = golden.codec(form).encode(sample);
                } catch (CodecException e) {
                    continue; // no application can have stored it in this form
                }
                block.append(form).append(' ');
                block.append(
                        form.isJson()
                                ? new String(bytes, UTF_8)
                                : HexFormat.of().formatHex(bytes));
                block.append('\n');
            }
            blocks.add(block.toString());
        }
        Files.writeString(file, String.join("\n", blocks));
    }

    static List<Golden> read(Path file) throws IOException {
        String release = String.valueOf(file.getFileName()).replace(".txt", "");
        List<Golden> all = new ArrayList<>();
        for (String block : Files.readString(file).split("\n\n", -1)) {
            List<String[]> lines = block.lines().map(line -> line.split(" ", 2)).toList();
            Map<Form, byte[]> forms = new LinkedHashMap<>();
            for (String[] line : lines.subList(3, lines.size())) {
                Form form = Form.valueOf(line[0]);
                forms.put(
                        form,
                        form.isJson() ? line[1].getBytes(UTF_8) : HexFormat.of().parseHex(line[1]));
            }
            all.add(new Golden(release, lines.get(0)[1], items(lines.get(1)[1]), items(lines.get(2)[1]), forms));
        }
        return all;
    }

    private static List<String> items(String line) {
        return List.of(line.split(" \\| ", -1));
    }

    /** Returns the codec of a program that was written for the release. */
    @SuppressWarnings("unchecked") // it is used only for objects of the type
    Codec<Object> codec(Form form) throws ClassNotFoundException {
        List<Class<?>> listed = new ArrayList<>();
        for (String each : classes) {
            listed.add(Class.forName(each));
        }
        Codec<Object> codec = form.isJson()
                ? (Codec<Object>) JsonCodecs.of(Class.forName(name.replace(" bare", "")))
                : Codecs.kryo(Golden.class.getClassLoader(), listed.toArray(Class<?>[]::new));
        return form == Form.JSON_KEY || form == Form.KRYO_KEY ? codec.forKeys() : codec;
    }

    /** Unlike {@code equals}, the result covers the content of arrays, and can be compared between releases. */
    static List<String> stateOf(Object value) throws IllegalAccessException {
        List<String> state = new ArrayList<>();
        describe("", value, state, new TreeSet<>());
        return state;
    }

    private static void describe(String path, @Nullable Object value, List<String> state, Set<String> classes)
            throws IllegalAccessException {
        if (value instanceof Enum<?> constant) {
            classes.add(constant.getDeclaringClass().getName());
            state.add(path + "=" + constant.name());
        } else if (value instanceof Optional<?> optional) {
            describe(path, optional.orElse(null), state, classes);
        } else if (value instanceof Collection<?> elements && !elements.isEmpty()) {
            int index = 0;
            for (Object element : elements) {
                describe(path + "/" + index++, element, state, classes);
            }
        } else if (value instanceof Map<?, ?> map && !map.isEmpty()) {
            for (Map.Entry<?, ?> entry : new TreeMap<>(map).entrySet()) {
                describe(path + "/" + entry.getKey(), entry.getValue(), state, classes);
            }
        } else if (value != null && value.getClass().getName().startsWith("io.ngrid.")) {
            classes.add(value.getClass().getName());
            for (Field field : value.getClass().getDeclaredFields()) {
                if (!Modifier.isStatic(field.getModifiers())) {
                    field.setAccessible(true);
                    describe(path + "/" + field.getName(), field.get(value), state, classes);
                }
            }
        } else {
            state.add(
                    path + "=" + (value instanceof byte[] bytes ? HexFormat.of().formatHex(bytes) : value));
        }
    }

    @Override
    public String toString() {
        return name + " of " + release;
    }
}

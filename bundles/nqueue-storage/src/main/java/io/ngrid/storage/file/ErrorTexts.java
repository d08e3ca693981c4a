package io.ngrid.storage.file;

import io.ngrid.spi.storage.Shortage;
import java.io.FileInputStream;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Recognizes resource shortages by their error message. Java does not expose {@code errno}, only the result of
 * {@code strerror}, which glibc translates. This class reads the same message catalogs. Probing the resource instead
 * would miss a shortage that has just ended.
 */
final class ErrorTexts {
    private static final int CATALOG_MAGIC = 0x950412de;
    private static final Pattern CHARSET = Pattern.compile("charset=([\\w-]+)");
    private static final Pattern LOCALE = Pattern.compile("([a-z]{2,3})(_[A-Z]{2})?([.@].*)?");

    private final Map<String, Shortage> texts = new HashMap<>();
    private boolean complete = true;

    ErrorTexts(Map<String, String> environment, List<Path> catalogRoots) {
        for (Shortage shortage : Shortage.values()) {
            texts.putIfAbsent(shortage.text(), shortage);
        }
        for (String language : languages(environment)) {
            for (Path root : catalogRoots) {
                load(root.resolve(language).resolve("LC_MESSAGES/libc.mo"));
            }
        }
        texts.put("No file descriptors available", Shortage.PROCESS_FILES); // musl
        texts.put("Quota exceeded", Shortage.QUOTA); // musl
        texts.put("Out of memory", Shortage.MEMORY); // musl
        texts.put("Disc quota exceeded", Shortage.QUOTA); // BSD, macOS
        texts.put("There is not enough space on the disk", Shortage.SPACE); // Windows
    }

    static ErrorTexts ofProcess() {
        return new ErrorTexts(
                System.getenv(), List.of(Path.of("/usr/share/locale"), Path.of("/usr/share/locale-langpack")));
    }

    /** False if a catalog exists but could not be read, possibly because of a shortage. */
    boolean isComplete() {
        return complete;
    }

    /** Compares only the reason, because a path may contain any text. */
    @Nullable
    Shortage find(IOException e) {
        String reason = e instanceof FileSystemException failure ? failure.getReason() : e.getMessage();
        if (reason != null && e instanceof FileNotFoundException) {
            for (Map.Entry<String, Shortage> text : texts.entrySet()) {
                if (reason.endsWith(" (" + text.getKey() + ")")) {
                    return text.getValue();
                }
            }
        }
        return texts.get(reason);
    }

    private static Set<String> languages(Map<String, String> environment) {
        Set<String> languages = new TreeSet<>();
        for (String variable : List.of("LANGUAGE", "LC_ALL", "LC_MESSAGES", "LANG")) {
            for (String name : environment.getOrDefault(variable, "").split(":", -1)) {
                Matcher locale = LOCALE.matcher(name);
                if (locale.matches()) {
                    languages.add(locale.group(1));
                    languages.add(locale.group(1) + Objects.toString(locale.group(2), ""));
                }
            }
        }
        return languages;
    }

    private void load(Path catalog) {
        if (!Files.isReadable(catalog)) {
            return;
        }
        try (InputStream in = new FileInputStream(catalog.toFile())) {
            addTranslations(ByteBuffer.wrap(in.readAllBytes()));
        } catch (IOException e) {
            complete = false;
        } catch (IndexOutOfBoundsException | IllegalArgumentException e) {
            // The C library cannot use a malformed catalog either.
        }
    }

    /** The header of a GNU MO file has the number of strings and the offsets of two tables: originals and translations. */
    private void addTranslations(ByteBuffer catalog) {
        if (catalog.getInt(0) != CATALOG_MAGIC) {
            catalog.order(ByteOrder.LITTLE_ENDIAN);
        }
        int count = catalog.getInt(8);
        int originals = catalog.getInt(12);
        int translations = catalog.getInt(16);
        Matcher declared = CHARSET.matcher(string(catalog, translations, 0, StandardCharsets.US_ASCII));
        Charset charset = declared.find() ? Charset.forName(declared.group(1)) : StandardCharsets.UTF_8;
        for (int i = 0; i < count; i++) {
            Shortage shortage = texts.get(string(catalog, originals, i, charset));
            if (shortage != null) {
                texts.putIfAbsent(string(catalog, translations, i, charset), shortage);
            }
        }
    }

    private static String string(ByteBuffer catalog, int table, int index, Charset charset) {
        int entry = table + 2 * Integer.BYTES * index;
        return charset.decode(catalog.slice(catalog.getInt(entry + Integer.BYTES), catalog.getInt(entry)))
                .toString();
    }
}

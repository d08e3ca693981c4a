package io.ngrid.storage.file;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.spi.storage.Shortage;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ErrorTextsTest {
    private static final String TRANSLATED = "Gerät ist voll";

    @TempDir
    Path catalogs;

    private ErrorTexts texts(Map<String, String> environment) {
        return new ErrorTexts(environment, List.of(catalogs));
    }

    /** A GNU MO file in Latin-1 with its header entry and one translation. */
    private static byte[] catalog(ByteOrder order) {
        List<String> strings =
                List.of("", Shortage.SPACE.text(), "Content-Type: text/plain; charset=ISO-8859-1\n", TRANSLATED);
        ByteBuffer out = ByteBuffer.allocate(256).order(order);
        out.putInt(0x950412de).putInt(0).putInt(2).putInt(28).putInt(44).putLong(0);
        int offset = 60;
        for (String string : strings) {
            byte[] bytes = string.getBytes(ISO_8859_1);
            out.putInt(bytes.length).putInt(offset).put(offset, bytes);
            offset += bytes.length + 1;
        }
        return Arrays.copyOf(out.array(), offset);
    }

    private void install(String language, byte[] catalog) throws IOException {
        Files.write(
                Files.createDirectories(catalogs.resolve(language + "/LC_MESSAGES"))
                        .resolve("libc.mo"),
                catalog);
    }

    @ParameterizedTest
    @CsvSource({
        "No space left on device, SPACE",
        "Disk quota exceeded, QUOTA",
        "Too many open files, PROCESS_FILES",
        "Too many open files in system, SYSTEM_FILES",
        "Cannot allocate memory, MEMORY",
        "No file descriptors available, PROCESS_FILES",
        "Input/output error,",
        "Read-only file system,"
    })
    void recognizesMessageInEveryExceptionType(String text, Shortage expected) {
        ErrorTexts texts = texts(Map.of());

        assertThat(texts.find(new IOException(text))).isEqualTo(expected);
        assertThat(texts.find(new FileSystemException("/data/f", null, text))).isEqualTo(expected);
        assertThat(texts.find(new FileNotFoundException("/data/f (" + text + ")")))
                .isEqualTo(expected);
    }

    @Test
    void doesNotMistakePathForReason() {
        ErrorTexts texts = texts(Map.of());

        assertThat(texts.find(new NoSuchFileException("Too many open files"))).isNull();
        assertThat(texts.find(new FileNotFoundException("/f (Too many open files) (Permission denied)")))
                .isNull();
        assertThat(texts.find(new IOException())).isNull();
    }

    @ParameterizedTest
    @CsvSource({
        "LANG, de_DE.UTF-8, de, true",
        "LC_ALL, de_AT@euro, de_AT, false",
        "LC_MESSAGES, de, de, true",
        "LANGUAGE, fr:de, de, false"
    })
    void readsTranslationFromLocaleCatalog(String variable, String value, String language, boolean bigEndian)
            throws IOException {
        install(language, catalog(bigEndian ? ByteOrder.BIG_ENDIAN : ByteOrder.LITTLE_ENDIAN));

        assertThat(texts(Map.of(variable, value)).find(new IOException(TRANSLATED)))
                .isEqualTo(Shortage.SPACE);
        assertThat(texts(Map.of(variable, "C")).find(new IOException(TRANSLATED)))
                .isNull();
    }

    @Test
    void malformedCatalogKeepsEnglishMessages() throws IOException {
        byte[] intact = catalog(ByteOrder.LITTLE_ENDIAN);
        for (int at = 0; at < intact.length; at++) {
            byte[] damaged = intact.clone();
            damaged[at] ^= (byte) 0xff;
            for (byte[] catalog : List.of(damaged, Arrays.copyOf(intact, at))) {
                install("de", catalog);
                ErrorTexts texts = texts(Map.of("LANG", "de"));

                assertThat(texts.isComplete()).isTrue();
                assertThat(texts.find(new IOException(Shortage.SPACE.text()))).isEqualTo(Shortage.SPACE);
            }
        }
    }

    @Test
    void reportsUnreadableCatalog() throws IOException {
        Files.createDirectories(catalogs.resolve("de/LC_MESSAGES/libc.mo"));

        assertThat(texts(Map.of("LANG", "de")).isComplete()).isFalse();
    }
}

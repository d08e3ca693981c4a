package io.ngrid.storage.file;

import io.ngrid.api.Printable;
import io.ngrid.spi.storage.Shortage;
import io.ngrid.spi.storage.ShortageException;
import java.io.File;
import java.io.FileInputStream;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/** Distinguishes resource shortages [D3] from other file system errors. Never applied to fsync errors [D1]. */
final class ShortageClassifier {
    private static final long NEARLY_FULL_BYTES = 1 << 20;
    private static final File NULL_DEVICE = new File("/dev/null");

    /** Loaded in advance, because reading a catalog needs a file descriptor. */
    private static volatile ErrorTexts texts = ErrorTexts.ofProcess();

    static {
        // Loading a class may need a descriptor too, and the JVM never retries a failed attempt.
        IOException unused = wrap(Shortage.SPACE, new IOException(), Path.of(""));
    }

    private final Path root;

    ShortageClassifier(Path root) {
        this.root = root;
        completeTexts();
    }

    private static void completeTexts() {
        if (!texts.isComplete()) {
            texts = ErrorTexts.ofProcess();
        }
    }

    /** Returns a {@link ShortageException} if the error is a shortage, and otherwise the error itself. */
    IOException classify(IOException e, Path path) {
        return wrap(texts.find(e), e, path);
    }

    /** Classifies the error of a write. */
    IOException ofWrite(IOException e, Path path) {
        Shortage shortage = texts.find(e);
        return wrap(shortage == null && mayBeTranslated(e) && isNearlyFull() ? Shortage.SPACE : shortage, e, path);
    }

    /** Classifies the error of opening or creating a file or directory. */
    IOException ofOpen(IOException e, Path path) {
        Shortage shortage = texts.find(e);
        if (shortage == Shortage.SPACE && root.toFile().getUsableSpace() >= NEARLY_FULL_BYTES) {
            return wrap(Shortage.INODES, e, path);
        }
        return shortage == null && mayBeTranslated(e) && lacksDescriptors()
                ? wrap(Shortage.PROCESS_FILES, e, path)
                : ofWrite(e, path);
    }

    /**
     * Probing is the fallback for translated messages that are in no catalog, as on Windows. Errors with a specific
     * exception type need no probe.
     */
    private static boolean mayBeTranslated(IOException e) {
        boolean untyped = e.getClass() == IOException.class
                || e.getClass() == FileSystemException.class
                || e instanceof FileNotFoundException;
        return untyped && !"en".equals(System.getProperty("user.language"));
    }

    private boolean isNearlyFull() {
        File directory = root.toFile();
        return directory.getTotalSpace() > 0 && directory.getUsableSpace() < NEARLY_FULL_BYTES;
    }

    private static boolean lacksDescriptors() {
        try {
            new FileInputStream(NULL_DEVICE).close();
            return false;
        } catch (IOException e) {
            return NULL_DEVICE.canRead();
        }
    }

    private static IOException wrap(@Nullable Shortage shortage, IOException e, Path path) {
        return shortage == null ? e : new ShortageException(shortage, Printable.of(path), e);
    }
}

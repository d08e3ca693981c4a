package io.ngrid.storage;

import io.ngrid.api.Printable;
import io.ngrid.spi.settings.UserPaths;
import io.ngrid.spi.storage.FileCheck;
import io.ngrid.spi.storage.StorageReport;
import io.ngrid.spi.storage.UnfinishedException;
import io.ngrid.storage.backup.BackupCheck;
import io.ngrid.storage.backup.Manifest;
import io.ngrid.storage.file.NioDisk;
import io.ngrid.storage.node.DirectoryCheck;
import io.ngrid.storage.node.IdentityFile;
import io.ngrid.storage.node.NodeGroup;
import io.ngrid.storage.node.NodeStorage;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * Verifies a backup or the data directory of a stopped node without modifying it:
 * {@code java -cp ... io.ngrid.storage.VerifyDirectory DIRECTORY}. The last line of output is {@code verify: OK ...},
 * {@code verify: INCOMPLETE ...}, {@code verify: CORRUPT ...} or {@code verify: FAILED ...}. The exit code is 0 only
 * for OK.
 */
public final class VerifyDirectory {
    private static final List<String> COLUMNS = List.of("File", "Content", "Records", "Bytes", "Verdict", "Note");

    private VerifyDirectory() {}

    /**
     * Runs the verification.
     *
     * @param arguments the path of the directory
     */
    public static void main(String[] arguments) {
        System.exit(run(arguments, Boolean.getBoolean("ngrid.terminal"), System.out, System.err) ? 0 : 1);
    }

    /** Returns true if the directory is intact and lacks no element. */
    static boolean run(String[] arguments, boolean onTerminal, PrintStream out, PrintStream err) {
        if (arguments.length != 1 || arguments[0].startsWith("-")) {
            out.println(
                    "verify: FAILED usage: one argument, the data directory of a node that is not running, or a backup");
            return false;
        }
        Progress progress = new Progress(onTerminal, err);
        try {
            List<String> warnings = new ArrayList<>();
            StorageReport report = verify(UserPaths.of(arguments[0]), progress, warnings::add);
            progress.clear();
            print(report, warnings, out);
            return report.corrupt() == 0 && warnings.isEmpty();
        } catch (IOException | IllegalArgumentException | UnfinishedException e) {
            progress.clear();
            out.println("verify: FAILED " + Printable.message(e.getMessage()));
            return false;
        }
    }

    private static StorageReport verify(Path directory, Consumer<String> onFile, Consumer<String> warnings)
            throws IOException {
        if (!Files.isDirectory(directory)) {
            throw new IOException(directory + (Files.exists(directory) ? " is a file" : " does not exist")
                    + ": specify a node's data directory");
        }
        try (NioDisk disk = NioDisk.readOnly(directory)) {
            if (disk.exists(Manifest.NAME)) {
                return new StorageReport(BackupCheck.filesWithCounts(disk, onFile, warnings));
            }
            if (!DirectoryCheck.isNodeDirectory(disk)) {
                boolean isQueue = disk.exists(QueueCore.CURSOR);
                throw new IOException(directory + " is not a node's data directory: it contains neither "
                        + IdentityFile.NAME + " nor " + NodeGroup.DIRECTORY
                        + (isQueue ? "; it is an NQueue directory, so use NQueue.verify" : ""));
            }
            if (disk.exists(NodeStorage.LOCK) && !disk.lock(NodeStorage.LOCK)) {
                throw new IOException(directory + " is in use: stop the node, or run ngrid:log-verify on it");
            }
            return new DirectoryCheck(disk, onFile).verifyOffline().report();
        }
    }

    private static void print(StorageReport report, List<String> warnings, PrintStream out) {
        int[] widths = COLUMNS.stream().mapToInt(String::length).toArray();
        List<List<String>> rows =
                report.files().stream().map(VerifyDirectory::row).toList();
        for (List<String> row : rows) {
            for (int i = 0; i < widths.length; i++) {
                widths[i] = Math.max(widths[i], row.get(i).length());
            }
        }
        print(COLUMNS, widths, out);
        rows.forEach(row -> print(row, widths, out));
        boolean isBackup = report.files().getFirst().file().equals(Manifest.NAME);
        if (report.corrupt() > 0) {
            out.println(
                    isBackup
                            ? "This backup is damaged. Use another one, or salvage its intact data with bin/ngrid-export."
                            : report.advice(false));
        }
        warnings.forEach(warning -> out.println(Printable.of(warning)));
        out.println(report.summary(warnings.isEmpty()));
    }

    private static List<String> row(FileCheck check) {
        return List.of(
                Printable.of(check.file()),
                check.content(),
                String.valueOf(check.records()),
                String.valueOf(check.bytes()),
                check.verdict().toString(),
                Printable.of(check.note()));
    }

    private static void print(List<String> row, int[] widths, PrintStream out) {
        StringBuilder line = new StringBuilder();
        for (int i = 0; i < widths.length; i++) {
            boolean number = i == 2 || i == 3;
            String cell = row.get(i);
            String spaces = " ".repeat(widths[i] - cell.length());
            line.append(number ? spaces + cell : cell + spaces).append("  ");
        }
        out.println(line.toString().stripTrailing());
    }

    /** A single progress line that is overwritten in place. Shown only on a terminal. */
    private static final class Progress implements Consumer<String> {
        private static final String CLEAR = "\r\u001b[K";

        private final boolean enabled;
        private final PrintStream err;

        Progress(boolean enabled, PrintStream err) {
            this.enabled = enabled;
            this.err = err;
        }

        @Override
        public void accept(String file) {
            if (enabled) {
                err.print(CLEAR + "reading " + Printable.of(file));
                err.flush();
            }
        }

        void clear() {
            if (enabled) {
                err.print(CLEAR);
                err.flush();
            }
        }
    }
}

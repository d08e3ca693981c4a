package io.ngrid.benchmarks;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import jdk.jfr.Recording;
import jdk.jfr.consumer.RecordedEvent;
import jdk.jfr.consumer.RecordingFile;

/**
 * The disk cost of one element. Bytes are counted at the block device, after a sync, so nothing else may write to that
 * device during the measurement. ({@code write_bytes} in {@code /proc/self/io} would count a whole large folio when
 * only one of its pages is written.) Fsyncs are those that Flight Recorder observed plus those that the store's native
 * code reports. Closing the store is included.
 *
 * @param bytes bytes written per element, or NaN if the system does not report them
 * @param syncs fsyncs per element
 */
record Cost(double bytes, double syncs) {
    private static final Path DEVICES = Path.of("/sys/dev/block");
    private static final int SECTOR = 512;
    private static final int SECTORS_WRITTEN = 6; // see Documentation/block/stat in Linux

    private static final long MAX_SYNCHRONOUS_ELEMENTS = 200;

    static Cost of(Contender contender, Load load, long requested, Workspace workspace) throws Exception {
        long elements = contender.syncingWrites() ? Math.min(requested, MAX_SYNCHRONOUS_ELEMENTS) : requested;
        Path directory = workspace.newDirectory();
        try {
            double before = writtenBytes(workspace.root());
            long done = append(contender, load, elements, directory)[0];
            double bytes = (writtenBytes(workspace.root()) - before) / done;
            Workspace.delete(directory);
            return new Cost(bytes, syncs(contender, load, elements, directory));
        } finally {
            Workspace.delete(directory);
        }
    }

    private static double syncs(Contender contender, Load load, long elements, Path directory) throws Exception {
        Path events = recordingFile(directory);
        try (Recording recording = new Recording()) {
            recording.enable("jdk.FileForce").withoutThreshold().withoutStackTrace();
            if (contender.syncingWrites()) {
                recording.enable("jdk.FileWrite").withoutThreshold().withoutStackTrace();
            }
            recording.start();
            long[] done = append(contender, load, elements, directory);
            recording.stop();
            recording.dump(events);
            long seen = 0;
            try (RecordingFile file = new RecordingFile(events)) {
                while (file.hasMoreEvents()) {
                    RecordedEvent event = file.readEvent();
                    seen += event.getEventType().getName().startsWith("jdk.File") ? 1 : 0;
                }
            }
            return (double) (seen + done[1]) / done[0];
        } finally {
            Files.deleteIfExists(events);
        }
    }

    private static Path recordingFile(Path directory) {
        return directory.resolveSibling(directory.getFileName() + ".jfr");
    }

    /** Returns the number of elements and the number of native fsyncs. */
    private static long[] append(Contender contender, Load load, long elements, Path directory) throws Exception {
        try (Store store = contender.opener().open(directory)) {
            long done = load.count(store, elements).elements();
            return new long[] {done, store.nativeSyncs()};
        }
    }

    /** Bytes written to the device after syncing the page cache, or NaN if there are no statistics, as on tmpfs. */
    private static double writtenBytes(Path directory) throws IOException, InterruptedException {
        if (!Files.exists(DEVICES)) {
            return Double.NaN;
        }
        long device = (Long) Files.getAttribute(directory, "unix:dev");
        Path statistics = DEVICES.resolve((device >> 8) + ":" + (device & 0xff)).resolve("stat");
        if (!Files.isReadable(statistics)) {
            return Double.NaN;
        }
        new ProcessBuilder("sync", "--file-system", directory.toString())
                .start()
                .waitFor();
        return Double.parseDouble(Files.readString(statistics).strip().split(" +")[SECTORS_WRITTEN]) * SECTOR;
    }
}

package io.ngrid.storage.node;

import io.ngrid.api.Printable;
import io.ngrid.spi.ClusterId;
import io.ngrid.spi.storage.CorruptionException;
import io.ngrid.spi.storage.Disk;
import io.ngrid.spi.storage.Identity;
import io.ngrid.spi.storage.KeptCopy;
import io.ngrid.spi.storage.KeptCopy.Origin;
import io.ngrid.storage.file.Segments;
import io.ngrid.storage.file.StorageFailures;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The subdirectories of {@linkplain KeptCopy kept files}. A refill creates those named {@code kept-*} [D2], which older releases ignore. */
final class KeptDirectories {
    private static final String PREFIX = Origin.REFILL.prefix();

    /** The log abbreviates storage IDs to this length. */
    private static final int ID_LENGTH = 8;

    private static final Pattern NAME = Pattern.compile(PREFIX + "[0-9a-f]{" + ID_LENGTH + "}(-[0-9]+)?");

    /** Any other name is an operator's or the file system's. */
    private static final Pattern OWN_NAME = Pattern.compile("[\\w-]+");

    private KeptDirectories() {}

    static boolean isKept(String path) {
        return NAME.matcher(path).matches();
    }

    /**
     * Moves the group, if it exists, next to a copy of its identity. One rename moves all data, so a crash leaves a complete data
     * directory in one of the two places.
     */
    static void moveGroup(Disk disk, Identity identity) throws IOException {
        if (!disk.exists(NodeGroup.DIRECTORY)) {
            return;
        }
        String first = PREFIX + identity.storage().toString().substring(0, ID_LENGTH);
        String directory = first;
        for (int number = 2; disk.exists(group(directory)); number++) { // the same storage can be rolled back twice
            directory = first + "-" + number;
        }
        disk.delete(
                Segments.path(NodeGroup.DIRECTORY, Reserve.FILE)); // it has no data, and the new copy needs its space
        disk.createDirectory(directory);
        StorageFailures.forceDirectory(disk, "");
        IdentityFile.write(disk, directory, identity);
        StorageFailures.rename(disk, directory, NodeGroup.DIRECTORY, group(directory));
        StorageFailures.forceDirectory(disk, "");
    }

    static List<KeptCopy> list(Disk disk) throws IOException {
        List<KeptCopy> copies = new ArrayList<>();
        for (String name : disk.list("")) {
            if (isKept(name)) {
                if (entries(disk, name)
                        .map(names -> names.contains(NodeGroup.DIRECTORY))
                        .orElse(true)) {
                    copies.add(new KeptCopy(name, Origin.REFILL, cluster(disk, name)));
                }
            } else if (name.startsWith(Origin.SETUP.prefix())) {
                addUnlessEmpty(disk, "", name, Origin.SETUP, copies);
            } else if (name.equals(Origin.UNCONFIRMED.prefix())) {
                addUnlessEmpty(disk, "", name, Origin.UNCONFIRMED, copies);
            } else if (name.equals(Origin.RECOVERY.prefix())
                    && !disk.isLink(name)) { // a link can lead to any node's data
                for (String cluster : entries(disk, name).orElse(List.of())) {
                    addUnlessEmpty(disk, name, cluster, Origin.RECOVERY, copies);
                }
            }
        }
        return List.copyOf(copies);
    }

    private static void addUnlessEmpty(Disk disk, String parent, String name, Origin origin, List<KeptCopy> copies) {
        String path = Segments.path(parent, name);
        if (OWN_NAME.matcher(name).matches()
                && entries(disk, path).map(names -> !names.isEmpty()).orElse(true)) {
            copies.add(new KeptCopy(path, origin, null));
        }
    }

    /** Returns empty if the directory cannot be read. It may still hold data, and must not hide the others. */
    private static Optional<List<String>> entries(Disk disk, String path) {
        try {
            return Optional.of(disk.list(path));
        } catch (IOException e) {
            StorageFailures.rethrowShortage(disk, "list " + path, e);
            return Optional.empty();
        }
    }

    private static @Nullable ClusterId cluster(Disk disk, String directory) {
        try {
            Identity identity = IdentityFile.read(disk, directory);
            return identity == null ? null : identity.cluster();
        } catch (CorruptionException | IOException e) {
            StorageFailures.rethrowShortage(disk, "read " + directory, e);
            return null;
        }
    }

    /** The identity goes last, because the remains of an interrupted deletion are deleted automatically only if their cluster is known. */
    static void delete(Disk disk, String directory, Consumer<String> onFile) throws IOException {
        List<String> names = list(disk).stream().map(KeptCopy::directory).toList();
        if (!names.contains(directory)) {
            throw new IllegalArgumentException(
                    "nothing was deleted: " + disk.root() + " has no kept files named " + Printable.value(directory)
                            + "; use the node that ngrid:findings names"
                            + (names.isEmpty() ? "" : ". This node keeps other files, in " + String.join(", ", names)));
        }
        if (!disk.isLink(directory) && disk.exists(group(directory))) {
            deleteInSteps(disk, group(directory), onFile);
            StorageFailures.forceDirectory(disk, directory);
        }
        Segments.deleteTree(disk, directory);
    }

    /** Unlike {@link Segments#deleteTree}, this can be aborted, so that a large copy does not delay the node's stop. */
    private static void deleteInSteps(Disk disk, String path, Consumer<String> onFile) throws IOException {
        onFile.accept(path);
        disk.deleteInvalidNames(path);
        List<String> names = disk.isLink(path) ? List.of() : disk.list(path);
        for (String name : names) {
            deleteInSteps(disk, Segments.path(path, name), onFile);
        }
        if (!names.isEmpty()) {
            StorageFailures.forceDirectory(disk, path);
        }
        disk.delete(path);
    }

    private static String group(String directory) {
        return Segments.path(directory, NodeGroup.DIRECTORY);
    }
}

package io.ngrid.spi.settings;

import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The files of one kind that have one name.
 *
 * @param files in the order of their file names
 * @param <D> what a file declares
 */
public record Declaration<D>(List<Version<D>> files, Status status) {
    /** What the files may do to the settings that the cluster stores. */
    public enum Status {
        /** The only file may create and change the object. */
        SETTLED,
        /** The only file may be half-written, so it may only create the object. */
        NEW,
        /** A file that Karaf has not delivered yet may have the same name. */
        WAITING,
        /** Several files have the name, or had it a moment ago. */
        SHARED,
        /** No file is valid. */
        REFUSED
    }

    /**
     * One version of a file.
     *
     * @param content null if it is invalid
     */
    public record Version<D>(
            String pid,
            @Nullable String name,
            ConfigFile file,
            @Nullable D content) {}

    /** Returns the first valid file. */
    public Optional<Version<D>> first() {
        return files.stream().filter(file -> file.content() != null).findFirst();
    }
}

package io.ngrid.launcher;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.AclEntry;
import java.nio.file.attribute.AclEntryPermission;
import java.nio.file.attribute.AclEntryType;
import java.nio.file.attribute.AclFileAttributeView;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Replaces the placeholder in the distribution's {@code users.properties} with a random password for the user {@code karaf}.
 *
 * <p>The placeholder is a comment, so nothing can log in as that user if this step fails. The password has a prefix, by which
 * {@code ngrid-run} and the Dockerfile distinguish it from one that an operator has chosen.
 */
public final class AdminPassword {
    /** It also matches without the comment sign, or removing that sign would create a known password. */
    private static final Pattern PLACEHOLDER = Pattern.compile("(?m)^[# \t]*karaf[ \t]*=[ \t]*GENERATED(?=,)");

    private static final Pattern USER = Pattern.compile("(?m)^[ \t]*karaf[ \t=:](?![ \t=]*GENERATED,)");

    private AdminPassword() {}

    /**
     * Exits with status 1 if the password is needed and cannot be written.
     *
     * @param args the path of {@code users.properties}
     */
    public static void main(String[] args) {
        try {
            generate(Path.of(args[0]));
        } catch (IOException e) {
            System.err.println(e.getMessage());
            System.exit(1);
        }
    }

    /** Keeps the text if the file lacks the placeholder, or defines the user in another line. */
    static void generate(Path users) throws IOException {
        try {
            if (Files.exists(users) && needsPassword(Files.readString(users, ISO_8859_1))) {
                generateUnderLock(users.toRealPath());
            }
        } catch (IOException e) {
            throw new IOException(
                    "cannot generate the password of the user karaf in " + users + " (" + e
                            + "); let this user read the file and write its directory, or enter a password in the file",
                    e);
        }
        hideFromOthers(users);
    }

    /** The shipped file is readable by all, and an operator may have entered a password before the first start. */
    private static void hideFromOthers(Path users) throws IOException {
        PosixFileAttributeView view = Files.getFileAttributeView(users, PosixFileAttributeView.class);
        try {
            if (view != null) {
                Set<PosixFilePermission> permissions = view.readAttributes().permissions();
                if (permissions.remove(PosixFilePermission.OTHERS_READ)) {
                    view.setPermissions(permissions);
                }
            }
        } catch (FileSystemException e) {
            // The file is missing, read-only or another user's. Its owner has then chosen who reads it.
        }
    }

    private static boolean needsPassword(String text) {
        return PLACEHOLDER.matcher(text).find() && !USER.matcher(text).find();
    }

    /** Karaf takes its own lock later, so a second start could otherwise replace a password that is already in use. */
    private static void generateUnderLock(Path users) throws IOException {
        Path lock = users.resolveSibling(".users.properties.lock");
        try (FileChannel channel = FileChannel.open(lock, StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
            channel.lock();
            String text = Files.readString(users, ISO_8859_1);
            if (needsPassword(text)) {
                byte[] random = new byte[16];
                new SecureRandom().nextBytes(random);
                String line = "karaf = generated-" + HexFormat.of().formatHex(random);
                replace(users, PLACEHOLDER.matcher(text).replaceFirst(line));
            }
        }
        // A process that still waits for this lock will find the password.
        Files.deleteIfExists(lock);
    }

    /** A kill leaves either the old file or the new one. */
    private static void replace(Path users, String text) throws IOException {
        Path draft = users.resolveSibling(".users.properties.new");
        Files.deleteIfExists(draft);
        if (users.getFileSystem().supportedFileAttributeViews().contains("posix")) {
            Files.createFile(draft, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
            keepOwner(users, draft);
        } else {
            restrictToOwner(Files.createFile(draft));
        }
        Files.writeString(draft, text, ISO_8859_1, StandardOpenOption.WRITE, StandardOpenOption.SYNC);
        Files.move(draft, users, StandardCopyOption.ATOMIC_MOVE);
    }

    /** A trial as root must not lock out the user who owns the installation. */
    private static void keepOwner(Path users, Path draft) throws IOException {
        try {
            Files.setOwner(draft, Files.getOwner(users));
        } catch (FileSystemException e) {
            // Only root may give a file away. Any other user must own it, in order to read it.
        }
    }

    private static void restrictToOwner(Path file) throws IOException {
        AclFileAttributeView view = Files.getFileAttributeView(file, AclFileAttributeView.class);
        if (view != null) {
            view.setAcl(List.of(AclEntry.newBuilder()
                    .setType(AclEntryType.ALLOW)
                    .setPrincipal(view.getOwner())
                    .setPermissions(AclEntryPermission.values())
                    .build()));
        }
    }
}

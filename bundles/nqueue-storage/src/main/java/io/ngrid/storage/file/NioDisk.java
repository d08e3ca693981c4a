package io.ngrid.storage.file;

import io.ngrid.api.Printable;
import io.ngrid.spi.settings.UserPaths;
import io.ngrid.spi.storage.Disk;
import io.ngrid.spi.storage.DiskFile;
import io.ngrid.spi.storage.MissingFileException;
import io.ngrid.spi.storage.Shortage;
import io.ngrid.spi.storage.ShortageException;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.channels.AsynchronousFileChannel;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.AccessDeniedException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A {@link Disk} backed by the file system, with owner-only permissions. An interrupt closes a {@link FileChannel}, so
 * only internal threads that are never interrupted may call it [D4]. The exception is {@link DiskFile#write}, which
 * uses a {@link UninterruptibleWriter}.
 *
 * <p>Without POSIX permissions (on Windows), directories are not synced and files are not memory-mapped.
 */
public final class NioDisk implements Disk {
    private static final Pattern PATH = Pattern.compile("[A-Za-z0-9._-]{1,128}(/[A-Za-z0-9._-]{1,128})*");

    /**
     * The files locked through this class. Under POSIX, closing any descriptor of a file releases all of the process's
     * locks on it. A locked file is therefore never opened a second time, and a channel that finds the file already
     * locked in this process is never closed.
     */
    private static final Set<Path> LOCKED = ConcurrentHashMap.newKeySet();

    private static final List<FileChannel> RETAINED_CHANNELS = new CopyOnWriteArrayList<>();

    private final Path root;
    private final boolean posix;
    private final boolean readOnly;
    private final ShortageClassifier shortages;
    private final OpenFiles openFiles = new OpenFiles();
    private final MappedFileReclaimer mappedSpace = new MappedFileReclaimer();
    private @Nullable FileChannel lockChannel;
    private @Nullable Path lockedFile;

    /**
     * @param root the root directory, created if missing
     * @throws IOException if the directory cannot be created or is not writable
     */
    public NioDisk(Path root) throws IOException {
        this(root, isPosix(root));
    }

    /**
     * @param posix false to behave as on Windows
     */
    NioDisk(Path root, boolean posix) throws IOException {
        this(root, posix, false);
        try {
            createDurably(this.root);
        } catch (ShortageException e) {
            throw e;
        } catch (IOException e) {
            throw new IOException(
                    "data directory " + this.root + " cannot be created ("
                            + e.getClass().getSimpleName() + ": " + e.getMessage()
                            + "): create it or choose another one, and make it writable for the user that runs this process",
                    e);
        }
        if (!Files.isDirectory(this.root)) {
            throw new IOException("data directory " + this.root + " is a file: specify a directory");
        }
        if (!Files.isWritable(this.root) || !Files.isReadable(this.root)) {
            throw new AccessDeniedException("data directory " + this.root
                    + " is not writable: grant access to the user that runs this process");
        }
    }

    private NioDisk(Path root, boolean posix, boolean readOnly) {
        this.root = UserPaths.check(root).toAbsolutePath().normalize();
        this.posix = posix;
        this.readOnly = readOnly;
        this.shortages = new ShortageClassifier(this.root);
    }

    private static boolean isPosix(Path root) {
        return root.getFileSystem().supportedFileAttributeViews().contains("posix");
    }

    /** Returns a disk that rejects all modifications. Its lock is shared, not exclusive. */
    public static NioDisk readOnly(Path root) {
        return new NioDisk(root, isPosix(root), true);
    }

    @Override
    public DiskFile open(String path, boolean create) throws IOException {
        Path file = resolve(path);
        try {
            return openFile(file, create);
        } catch (IOException e) {
            throw shortages.ofOpen(e, file);
        }
    }

    private DiskFile openFile(Path file, boolean create) throws IOException {
        if (readOnly && !create) {
            return new NioFile(
                    file, FileChannel.open(file, StandardOpenOption.READ), null, false, shortages, openFiles);
        }
        checkWritable();
        Set<StandardOpenOption> options = create
                ? Set.of(StandardOpenOption.READ, StandardOpenOption.WRITE, StandardOpenOption.CREATE)
                : Set.of(StandardOpenOption.READ, StandardOpenOption.WRITE);
        FileChannel channel = FileChannel.open(file, options, permissions(create ? "rw-------" : null));
        if (posix) {
            // One descriptor serves both writes and fsyncs. The first open is needed because RandomAccessFile always
            // creates a missing file, cannot set permissions and has no typed errors.
            channel.close();
            RandomAccessFile shared = new RandomAccessFile(file.toFile(), "rw");
            return new NioFile(
                    file, shared.getChannel(), new UninterruptibleWriter.Direct(shared), true, shortages, openFiles);
        }
        try {
            return new NioFile(file, channel, new UninterruptibleWriter.Delegating(file), false, shortages, openFiles);
        } catch (IOException e) {
            channel.close();
            throw e;
        }
    }

    @Override
    public boolean exists(String path) throws IOException {
        return attributes(resolve(path)) != null;
    }

    /** Returns null only if the path is missing. {@link Files#exists} also reports a failed stat as a missing file. */
    private @Nullable BasicFileAttributes attributes(Path path, LinkOption... options) throws IOException {
        try {
            return Files.readAttributes(path, BasicFileAttributes.class, options);
        } catch (NoSuchFileException e) {
            return null;
        } catch (IOException e) {
            Path parent = path.getParent();
            if (parent != null && !isDirectory(parent)) {
                return null; // ENOTDIR has no exception type
            }
            throw shortages.classify(e, path);
        }
    }

    private boolean isDirectory(Path path) throws IOException {
        BasicFileAttributes found = attributes(path);
        return found != null && found.isDirectory();
    }

    @Override
    public List<String> list(String directory) throws IOException {
        Path path = resolve(directory);
        if (!isDirectory(path)) {
            return List.of();
        }
        try (Stream<Path> entries = Files.list(path)) {
            return entries.map(p -> p.getFileName().toString()).sorted().toList();
        } catch (UncheckedIOException e) {
            throw shortages.classify(Objects.requireNonNull(e.getCause()), path);
        } catch (IOException e) {
            throw shortages.ofOpen(e, path);
        }
    }

    @Override
    public void createDirectory(String directory) throws IOException {
        checkWritable();
        if (Files.notExists(root)) {
            throw missing(root);
        }
        createDirectories(resolve(directory));
    }

    private void createDirectories(Path directory) throws IOException {
        if (!Files.isDirectory(directory)) { // the usual case, which would otherwise cost an exception
            try {
                Files.createDirectories(directory, permissions("rwx------"));
            } catch (IOException e) {
                throw shortages.ofOpen(e, directory);
            }
        }
    }

    @Override
    public void rename(String from, String to) throws IOException {
        checkWritable();
        Path source = resolve(from);
        Path target = resolve(to);
        Map<OpenFiles.Entry, Path> moved = openFiles.detach(source);
        Map<OpenFiles.Entry, Path> replaced = openFiles.detach(target);
        try {
            mappedSpace.unlink(
                    target,
                    () -> Files.move(
                            source, target, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING));
        } catch (IOException e) {
            openFiles.attach(moved, UnaryOperator.identity());
            openFiles.attach(replaced, UnaryOperator.identity());
            throw inUseOr(shortages.ofWrite(e, target), target);
        }
        openFiles.attach(moved, name -> target.resolve(source.relativize(name)));
    }

    @Override
    public void delete(String path) throws IOException {
        checkWritable();
        Path target = resolve(path);
        Map<OpenFiles.Entry, Path> deleted = openFiles.detach(target);
        try {
            mappedSpace.unlink(target, () -> Files.deleteIfExists(target));
        } catch (IOException e) {
            openFiles.attach(deleted, UnaryOperator.identity());
            throw inUseOr(shortages.classify(e, target), target);
        }
    }

    /** Windows reports an open file with a translated text, or as denied access, so only the exception's type can identify it. */
    private IOException inUseOr(IOException e, Path path) {
        return !posix && (e.getClass() == FileSystemException.class || e instanceof AccessDeniedException)
                ? new ShortageException(Shortage.FILE_IN_USE, Printable.of(path), e)
                : e;
    }

    @Override
    public boolean hardLink(String existing, String link) throws IOException {
        checkWritable();
        if (!countsLinks()) {
            return false;
        }
        Path name = resolve(link);
        try {
            Files.createLink(name, resolve(existing));
        } catch (UnsupportedOperationException e) {
            return false;
        } catch (IOException e) {
            if (shortages.ofWrite(e, name) instanceof ShortageException shortage) {
                throw shortage;
            }
            return false; // for example, the paths are on different file systems
        }
        if (hasHardLink(existing)) {
            return true;
        }
        delete(link); // some network and FUSE file systems report one link for every file
        return false;
    }

    @Override
    public boolean hasHardLink(String path) throws IOException {
        Path file = resolve(path);
        try {
            return countsLinks() && (Integer) Files.getAttribute(file, "unix:nlink") > 1;
        } catch (IOException e) {
            throw shortages.classify(e, file);
        }
    }

    private boolean countsLinks() {
        return posix && root.getFileSystem().supportedFileAttributeViews().contains("unix");
    }

    @Override
    public boolean isLink(String path) throws IOException {
        BasicFileAttributes found = attributes(resolve(path), LinkOption.NOFOLLOW_LINKS);
        return found != null && found.isSymbolicLink();
    }

    @Override
    public void deleteInvalidNames(String directory) throws IOException {
        checkWritable();
        try {
            deleteEntries(resolve(directory), name -> !isValid(name));
        } catch (IOException e) {
            throw shortages.ofOpen(e, resolve(directory));
        }
    }

    /** Works on paths, because a name in another encoding does not survive conversion to a string. */
    private static void deleteEntries(Path directory, Predicate<String> names) throws IOException {
        if (!Files.isDirectory(directory, LinkOption.NOFOLLOW_LINKS)) {
            return;
        }
        try (DirectoryStream<Path> entries = Files.newDirectoryStream(directory)) {
            for (Path entry : entries) {
                if (names.test(entry.getFileName().toString())) {
                    deleteEntries(entry, name -> true);
                    Files.deleteIfExists(entry);
                }
            }
        } catch (DirectoryIteratorException e) {
            throw new IOException("cannot list " + directory + ": " + e.getMessage(), e);
        }
    }

    @Override
    public void forceDirectory(String directory) throws IOException {
        try (OpenDirectory open = openDirectory(directory)) {
            open.force();
        }
    }

    @Override
    public OpenDirectory openDirectory(String directory) throws IOException {
        if (!posix) {
            return () -> {}; // Windows cannot open a directory, and its journal keeps metadata changes in order
        }
        return new NioDirectory(resolve(directory));
    }

    @Override
    public void runOnThreads(int threads, Runnable worker) {
        TemporaryThreads.run(threads, worker);
    }

    private final class NioDirectory implements OpenDirectory {
        private final Path path;

        /** Not closed by interrupts, which matters because the disk's constructor runs on the caller's thread. */
        private final AsynchronousFileChannel channel;

        NioDirectory(Path path) throws IOException {
            this.path = path;
            try {
                channel = AsynchronousFileChannel.open(path.resolve("."), StandardOpenOption.READ); // fails for a file
            } catch (IOException e) {
                throw shortages.ofOpen(e, path);
            }
        }

        @Override
        public void force() throws IOException {
            mappedSpace.freeAfter(path, () -> channel.force(true), openFiles::isOpen);
        }

        @Override
        public void close() {
            try {
                channel.close();
            } catch (IOException e) {
                // The descriptor is released anyway, and nothing was written through it.
            }
        }
    }

    /**
     * Creates a directory and its missing ancestors and syncs each parent. Otherwise a power failure could lose the
     * whole tree.
     */
    private void createDurably(Path directory) throws IOException {
        Path parent = directory.getParent();
        if (!posix || parent == null || Files.exists(directory)) {
            createDirectories(directory);
            return;
        }
        createDurably(parent);
        try (OpenDirectory open = new NioDirectory(parent)) {
            createDirectories(directory);
            open.force();
        }
    }

    @Override
    public boolean lock(String path) throws IOException {
        Path file = root.toRealPath().resolve(resolve(path).getFileName());
        if (lockChannel != null || !LOCKED.add(file)) {
            return false;
        }
        boolean done = false;
        try {
            done = lockFile(resolve(path));
            lockedFile = done ? file : null;
        } catch (IOException e) {
            throw shortages.ofOpen(e, file);
        } finally {
            if (!done) {
                LOCKED.remove(file);
            }
        }
        return done;
    }

    private boolean lockFile(Path file) throws IOException {
        FileChannel channel = readOnly
                ? FileChannel.open(file, StandardOpenOption.READ)
                : FileChannel.open(
                        file, Set.of(StandardOpenOption.WRITE, StandardOpenOption.CREATE), permissions("rw-------"));
        FileLock lock = null;
        try {
            lock = channel.tryLock(0, Long.MAX_VALUE, readOnly);
        } catch (OverlappingFileLockException e) { // locked in this process through another class loader or path
            RETAINED_CHANNELS.add(channel);
            return false;
        } finally {
            if (lock != null) {
                lockChannel = channel;
            } else if (!RETAINED_CHANNELS.contains(channel)) {
                channel.close();
            }
        }
        return lock != null;
    }

    @Override
    public long usableBytes() throws IOException {
        return checkSpace(root.toFile().getUsableSpace());
    }

    @Override
    public long totalBytes() throws IOException {
        return checkSpace(root.toFile().getTotalSpace());
    }

    /** Unlike a {@code FileStore}, a {@code File} needs no descriptor to report space, but it returns 0 for an error. */
    private long checkSpace(long bytes) throws IOException {
        if (bytes == 0 && !isDirectory(root)) {
            throw missing(root);
        }
        return bytes;
    }

    @Override
    public String root() {
        return Printable.of(root);
    }

    @Override
    public void close() throws IOException {
        mappedSpace.close();
        FileChannel channel = lockChannel;
        lockChannel = null;
        Path locked = lockedFile;
        lockedFile = null;
        if (channel != null && locked != null) {
            channel.close();
            LOCKED.remove(locked);
        }
    }

    private void checkWritable() throws IOException {
        if (readOnly) {
            throw new AccessDeniedException(root + " is opened read-only");
        }
    }

    private Path resolve(String path) throws IOException {
        if (path.isEmpty()) {
            return root;
        }
        if (!isValid(path)) {
            throw new IOException(
                    "path '" + path + "' is not allowed: names may contain only A-Z a-z 0-9 . _ - and no '..'");
        }
        return root.resolve(path);
    }

    private static boolean isValid(String path) {
        return PATH.matcher(path).matches() && !path.contains("..") && !("/" + path + "/").contains("/./");
    }

    static IOException missing(Path path) {
        return new MissingFileException(Printable.of(path));
    }

    private FileAttribute<?>[] permissions(@Nullable String permissions) {
        return posix && permissions != null
                ? new FileAttribute<?>[] {
                    PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString(permissions))
                }
                : new FileAttribute<?>[0];
    }
}

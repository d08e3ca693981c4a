package io.ngrid.testkit;

import java.io.IOException;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/** The directory tree: its visible entries, its durable entries, and the changes between the two. Errors are those of Linux. */
final class Namespace {
    /** A file or a directory. Its identity does not depend on its name. */
    sealed interface Node permits Inode, Directory {}

    static final class Directory implements Node {
        private final TreeMap<String, Node> visible = new TreeMap<>();
        private final TreeMap<String, Node> durable = new TreeMap<>();
    }

    private record Entry(Directory directory, String name) {
        @Nullable
        Node node() {
            return directory.visible.get(name);
        }
    }

    /** An entry created (node), removed (no node), or moved (from). */
    private record Change(
            Entry entry, @Nullable Node node, @Nullable Entry from) {}

    private final Directory root;
    private final List<Change> pending = new ArrayList<>();

    Namespace() {
        this(new Directory());
    }

    private Namespace(Directory root) {
        this.root = root;
    }

    /** Returns null if the path is missing or leads through a file. */
    @Nullable
    Node find(String path) {
        if (path.isEmpty()) {
            return root;
        }
        return find(parent(path)) instanceof Directory parent ? parent.visible.get(name(path)) : null;
    }

    Directory directory(String path) throws IOException {
        Node node = path.isEmpty() ? root : entry(path).node();
        if (node instanceof Directory directory) {
            return directory;
        }
        throw node == null ? new NoSuchFileException(path) : error(path, "Not a directory");
    }

    Inode open(String path, boolean create) throws IOException {
        Entry entry = entry(path);
        Node node = path.isEmpty() ? root : entry.node();
        if (node instanceof Inode file) {
            return file;
        }
        if (node != null) {
            throw error(path, "Is a directory");
        }
        if (!create) {
            throw new NoSuchFileException(path);
        }
        Inode file = new Inode(path);
        change(new Change(entry, file, null));
        return file;
    }

    List<String> list(String path) {
        return find(path) instanceof Directory directory ? new ArrayList<>(directory.visible.keySet()) : List.of();
    }

    void forEachFile(BiConsumer<String, Inode> action) {
        forEachFile("", root, action);
    }

    private static void forEachFile(String path, Node node, BiConsumer<String, Inode> action) {
        if (node instanceof Directory directory) {
            directory.visible.forEach((name, child) -> forEachFile(child(path, name), child, action));
        } else {
            action.accept(path, (Inode) node);
        }
    }

    void createDirectory(String path) throws IOException {
        Node node = find(path);
        if (node instanceof Inode) {
            throw error(path, "File exists");
        }
        if (node == null) {
            createDirectory(parent(path));
            change(new Change(entry(path), new Directory(), null));
        }
    }

    void rename(String from, String to) throws IOException {
        Entry source = entry(from);
        Entry target = entry(to);
        Node node = source.node();
        Node replaced = target.node();
        if (node == null) {
            throw new NoSuchFileException(from);
        }
        if (from.equals(to)) {
            return;
        }
        if (to.isEmpty() || to.startsWith(from + "/")) {
            throw error(to, "Invalid argument");
        }
        if (replaced != null && replaced.getClass() != node.getClass()) {
            throw error(to, node instanceof Directory ? "Not a directory" : "Is a directory");
        }
        if (replaced instanceof Directory directory && !directory.visible.isEmpty()) {
            throw error(to, "Directory not empty");
        }
        change(new Change(target, node, source));
        forEachFile(to, node, (path, file) -> file.path = path);
    }

    void hardLink(String existing, String link) throws IOException {
        Inode file = open(existing, false);
        Entry target = entry(link);
        if (target.node() != null) {
            throw error(link, "File exists");
        }
        change(new Change(target, file, null));
    }

    boolean hasHardLink(String path) throws IOException {
        Inode file = open(path, false);
        List<String> names = new ArrayList<>();
        forEachFile((name, other) -> {
            if (other == file) {
                names.add(name);
            }
        });
        return names.size() > 1;
    }

    void delete(String path) throws IOException {
        Node node = find(path);
        if (node instanceof Directory directory && !directory.visible.isEmpty()) {
            throw new DirectoryNotEmptyException(path);
        }
        try {
            Entry entry = entry(path);
            if (entry.node() != null) {
                change(new Change(entry, null, null));
            }
        } catch (NoSuchFileException e) {
            // Its directory is missing, so there is nothing to delete.
        }
    }

    /** A move between directories is atomic, so it also makes the earlier changes of the other directory durable. */
    void force(Directory directory) {
        Set<Directory> affected = new HashSet<>(Set.of(directory));
        Deque<Change> forced = new ArrayDeque<>();
        for (int i = pending.size() - 1; i >= 0; i--) {
            Change change = pending.get(i);
            Directory source = (change.from == null ? change.entry : change.from).directory;
            if (affected.contains(change.entry.directory) || affected.contains(source)) {
                affected.add(change.entry.directory);
                affected.add(source);
                forced.addFirst(pending.remove(i));
            }
        }
        forced.forEach(Namespace::makeDurable);
    }

    /** The directory tree after a crash. With {@link Loss#NONE}, pending changes stay pending. */
    Namespace crashed(Loss loss, RandomGenerator random) {
        Namespace copy = new Copy().of(this);
        if (loss != Loss.NONE) {
            for (Change change : copy.pending) {
                if (loss == Loss.RANDOM && random.nextBoolean()) {
                    makeDurable(change);
                }
            }
            copy.pending.clear();
            revert("", copy.root, new HashSet<>(), loss, random);
        }
        return copy;
    }

    /** Makes the durable entries visible. A file may keep two names; a directory keeps its first. */
    private static void revert(String path, Directory directory, Set<Node> visited, Loss loss, RandomGenerator random) {
        directory.visible.clear();
        directory.durable.forEach((name, node) -> {
            boolean first = visited.add(node);
            if (first && node instanceof Inode file) {
                file.path = child(path, name);
                file.crash(loss, random);
            } else if (first) {
                revert(child(path, name), (Directory) node, visited, loss, random);
            }
            if (first || node instanceof Inode) {
                directory.visible.put(name, node);
            }
        });
        directory.durable.keySet().retainAll(directory.visible.keySet());
    }

    /** A deep copy that preserves which entries share a node. */
    private static final class Copy {
        private final Map<Node, Node> copies = new HashMap<>();

        Namespace of(Namespace original) {
            Namespace copy = new Namespace((Directory) of(original.root));
            for (Change change : original.pending) {
                copy.pending.add(new Change(
                        of(change.entry),
                        change.node == null ? null : of(change.node),
                        change.from == null ? null : of(change.from)));
            }
            return copy;
        }

        private Entry of(Entry entry) {
            return new Entry((Directory) of(entry.directory), entry.name);
        }

        private Node of(Node node) {
            Node known = copies.get(node);
            if (known != null) {
                return known;
            }
            Node copy = node instanceof Inode file ? file.copy() : new Directory();
            copies.put(node, copy);
            if (node instanceof Directory from && copy instanceof Directory to) {
                from.visible.forEach((name, child) -> to.visible.put(name, of(child)));
                from.durable.forEach((name, child) -> to.durable.put(name, of(child)));
            }
            return copy;
        }
    }

    private void change(Change change) {
        if (change.from != null) {
            change.from.directory.visible.remove(change.from.name);
        }
        change.entry.directory.visible.compute(change.entry.name, (name, old) -> change.node);
        pending.add(change);
    }

    /** A directory survives until the deletions in it are durable, which exposes code that omits their fsync. */
    private static void makeDurable(Change change) {
        if (change.from != null) {
            change.from.directory.durable.remove(change.from.name);
        }
        change.entry.directory.durable.compute(change.entry.name, (name, old) -> {
            boolean stays = change.node == null && old instanceof Directory directory && !directory.durable.isEmpty();
            return stays ? old : change.node;
        });
    }

    private Entry entry(String path) throws IOException {
        return new Entry(directory(parent(path)), name(path));
    }

    private static String parent(String path) {
        return path.substring(0, Math.max(0, path.lastIndexOf('/')));
    }

    private static String name(String path) {
        return path.substring(path.lastIndexOf('/') + 1);
    }

    private static String child(String directory, String name) {
        return directory.isEmpty() ? name : directory + "/" + name;
    }

    private static IOException error(String path, String reason) {
        return new FileSystemException(path, null, reason);
    }
}

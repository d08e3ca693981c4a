package io.ngrid.testing;

import io.ngrid.spi.storage.Disk;
import io.ngrid.spi.storage.DiskFile;
import java.io.IOException;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.NoSuchFileException;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;

/** A disk in the heap. It keeps its files when it is closed, so that the next node can open them. */
final class HeapDisk implements Disk {
    private static final long CAPACITY = 1L << 40;

    /** By path. A directory has no file. */
    private final NavigableMap<String, Optional<HeapFile>> entries = new TreeMap<>();

    @Override
    public synchronized DiskFile open(String path, boolean create) throws NoSuchFileException {
        if (create) {
            entries.putIfAbsent(path, Optional.of(new HeapFile()));
        }
        return entries.getOrDefault(path, Optional.empty()).orElseThrow(() -> new NoSuchFileException(path));
    }

    @Override
    public synchronized boolean exists(String path) {
        return path.isEmpty() || entries.containsKey(path);
    }

    @Override
    public synchronized List<String> list(String directory) {
        int start = directory.isEmpty() ? 0 : directory.length() + 1;
        return below(directory).keySet().stream()
                .map(path -> path.substring(start))
                .filter(name -> !name.contains("/"))
                .toList();
    }

    private Map<String, Optional<HeapFile>> below(String directory) {
        return directory.isEmpty() ? entries : entries.subMap(directory + '/', directory + (char) ('/' + 1));
    }

    @Override
    public synchronized void createDirectory(String directory) {
        for (int end = directory.length(); end > 0; end = directory.lastIndexOf('/', end - 1)) {
            entries.putIfAbsent(directory.substring(0, end), Optional.empty());
        }
    }

    @Override
    public synchronized void rename(String from, String to) throws IOException {
        if (!entries.containsKey(from)) {
            throw new NoSuchFileException(from);
        }
        delete(to);
        entries.put(to, entries.remove(from));
        for (String path : List.copyOf(below(from).keySet())) {
            entries.put(to + path.substring(from.length()), entries.remove(path));
        }
    }

    @Override
    public synchronized void delete(String path) throws DirectoryNotEmptyException {
        if (!below(path).isEmpty()) {
            throw new DirectoryNotEmptyException(path);
        }
        entries.remove(path);
    }

    /** Removes the clock that a node saves to measure its downtime. The node then counts none. */
    synchronized void deleteSavedClock() {
        entries.remove("group-0/clock");
    }

    /** Frees the memory of all files. */
    synchronized void erase() {
        entries.values().forEach(entry -> entry.ifPresent(file -> file.truncate(0)));
        entries.clear();
    }

    @Override
    public void forceDirectory(String directory) {}

    @Override
    public boolean lock(String path) {
        return true;
    }

    @Override
    public long usableBytes() {
        return CAPACITY;
    }

    @Override
    public long totalBytes() {
        return CAPACITY;
    }

    @Override
    public String root() {
        return "memory";
    }

    @Override
    public void close() {}
}

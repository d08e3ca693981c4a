package io.ngrid.power.node;

import io.ngrid.spi.storage.Disk;
import io.ngrid.spi.storage.DiskFile;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Reports the steps of a disk to a {@link Tripwire}, and passes every call on unchanged. It uses dynamic proxies because a
 * hand-written delegate would silently replace a new method of the real disk with the interface's default.
 */
final class ObservedDisk {
    private final Disk disk;
    private final Tripwire tripwire;
    private final Map<String, ObservedFile> openFiles = new ConcurrentHashMap<>();

    /** The thread that has renamed a recycled segment and has yet to fsync the directory. */
    private volatile @Nullable Thread recycling;

    private ObservedDisk(Disk disk, Tripwire tripwire) {
        this.disk = disk;
        this.tripwire = tripwire;
    }

    static Disk of(Disk disk, Tripwire tripwire) {
        return proxy(Disk.class, new ObservedDisk(disk, tripwire)::onDisk);
    }

    private @Nullable Object onDisk(Object proxy, Method method, Object[] arguments) throws Throwable {
        switch (method.getName()) {
            case "open" -> {
                ObservedFile file = new ObservedFile((String) arguments[0], result(disk, method, arguments));
                openFiles.put(file.path, file);
                return proxy(DiskFile.class, file);
            }
            case "openDirectory" -> {
                return directory((String) arguments[0], result(disk, method, arguments));
            }
            case "rename" -> beforeRename((String) arguments[0], (String) arguments[1]);
            case "hardLink" -> {
                if (tripwire.isArmed(Phase.REUSE)) {
                    return false; // shared log segments are never reused
                }
                tripwire.before("link " + arguments[1], false);
            }
            case "delete" -> tripwire.before("delete " + arguments[0], false);
            case "forceDirectory" -> beforeDirectoryFsync((String) arguments[0]);
            default -> {}
        }
        return forward(disk, method, arguments);
    }

    private Disk.OpenDirectory directory(String path, Object directory) {
        return proxy(Disk.OpenDirectory.class, (proxy, method, arguments) -> {
            if (method.getName().equals("force")) {
                beforeDirectoryFsync(path);
            }
            return forward(directory, method, arguments);
        });
    }

    private void beforeRename(String from, String to) {
        boolean reuse = awaitsReuse(from) || awaitsReuse(to);
        tripwire.before("rename " + from + " to " + to.substring(to.lastIndexOf('/') + 1), reuse);
        if (reuse) {
            recycling = Thread.currentThread();
        }
        ObservedFile file = openFiles.remove(from);
        if (file != null) {
            file.path = to;
            file.recycled = reuse;
            openFiles.put(to, file);
        }
    }

    private void beforeDirectoryFsync(String path) {
        boolean reuse = Thread.currentThread().equals(recycling);
        if (reuse) {
            recycling = null;
        }
        tripwire.before("fsync " + path + "/", reuse);
    }

    private static boolean awaitsReuse(String path) {
        return path.contains("/log/left-");
    }

    private final class ObservedFile implements InvocationHandler {
        private final Object file;
        private volatile String path;

        /** True from a rename for reuse to the next fsync. */
        private volatile boolean recycled;

        ObservedFile(String path, Object file) {
            this.path = path;
            this.file = file;
        }

        @Override
        public @Nullable Object invoke(Object proxy, Method method, Object[] arguments) throws Throwable {
            switch (method.getName()) {
                case "force" -> {
                    tripwire.before("fsync " + path, recycled);
                    recycled = false;
                }
                case "truncate" -> tripwire.before("truncate " + path, false);
                case "close" -> openFiles.remove(path, this);
                default -> {}
            }
            return forward(file, method, arguments);
        }
    }

    private static <T> T proxy(Class<T> type, InvocationHandler handler) {
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler));
    }

    private static Object result(Object target, Method method, Object[] arguments) throws Throwable {
        return Objects.requireNonNull(forward(target, method, arguments));
    }

    private static @Nullable Object forward(Object target, Method method, Object[] arguments) throws Throwable {
        try {
            return method.invoke(target, arguments);
        } catch (InvocationTargetException e) {
            throw Objects.requireNonNull(e.getCause());
        }
    }
}

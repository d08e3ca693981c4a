package io.ngrid.spi.settings;

import io.ngrid.api.ConfigurationException;
import io.ngrid.api.Printable;
import io.ngrid.spi.callback.TaskTimer;
import io.ngrid.spi.settings.Declaration.Status;
import io.ngrid.spi.settings.Declaration.Version;
import io.ngrid.spi.settings.RefusedFiles.Cause;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Dictionary;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.osgi.framework.BundleContext;
import org.osgi.framework.FrameworkUtil;
import org.osgi.framework.InvalidSyntaxException;
import org.osgi.framework.ServiceRegistration;
import org.osgi.service.cm.Configuration;
import org.osgi.service.cm.ConfigurationAdmin;
import org.osgi.service.cm.ConfigurationListener;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Receives the configurations that declare queues, topics, maps, schedules, policies or JMS factories. Each is identified by its PID, and keeps
 * its last valid version. It lists them instead of waiting for their delivery, so that no result depends on their order. Thread-safe; it calls
 * the subclass under its lock.
 *
 * @param <D> what a file declares
 */
public abstract class DeclaredFiles<D> {
    private static final Logger LOG = LoggerFactory.getLogger(DeclaredFiles.class);

    /** A half-written file is often valid, and some tools replace a file by deleting it first. So an edit counts only after this time. */
    private static final long SETTLE_NANOS = TimeUnit.SECONDS.toNanos(5);

    private static final long DELIVERY_NANOS = TimeUnit.MINUTES.toNanos(1);
    private static final long CHECK_NANOS = TimeUnit.SECONDS.toNanos(1);

    /**
     * Why a file does not apply.
     *
     * @param effect continues the message with what applies instead
     */
    public record Refusal(Cause cause, ConfigurationException error, String effect) {}

    private final BundleContext context;
    private final String label;
    private final String filter;
    private final boolean stored;
    private final RefusedFiles refused;
    private final TaskTimer timer;
    private final Map<String, Received> byPid = new HashMap<>();
    private final UndeliveredFiles undelivered = new UndeliveredFiles();
    private Map<String, Declaration<D>> applied = Map.of();
    private Map<String, String> reported = Map.of();
    private @Nullable ConfigurationAdmin admin;
    private @Nullable ServiceRegistration<?> listener;
    private boolean checkPending;

    /**
     * Creates a receiver that has no files until {@link #open}.
     *
     * @param label the kind of object, for messages
     * @param filter selects the configurations by their PID and factory PID
     * @param stored whether the cluster stores the settings
     */
    protected DeclaredFiles(BundleContext context, String label, String filter, boolean stored) {
        this.context = context;
        this.label = label;
        this.filter = filter;
        this.stored = stored;
        refused = new RefusedFiles(context);
        timer = new TaskTimer("ngrid-" + label + "-files");
    }

    /** Creates a receiver for io.ngrid.LABEL.cfg and io.ngrid.LABEL-*.cfg, whose settings the cluster stores. */
    protected DeclaredFiles(BundleContext context, String label) {
        this(context, label, "(|(service.pid=io.ngrid.%1$s)(service.factoryPid=io.ngrid.%1$s))".formatted(label), true);
    }

    /**
     * Parses a file, or throws {@link ConfigurationException}.
     *
     * @param previous the last valid content of the same PID
     */
    protected abstract D read(String pid, ConfigFile file, @Nullable D previous);

    /** Returns the name that a file declares, even if it is otherwise invalid. It may throw like {@link #read}. */
    protected abstract @Nullable String name(String pid, ConfigFile file);

    /** Receives all declarations by name, after any of them has changed. */
    protected abstract void apply(Map<String, Declaration<D>> declarations);

    /** Explains why a file does not apply whose name an earlier file has. */
    protected String conflict(String name, Version<D> file, Version<D> first) {
        return file.file().source() + ": the " + label + " " + name + " is already declared in "
                + first.file().source() + ". Neither file changes it until you delete one, or change its name";
    }

    /** Receives all problems by PID. It logs the new ones, and publishes them for the findings. */
    protected void report(Map<String, Refusal> problems) {
        Map<String, String> reasons = new HashMap<>();
        problems.forEach((pid, problem) -> {
            String reason = problem.error().getMessage() + problem.effect();
            reasons.put(pid, reason);
            if (!reason.equals(reported.get(pid))) {
                LOG.error("{}", Printable.message(reason));
                refused.refuse(pid, problem.cause(), reason);
            }
        });
        reported.keySet().stream().filter(pid -> !reasons.containsKey(pid)).forEach(refused::accept);
        reported = reasons;
    }

    /** Applies the existing configurations before it returns, and then follows their changes. */
    public final synchronized void open(ConfigurationAdmin configurations) {
        admin = configurations;
        ConfigurationListener events = event -> list(event.getPid());
        listener = context.registerService(ConfigurationListener.class, events, null);
        catchUp();
    }

    /** Applies the configurations whose events have not arrived yet. */
    public final synchronized void catchUp() {
        list(filter, Map.of());
    }

    private synchronized void list(String pid) {
        if (pid.startsWith("io.ngrid.")) {
            String escaped = pid.replaceAll("[\\\\*()]", "\\\\$0");
            list(
                    "(&(service.pid=" + escaped + ")" + filter + ")",
                    byPid.containsKey(pid) ? Map.of(pid, Map.of()) : Map.of());
        }
    }

    private void list(String selection, Map<String, Map<String, ?>> unlessListed) {
        if (admin == null || listener == null) {
            return;
        }
        Map<String, Map<String, ?>> changes = new HashMap<>(unlessListed);
        try {
            for (Configuration each :
                    Objects.requireNonNullElse(admin.listConfigurations(selection), new Configuration[0])) {
                try {
                    Dictionary<String, Object> properties = each.getProcessedProperties(listener.getReference());
                    if (properties != null) {
                        changes.put(each.getPid(), FrameworkUtil.asMap(properties));
                    }
                } catch (IllegalStateException deleted) {
                    // It was deleted after the listing, and its event follows.
                }
            }
        } catch (IOException | InvalidSyntaxException e) {
            throw new ConfigurationException("the " + label + " files cannot be listed: " + e.getMessage(), e);
        }
        if (!changes.isEmpty()) {
            update(changes);
        }
    }

    /**
     * Applies configurations together.
     *
     * @param changes the properties by PID; none at all for a configuration that was deleted
     */
    public final synchronized void update(Map<String, ? extends Map<String, ?>> changes) {
        if (timer.isClosed()) {
            return;
        }
        changes.forEach((pid, properties) -> {
            if (properties.isEmpty()) {
                byPid.remove(pid);
            } else {
                byPid.computeIfAbsent(pid, Received::new).update(properties);
            }
        });
        refresh();
    }

    /** Lets edits settle, and finds the corrections for which Karaf delivers no update because they yield the same values. */
    final synchronized void check() {
        checkPending = false;
        if (!timer.isClosed()) {
            byPid.values().forEach(Received::check);
            refresh();
        }
    }

    long nanoTime() {
        return System.nanoTime();
    }

    private void refresh() {
        if (!checkPending && !byPid.isEmpty()) {
            var _ = timer.schedule(CHECK_NANOS, this::check);
            checkPending = true;
        }
        Map<String, List<Received>> byName = new HashMap<>();
        Map<String, Declaration<D>> declarations = new TreeMap<>();
        Map<String, Refusal> problems = new TreeMap<>();
        for (Received each : byPid.values()) {
            each.settle();
            String name = each.version().name();
            if (each.problem != null && (each.problem.cause() == Cause.FILE || each.isQuiet())) {
                problems.put(each.pid, each.problem);
            }
            // A stored object must not follow a copy merely because the original has a mistake.
            if (name != null && (each.valid != null || (stored && !each.isDeleted()))) {
                byName.computeIfAbsent(name, _ -> new ArrayList<>()).add(each);
            } else if (name != null) {
                declarations.put(name, new Declaration<>(List.of(), Status.REFUSED));
            }
        }
        byName.forEach((name, files) -> {
            files.sort(Comparator.comparing(Received::order));
            for (Received each : files.subList(1, files.size())) {
                problems.putIfAbsent(
                        each.pid,
                        problem(conflict(name, each.version(), files.getFirst().version())));
            }
            declarations.put(
                    name,
                    new Declaration<>(files.stream().map(Received::version).toList(), status(name, files, problems)));
        });
        if (!declarations.equals(applied)) {
            apply(declarations);
            applied = declarations;
        }
        report(problems);
    }

    private Status status(String name, List<Received> files, Map<String, Refusal> problems) {
        Received first = files.getFirst();
        if (files.size() > 1) {
            files.forEach(each -> each.sharedNanos = nanoTime());
        }
        if (files.stream().allMatch(each -> each.valid == null)) {
            return Status.REFUSED;
        }
        if (first.sharedNanos != null) {
            return Status.SHARED;
        }
        Path awaited = undelivered.mayDeclare(first.version().file());
        if (awaited != null && nanoTime() - first.changedNanos > DELIVERY_NANOS) {
            problems.putIfAbsent(
                    first.pid,
                    problem(first.version().file().source() + " waits for " + awaited + ", which may also declare the "
                            + label + " " + name + ", and which Karaf has not delivered; correct or delete that file"));
        }
        return awaited != null ? Status.WAITING : first.isSettled ? Status.SETTLED : Status.NEW;
    }

    private static Refusal problem(String message) {
        return new Refusal(Cause.FILE, new ConfigurationException(message), "");
    }

    /** Ends all calls of the subclass, and withdraws the reports. */
    public final void close() {
        synchronized (this) {
            timer.shutdown();
            if (listener != null) {
                listener.unregister();
                listener = null;
            }
            report(Map.of());
        }
        timer.close();
    }

    /** The state of one PID. */
    private final class Received {
        private final String pid;
        private Map<String, String> properties = Map.of();
        private Version<D> latest;
        private @Nullable D lastContent;
        private @Nullable Refusal problem;
        private boolean isMerged;
        private long modified;
        private long changedNanos;
        private boolean mayBeHalfWritten;

        /** The version in effect. */
        private @Nullable Version<D> valid;

        private boolean isSettled;

        /** When another file last had its name, unless it has settled since. */
        private @Nullable Long sharedNanos;

        Received(String pid) {
            this.pid = pid;
            latest = new Version<>(pid, null, new ConfigFile(Map.of()), null);
        }

        void update(Map<String, ?> delivered) {
            Map<String, String> next = new HashMap<>();
            delivered.forEach((key, value) -> next.put(key, ConfigFile.text(value)));
            if (!next.equals(properties)) {
                properties = next;
                parse();
                if (stored && path() instanceof File file) {
                    undelivered.delivered(file.toPath(), "io.ngrid." + label);
                }
            }
        }

        private @Nullable File path() {
            String source = latest.file().source();
            return source.endsWith(".cfg") ? new File(source) : null;
        }

        private void parse() {
            ConfigFile file = new ConfigFile(properties);
            latest = new Version<>(pid, null, file, null);
            File path = path();
            modified = path == null ? 0 : path.lastModified();
            changedNanos = nanoTime();
            // The time of a file that is in use proves nothing, because Karaf may have read it before a copy restored
            // an old time.
            long ageNanos = TimeUnit.MILLISECONDS.toNanos(System.currentTimeMillis() - modified);
            boolean isMissing = valid == null && path != null && !path.exists();
            mayBeHalfWritten = path != null && (valid != null || isMissing || ageNanos < SETTLE_NANOS);
            isMerged = MergedDeclarations.in(file).isPresent();
            problem = null;
            D content = null;
            // Karaf keeps the configuration of a file that was deleted while it was stopped. A feature writes its file
            // a moment later.
            if (isMissing) {
                String message = path
                        + " no longer exists, so this node ignores its settings; remove its configuration with config:delete \""
                        + pid + "\"";
                problem = new Refusal(Cause.DELETED_FILE, new ConfigurationException(message), "");
            } else {
                try {
                    content = read(pid, file, lastContent);
                    lastContent = content;
                } catch (ConfigurationException e) {
                    problem = new Refusal(
                            Cause.FILE,
                            e,
                            valid == null ? "; the file is ignored" : "; its previous settings remain in effect");
                }
            }
            try {
                latest = new Version<>(pid, name(pid, file), file, content);
            } catch (ConfigurationException e) {
                LOG.debug("{} has no valid name", pid); // the reader has refused it too
            }
        }

        void check() {
            long now = path() instanceof File file ? file.lastModified() : modified;
            if ((isMerged || now != modified) && MergedDeclarations.isConfirmed(new ConfigFile(properties))) {
                parse();
            } else if (now != modified) {
                modified = now;
                changedNanos = nanoTime();
                if (isDeleted()) {
                    parse();
                }
            }
        }

        boolean isQuiet() {
            return !mayBeHalfWritten || nanoTime() - changedNanos >= SETTLE_NANOS;
        }

        void settle() {
            if (latest.content() == null || (valid != null && !isQuiet())) {
                return;
            }
            boolean isRenamed = valid != null && !Objects.equals(valid.name(), latest.name());
            valid = latest;
            isSettled = isQuiet();
            mayBeHalfWritten = !isSettled;
            if (sharedNanos != null && (isRenamed || (isSettled && nanoTime() - sharedNanos > SETTLE_NANOS))) {
                sharedNanos = null;
            }
        }

        boolean isDeleted() {
            return problem != null && problem.cause() == Cause.DELETED_FILE;
        }

        Version<D> version() {
            return valid == null ? latest : valid;
        }

        /** The name of its file without the suffix. Karaf turns the hyphen of that name into a tilde. */
        String order() {
            return path() instanceof File file ? file.getName().replaceFirst("\\.cfg$", "") : pid.replace('~', '-');
        }
    }
}

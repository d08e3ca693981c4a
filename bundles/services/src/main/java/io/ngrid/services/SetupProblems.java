package io.ngrid.services;

import io.ngrid.api.Printable;
import io.ngrid.runtime.ContainerProblem;
import io.ngrid.runtime.ContainerProblem.Kind;
import io.ngrid.spi.settings.SettingsDiff;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds missing codecs and queues, and files that have no effect, whenever the node writes its report. Each check starts from the current state,
 * so a problem ends with its cause. Thread-safe.
 */
final class SetupProblems {
    /** Bundles start in any order, and a restarted node learns late of changed settings. */
    static final long GRACE_NANOS = TimeUnit.SECONDS.toNanos(10);

    private static final Logger LOG = LoggerFactory.getLogger(SetupProblems.class);

    /**
     * A listener service, and the queue or topic that it names.
     *
     * @param waits whether it has not started, because neither a queue nor a topic has that name
     */
    record Listener(String subject, String name, String source, boolean waits) {}

    private record Key(Kind kind, String subject, String name) {}

    private record Seen(long sinceNanos, boolean logged) {}

    private final List<GridObjects<?>> objects;
    private final CodecRegistry codecs;
    private final Map<Object, Listener> listeners = new ConcurrentHashMap<>();
    private volatile List<ContainerProblem> ignoredFiles = List.of();
    private volatile List<ContainerProblem> injections = List.of();
    private volatile List<ContainerProblem> failedComponents = List.of();
    private Map<Key, Seen> seen = Map.of();
    private @Nullable Long firstCheckNanos;

    SetupProblems(List<GridObjects<?>> objects, CodecRegistry codecs) {
        this.objects = objects;
        this.codecs = codecs;
    }

    /** The running listener services, by any key. */
    Map<Object, Listener> listeners() {
        return listeners;
    }

    void setIgnoredFiles(List<ContainerProblem> files) {
        ignoredFiles = files;
    }

    void setFailedComponents(List<ContainerProblem> problems) {
        failedComponents = problems;
    }

    void setInjections(List<ContainerProblem> problems) {
        injections = problems;
    }

    /**
     * Returns the problems that have lasted for the grace period, and logs the new ones. For a misspelt codec, that period applies only
     * at start-up, so that an operator sees the error right after making it.
     */
    synchronized List<ContainerProblem> check(long nowNanos) {
        if (firstCheckNanos == null) {
            firstCheckNanos = nowNanos;
        }
        boolean started = nowNanos - firstCheckNanos >= GRACE_NANOS;
        List<ContainerProblem> found = new ArrayList<>();
        objects.forEach(kind -> checkCodecs(kind, found));
        objects.forEach(kind -> kind.all().forEach(object -> checkFile(object, found)));
        found.addAll(ignoredFiles);
        found.addAll(injections);
        found.addAll(failedComponents);
        listeners.values().forEach(listener -> checkQueue(listener, found));
        Map<Key, Seen> current = new HashMap<>();
        List<ContainerProblem> lasting = new ArrayList<>();
        for (ContainerProblem problem : found) {
            boolean misspelt = problem.kind() == Kind.CODEC_MISSPELT;
            // One key for both kinds, so that the problem continues when a worker starts.
            Key key = new Key(misspelt ? Kind.CODEC_MISSING : problem.kind(), problem.subject(), problem.name());
            Seen before = seen.getOrDefault(key, new Seen(nowNanos, false));
            boolean lasts = before.logged()
                    || problem.kind() == Kind.COMPONENT_FAILED
                    || (misspelt && started)
                    || nowNanos - before.sinceNanos() >= GRACE_NANOS;
            current.put(key, new Seen(before.sinceNanos(), lasts));
            if (lasts) {
                lasting.add(problem);
                if (!before.logged() && problem.kind() != Kind.FILE_DIFFERS) { // GridObject logs each new difference
                    LOG.warn("{}", Printable.message(problem.detail()));
                }
            }
        }
        seen = current;
        return lasting;
    }

    private static void checkQueue(Listener listener, List<ContainerProblem> found) {
        if (listener.waits()
                && found.stream()
                        .noneMatch(other -> other.kind() == Kind.QUEUE_MISSING
                                && other.name().equals(listener.name()))) {
            // Without a subject, because there is no such queue to show.
            found.add(new ContainerProblem(
                    Kind.QUEUE_MISSING,
                    "",
                    listener.name(),
                    "listener " + listener.source() + " waits for queue " + listener.name()
                            + ", which does not exist"));
        }
    }

    private static void checkFile(GridObject<?> object, List<ContainerProblem> found) {
        String difference = object.difference();
        if (difference != null) {
            found.add(new ContainerProblem(Kind.FILE_DIFFERS, object.kind().label(), object.name(), difference));
        }
    }

    private <S> void checkCodecs(GridObjects<S> kind, List<ContainerProblem> found) {
        Map<String, String> sources = new HashMap<>();
        for (GridObject<S> object : kind.all()) {
            GridObject.Effective<S> known = object.known();
            String letters = known == null ? null : object.kind().deadLetters(known.settings());
            if (letters != null) {
                sources.put(letters, object.name());
            }
        }
        kind.all().forEach(object -> checkCodecs(object, sources.getOrDefault(object.name(), object.name()), found));
    }

    /**
     * A node that only stores an object needs no codec for it, so an unused one is reported only if it looks misspelt.
     *
     * @param owner the object whose settings determine the codec; for a dead-letter queue, its source
     */
    private <S> void checkCodecs(GridObject<S> object, String owner, List<ContainerProblem> found) {
        GridObject.Effective<S> known = object.known();
        if (known == null) {
            return;
        }
        String label = object.kind().label();
        for (var keys : object.kind().codecKeys()) {
            String codec = keys.codec(known.settings());
            if (codecs.isAvailable(codec)) {
                continue;
            }
            SortedSet<String> users = users(object);
            String intended = codecs.similar(codec);
            if (users.isEmpty() && !(codecs.looksMisspelt(codec) && owner.equals(object.name()))) {
                continue;
            }
            StringBuilder detail = new StringBuilder(label + " " + object.name() + " cannot be used");
            if (!users.isEmpty()) {
                detail.append(" by ").append(users.first()).append(users.size() > 1 ? " and others" : "");
            }
            detail.append(": ").append(codecs.problem(codec)).append(". Available codecs: ");
            detail.append(String.join(", ", codecs.available()));
            S file = known.file();
            if (file != null && !keys.codec(file).equals(codec)) {
                detail.append(". ").append(object.difference());
            } else if (intended != null) {
                detail.append(". If you meant ").append(intended).append(", ");
                detail.append(file == null ? "" : "correct " + object.source() + " and ");
                detail.append("run this while ")
                        .append(SettingsDiff.unused(label))
                        .append(": ");
                detail.append(SettingsDiff.command(label, owner, keys, intended, keys.classes(known.settings())));
            }
            Kind kind = users.isEmpty() ? Kind.CODEC_MISSPELT : Kind.CODEC_MISSING;
            found.add(new ContainerProblem(kind, label, object.name(), detail.toString()));
            return;
        }
    }

    private SortedSet<String> users(GridObject<?> object) {
        SortedSet<String> users = new TreeSet<>();
        object.usingBundles().forEach(bundle -> users.add("bundle " + ClientBundle.describe(bundle)));
        for (Listener listener : listeners.values()) {
            if (listener.name().equals(object.name())
                    && listener.subject().equals(object.kind().label())) {
                users.add("listener " + listener.source());
            }
        }
        return users;
    }
}

package io.ngrid.node.loop.repair;

import io.ngrid.api.NodeId;
import io.ngrid.node.command.Command;
import io.ngrid.node.loop.lanes.GroupLanes;
import io.ngrid.node.loop.lanes.Lane;
import io.ngrid.node.loop.lanes.RetryTimer;
import io.ngrid.node.rpc.SizeLimits;
import io.ngrid.node.state.ChangedNames;
import io.ngrid.node.state.GridState;
import io.ngrid.node.state.ReferencedBodies;
import io.ngrid.node.state.queue.ReadOnlyQueue;
import io.ngrid.node.state.queue.StoredReasons;
import io.ngrid.spi.Configuration;
import io.ngrid.spi.Member;
import io.ngrid.spi.ReplayLevels;
import io.ngrid.spi.message.BodyRequest;
import io.ngrid.spi.message.BodyResponse;
import io.ngrid.spi.storage.FileCheck;
import io.ngrid.spi.storage.Group;
import io.ngrid.spi.storage.Repairs;
import io.ngrid.spi.storage.UnfinishedException;
import io.ngrid.spi.view.Integrity;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Repairs the damaged files of queues from the peers [D6]. It works in rounds over all such files, which repeat with a backoff while any is
 * left. A body that a caller waits for is fetched at once. Event loop only.
 */
public final class Repairer {

    private static final Logger LOG = LoggerFactory.getLogger(Repairer.class);

    /** The node waits this long for a voter that cannot be asked, so that a reconnect reorders nothing. */
    private static final long GRACE_NANOS = 3_000_000_000L;

    /** A peer that is healthy, but does not answer within this many election timeouts, counts as absent. */
    private static final int REQUEST_TIMEOUTS = 3;

    private static final long RETRY_NANOS = 100_000_000L;

    /** With this much in memory, a round fetches nothing for further files until a checkpoint has written it. */
    private static final long MAX_SUPPLIED_BYTES = 16 << 20;

    private static final byte[] LOST_REASON = "(this text was damaged on disk)".getBytes(StandardCharsets.UTF_8);

    private final Member self;
    private final Group store;
    private final Repairs repairs;
    private final GroupLanes lanes;
    private final RepairHost host;
    private final HealthyPeers peers;
    private final IntegrityState integrity;
    private final BodyExchange exchange;
    private final SetAside setAside;

    private final long filesRepairedBefore;
    private final RetryTimer backoff = new RetryTimer();
    private final RetryTimer renewal = new RetryTimer();
    private final List<Runnable> retries = new ArrayList<>();

    private long discoveries;

    /** Whether the last unsuccessful fetch has missed a voter, and the last time at which all voters could probably be asked. */
    private boolean missedVoter;

    private long allVotersNanos;
    private long arrivals;
    private boolean leads;
    private boolean roundRequested;
    private @Nullable Round running;
    private Round completed = new Round(List.of());
    private long nextTickNanos;
    private boolean stopped;

    public Repairer(
            Member self,
            Group store,
            GroupLanes lanes,
            RepairHost host,
            HealthyPeers peers,
            IntegrityState integrity,
            SizeLimits limits,
            long timeoutNanos) {
        this.self = self;
        this.store = store;
        this.lanes = lanes;
        this.host = host;
        this.peers = peers;
        this.integrity = integrity;
        repairs = store.repairs();
        repairs.opened(new ReferencedBodies(host.state()));
        exchange = new BodyExchange(
                store, lanes, host, peers, integrity, limits.partBytes(), REQUEST_TIMEOUTS * timeoutNanos);
        setAside = new SetAside(host, host.state());

        filesRepairedBefore = integrity.repairedFiles;
        nextTickNanos = lanes.nanoTime();
        allVotersNanos = nextTickNanos;
    }

    public void received(Member from, BodyRequest request) {
        exchange.received(from, request);
    }

    public void received(Member from, BodyResponse response) {
        exchange.received(from, response);
    }

    public void disconnected(Member peer, long now) {
        peers.disconnected(peer);
        if (!stopped) {
            exchange.tick(now);
        }
    }

    public void applied(GridState state, ChangedNames names) {
        roundRequested |= setAside.update(state, names.queues());
    }

    /** Results that the lanes deliver from now on are ignored. */
    public void stop() {
        stopped = true;
    }

    /** Whether this node lacks bodies that it can neither fetch nor set aside. Another leader may have them, even with an older release. */
    public boolean isStuck() {
        return completed.unavailable > 0 && !allowsGaps();
    }

    private boolean allowsGaps() {
        return host.state().level() >= ReplayLevels.DAMAGED_ELEMENTS;
    }

    /** Needs no timer, because heartbeats wake the event loop. */
    public void tick(BackgroundCheck check, long now) {
        if (stopped || now - nextTickNanos < 0) {
            return;
        }
        nextTickNanos = now + RETRY_NANOS;
        exchange.tick(now);
        List<Runnable> due = List.copyOf(retries);
        retries.clear();
        due.forEach(Runnable::run);
        noteChanges(now);
        renewCheckpoint(now);
        List<Repairs.DamagedFile> files = repairs.files();
        if (running == null && files.isEmpty() && setAside.count() == 0) {
            completed = new Round(files);
            missedVoter = false;
        } else if (running == null && (roundRequested || backoff.isDue(now))) {
            if (roundRequested) {
                backoff.succeeded();
            }
            roundRequested = false;
            running = new Round(files);
            running.nextFile();
        }
        publish(files, check);
    }

    /** An idle leader needs one more entry to replace a damaged checkpoint. Closing an unknown session has no other effect. */
    private void renewCheckpoint(long now) {
        if (!repairs.isCheckpointDamaged()) {
            renewal.succeeded();
        } else if (leads
                && renewal.isDue(now)
                && host.state().appliedIndex() == store.checkpoints().index()) {
            renewal.failed(now);
            host.propose(new Command.CloseSession(new UUID(0, 0)));
        }
    }

    private void noteChanges(long now) {
        long found = repairs.discoveries();
        roundRequested |= found != discoveries || peers.arrivals() != arrivals || host.isLeader() != leads;
        if (!missedVoter && votersExcept(peers.all(now)).isEmpty()) {
            allVotersNanos = now;
        }
        discoveries = found;
        arrivals = peers.arrivals();
        leads = host.isLeader();
    }

    private void publish(List<Repairs.DamagedFile> files, BackgroundCheck check) {
        FileCheck other = store.metadataDamage();
        long lost = !leads ? 0 : allowsGaps() ? setAside.count() : completed.missingCount;
        integrity.repairedFiles = filesRepairedBefore + repairs.repairedFiles();
        integrity.set(new Integrity(
                check.completedMillis(),
                integrity.repairedElements,
                integrity.repairedFiles,
                repairs.pendingFiles(),
                files.stream()
                        .map(Repairs.DamagedFile::damage)
                        .filter(text -> !text.isEmpty())
                        .findFirst()
                        .orElse(
                                repairs.isCheckpointDamaged()
                                        ? "the checkpoint is damaged, and will be replaced after the next write"
                                        : ""),
                completed.missingCount,
                lost,
                lost == 0
                        ? List.of()
                        : allowsGaps() ? setAside.first(Integrity.MAX_LISTED) : List.copyOf(completed.missing),
                lost == 0 ? List.of() : unaskedNames(),
                other == null ? "" : other.file() + " is corrupt: " + other.note()));
    }

    /** Includes the voters that are absent now, because an element can be set aside before a round has ended. */
    private List<String> unaskedNames() {
        Set<NodeId> names = new TreeSet<>(completed.unasked);
        names.addAll(votersExcept(peers.all(lanes.nanoTime())));
        return names.stream().map(NodeId::value).toList();
    }

    private List<NodeId> votersExcept(Collection<Member> members) {
        Configuration configuration = host.state().configuration();
        return configuration == null
                ? List.of()
                : configuration.allVoters().stream()
                        .filter(voter -> !voter.equals(self) && !members.contains(voter))
                        .map(Member::node)
                        .toList();
    }

    /**
     * Fetches the bodies of a response that the leader has failed to read.
     *
     * @param done receives those that the response must omit. If there are none, the read should be repeated
     */
    public void demand(long queue, List<Long> sequences, Consumer<List<Long>> done) {
        Runnable repeat = () -> done.accept(List.of());
        onLane(
                lanes.reader(),
                () -> sequences.stream()
                        .filter(sequence -> repairs.lacks(queue, sequence))
                        .limit(BodyExchange.MAX_SEQUENCES)
                        .toList(),
                lacking -> fetch(queue, lacking, fetched -> {
                    if (fetched.unavailable().size() < fetched.examined()) {
                        repeat.run();
                    } else if (!lacking.isEmpty() && isFinal(fetched) && allowsGaps()) {
                        var _ = setAside.unavailable(queue, fetched.unavailable());
                        done.accept(fetched.unavailable());
                    } else {
                        retries.add(repeat);
                    }
                }));
    }

    private void fetch(long queue, List<Long> sequences, Consumer<BodyExchange.Fetched> done) {
        exchange.fetch(queue, sequences, fetched -> {
            if (stopped) {
                return;
            }
            // A reason only explains an element, so its loss must not make the element unreadable [Q32].
            if (queue != StoredReasons.createdOf(queue)
                    && !fetched.unavailable().isEmpty()
                    && host.isLeader()
                    && isFinal(fetched)) {
                LOG.warn(
                        "event=reasons_lost node={} queue={} count={}; the elements are not affected",
                        self.node(),
                        host.state()
                                .queues()
                                .values()
                                .find(each -> each.created() == StoredReasons.createdOf(queue))
                                .map(each -> each.settings().name())
                                .getOrElse("(deleted)"),
                        fetched.unavailable().size());
                fetched.unavailable().forEach(number -> repairs.supply(queue, number, LOST_REASON));
                done.accept(new BodyExchange.Fetched(fetched.examined(), List.of(), fetched.answered()));
            } else {
                done.accept(fetched);
            }
        });
    }

    /** Whether it is useless to wait for other voters. */
    private boolean isFinal(BodyExchange.Fetched fetched) {
        missedVoter = !votersExcept(fetched.answered()).isEmpty();
        return !missedVoter || lanes.nanoTime() - allVotersNanos >= GRACE_NANOS;
    }

    /** Reads files on a lane, and continues on the event loop. A shortage repeats the step [D3]. */
    private <T> void onLane(Lane lane, Supplier<T> step, Consumer<T> then) {
        lane.execute(() -> {
            try {
                T result = step.get();
                lanes.loop().execute(() -> {
                    if (!stopped) {
                        then.accept(result);
                    }
                });
            } catch (UnfinishedException e) {
                lanes.loop().execute(() -> retries.add(() -> onLane(lane, step, then)));
            }
        });
    }

    /** One pass over the files that are damaged or have gaps. */
    private final class Round {
        private final Deque<Repairs.DamagedFile> files;
        private final Set<NodeId> unasked = new HashSet<>();

        /** The bodies that no peer has supplied, and those among them that are elements of a queue. */
        private long unavailable;

        private long missingCount;
        private final Map<String, Long> missingByQueue = new TreeMap<>();
        private final List<Integrity.Element> missing = new ArrayList<>();

        Round(List<Repairs.DamagedFile> files) {
            this.files = new ArrayDeque<>(files);
        }

        void nextFile() {
            if (files.isEmpty()) {
                finish();
            } else if (repairs.suppliedBytes() >= MAX_SUPPLIED_BYTES && repairs.needsCheckpoint()) {
                retries.add(this::nextFile);
            } else {
                Repairs.DamagedFile file = files.remove();
                GridState state = host.state();
                onLane(
                        lanes.checkpoint(),
                        () -> repairs.missing(file, new ReferencedBodies(state)),
                        sequences -> start(file, sequences));
            }
        }

        /** The memory is still in use if rewrites have failed. The next round then repeats those, and only afterwards fetches more. */
        private void start(Repairs.DamagedFile file, List<Long> sequences) {
            if (!sequences.isEmpty() && file.suppliedBytes() == 0 && repairs.suppliedBytes() >= MAX_SUPPLIED_BYTES) {
                nextFile();
            } else {
                nextPage(file, sequences, 0);
            }
        }

        private void nextPage(Repairs.DamagedFile file, List<Long> rest, long gaps) {
            if (rest.isEmpty()) {
                if (gaps == 0 || allowsGaps()) {
                    repairs.scheduleRewrite(file, gaps);
                }
                nextFile();
                return;
            }
            fetch(file.queue(), rest.subList(0, Math.min(rest.size(), BodyExchange.MAX_SEQUENCES)), fetched -> {
                List<Long> later = rest.subList(fetched.examined(), rest.size());
                if (fetched.unavailable().isEmpty()) {
                    nextPage(file, later, gaps);
                } else if (isFinal(fetched)) {
                    giveUp(file, fetched);
                    nextPage(file, later, gaps + fetched.unavailable().size());
                } else {
                    retries.add(() -> nextPage(
                            file,
                            Stream.concat(fetched.unavailable().stream(), later.stream())
                                    .toList(),
                            gaps));
                }
            });
        }

        private void giveUp(Repairs.DamagedFile file, BodyExchange.Fetched fetched) {
            List<Integrity.Element> queued = setAside.unavailable(file.queue(), fetched.unavailable());
            unavailable += fetched.unavailable().size();
            missingCount += queued.size();
            queued.forEach(element -> missingByQueue.merge(element.queue(), 1L, Long::sum));
            missing.addAll(queued.subList(0, Math.min(queued.size(), Integrity.MAX_LISTED - missing.size())));
            unasked.addAll(votersExcept(fetched.answered()));
        }

        private void finish() {
            List<ReadOnlyQueue> queues = host.isLeader() ? setAside.queues() : List.of();
            onLane(lanes.checkpoint(), () -> SetAside.reinstatements(queues, store), commands -> {
                commands.forEach(host::propose);
                if (missingCount > completed.missingCount && host.isLeader()) {
                    LOG.error(
                            "event=elements_damaged node={} count={} queues={} unasked={}: no reachable member has an intact copy; see ngrid:findings",
                            self.node(),
                            missingCount,
                            missingByQueue,
                            new TreeSet<>(unasked));
                }
                completed = this;
                running = null;
                backoff.failed(lanes.nanoTime());
            });
        }
    }
}

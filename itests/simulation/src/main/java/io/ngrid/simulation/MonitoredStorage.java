package io.ngrid.simulation;

import io.ngrid.spi.ClusterId;
import io.ngrid.spi.FeatureLevel;
import io.ngrid.spi.LogEntry;
import io.ngrid.spi.LogPosition;
import io.ngrid.spi.Member;
import io.ngrid.spi.StorageHistory;
import io.ngrid.spi.StorageId;
import io.ngrid.spi.election.Vote;
import io.ngrid.spi.message.StorageHistories;
import io.ngrid.spi.storage.Backup;
import io.ngrid.spi.storage.BackupRequest;
import io.ngrid.spi.storage.Bodies;
import io.ngrid.spi.storage.ChangeLog;
import io.ngrid.spi.storage.CheckProgress;
import io.ngrid.spi.storage.Checkpoints;
import io.ngrid.spi.storage.Disk;
import io.ngrid.spi.storage.FileCheck;
import io.ngrid.spi.storage.FrozenBodies;
import io.ngrid.spi.storage.Group;
import io.ngrid.spi.storage.Identity;
import io.ngrid.spi.storage.IncomingSnapshot;
import io.ngrid.spi.storage.KeptCopy;
import io.ngrid.spi.storage.Repairs;
import io.ngrid.spi.storage.Restore;
import io.ngrid.spi.storage.SavedClock;
import io.ngrid.spi.storage.SavedState;
import io.ngrid.spi.storage.Seed;
import io.ngrid.spi.storage.Snapshot;
import io.ngrid.spi.storage.Storage;
import io.ngrid.spi.storage.StorageFactory;
import io.ngrid.spi.storage.StorageOptions;
import io.ngrid.spi.storage.StorageReport;
import io.ngrid.spi.storage.UnfinishedException;
import io.ngrid.spi.storage.VoteStore;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/** Reports a storage's durability claims to the monitor for as long as its node is alive. */
final class MonitoredStorage implements Storage {
    private final Storage delegate;
    private final InvariantMonitor monitor;
    private final BooleanSupplier alive;

    private MonitoredStorage(Storage delegate, InvariantMonitor monitor, BooleanSupplier alive) {
        this.delegate = delegate;
        this.monitor = monitor;
        this.alive = alive;
    }

    /**
     * @param segmentBytes size of log segments, small enough that they roll and are compacted
     * @param alive whether the node is still alive
     */
    static StorageFactory factory(
            StorageFactory delegate,
            InvariantMonitor monitor,
            long segmentBytes,
            int largeBodyBytes,
            BooleanSupplier alive) {
        return new StorageFactory() {
            @Override
            public Disk disk(Path directory) throws IOException {
                return delegate.disk(directory);
            }

            @Override
            public Storage open(Disk disk, StorageOptions options, RandomGenerator random) {
                StorageOptions small = new StorageOptions(
                        options.node(),
                        options.durability(),
                        segmentBytes,
                        segmentBytes / 4,
                        segmentBytes / 2,
                        options.knownLevel(),
                        largeBodyBytes);
                return new MonitoredStorage(delegate.open(disk, small, random), monitor, alive);
            }

            @Override
            public SavedState saved(Path directory, Consumer<String> reading) {
                return delegate.saved(directory, reading);
            }

            @Override
            public void create(Path directory, Identity identity, Seed seed, RandomGenerator random) {
                delegate.create(directory, identity, seed, random);
            }

            @Override
            public Optional<Identity> identity(Path root) throws IOException {
                return delegate.identity(root);
            }
        };
    }

    @Override
    public Identity identity() {
        return delegate.identity();
    }

    @Override
    public Group form(LogEntry entry, ClusterId cluster) {
        return monitored(delegate.form(entry, cluster));
    }

    @Override
    public Group openGroup() {
        return monitored(delegate.openGroup());
    }

    private Group monitored(Group group) {
        Member self = new Member(identity().node(), identity().storage());
        monitor.votes.opened(self, group.votes().read());
        ShadowLog copy;
        try {
            copy = monitor.logs.opened(self, group.log());
        } catch (UnfinishedException e) { // the monitor's own reads can hit a shortage too
            group.close();
            throw e;
        }
        monitor.opened(copy);
        return new MonitoredGroup(
                group,
                new MonitoredVotes(group.votes(), self),
                new MonitoredLog(group.log(), copy),
                new MonitoredCheckpoints(group.checkpoints(), copy),
                copy,
                monitor);
    }

    @Override
    public void raise(int level) {
        if (level > FeatureLevel.OLDEST_SERVED) {
            monitor.levels.pin(identity().node());
        }
        delegate.raise(level);
    }

    @Override
    public void mark(@Nullable Restore restore) {
        delegate.mark(restore);
    }

    @Override
    public Identity dropCluster() {
        return delegate.dropCluster();
    }

    @Override
    public Identity moveAside() {
        return delegate.moveAside();
    }

    @Override
    public List<KeptCopy> keptCopies() {
        return delegate.keptCopies();
    }

    @Override
    public void deleteKeptCopy(String directory, Consumer<String> deleting) {
        delegate.deleteKeptCopy(directory, deleting);
    }

    @Override
    public StorageReport verify(Consumer<String> reading) {
        return delegate.verify(reading);
    }

    @Override
    public void close() {
        delegate.close();
    }

    private record MonitoredGroup(
            Group group,
            VoteStore votes,
            ChangeLog log,
            Checkpoints checkpoints,
            ShadowLog copy,
            InvariantMonitor monitor)
            implements Group {
        @Override
        public void install(IncomingSnapshot snapshot) {
            monitor.logs.installing(copy, snapshot.index(), snapshot.epoch());
            group.install(snapshot);
        }

        @Override
        public List<StorageHistories.Known> histories() {
            return group.histories();
        }

        @Override
        public void saveHistories(List<StorageHistories.Known> known) {
            group.saveHistories(known);
        }

        @Override
        public SavedClock savedClock() {
            SavedClock clock = group.savedClock();
            monitor.time.saved(copy.member, clock);
            return clock;
        }

        @Override
        public void saveClock(SavedClock clock) {
            group.saveClock(clock);
            monitor.time.saved(copy.member, clock);
        }

        @Override
        public Repairs repairs() {
            return group.repairs();
        }

        @Override
        public CheckProgress checkProgress() {
            return group.checkProgress();
        }

        @Override
        public void saveCheckProgress(CheckProgress progress) {
            group.saveCheckProgress(progress);
        }

        @Override
        public void verifyMetadata(Consumer<String> reading) {
            group.verifyMetadata(reading);
        }

        @Override
        public @Nullable FileCheck metadataDamage() {
            return group.metadataDamage();
        }

        @Override
        public Space space() {
            return group.space();
        }

        @Override
        public boolean reserve() {
            return group.reserve();
        }

        @Override
        public Bodies bodies() {
            return group.bodies();
        }

        @Override
        public long diskBytes() {
            return group.diskBytes();
        }

        @Override
        public StorageReport verify(Consumer<String> reading) {
            return group.verify(reading);
        }

        @Override
        public void close() {
            group.close();
        }

        @Override
        public Backup backUp(BackupRequest request) {
            return group.backUp(request);
        }
    }

    private final class MonitoredVotes implements VoteStore {
        private final VoteStore votes;
        private final Member self;

        MonitoredVotes(VoteStore votes, Member self) {
            this.votes = votes;
            this.self = self;
        }

        @Override
        public Vote read() {
            return votes.read();
        }

        @Override
        public StorageHistory history() {
            return votes.history();
        }

        @Override
        public void write(Vote vote, StorageHistory history) {
            votes.write(vote, history);
            if (alive.getAsBoolean()) {
                monitor.votes.written(self, vote);
            }
        }

        @Override
        public void writeCopy() {
            votes.writeCopy();
        }
    }

    private final class MonitoredCheckpoints implements Checkpoints {
        private final Checkpoints checkpoints;
        private final ShadowLog copy;

        MonitoredCheckpoints(Checkpoints checkpoints, ShadowLog copy) {
            this.checkpoints = checkpoints;
            this.copy = copy;
        }

        @Override
        public @Nullable Loaded load() {
            return checkpoints.load();
        }

        @Override
        public long write(FrozenBodies instant, StateWriter state, LiveBodies live) {
            return checkpoints.write(instant, state, live);
        }

        @Override
        public long diskBytes() {
            return checkpoints.diskBytes();
        }

        @Override
        public void publish() {
            checkpoints.publish();
            if (alive.getAsBoolean()) {
                monitor.logs.checkpointed(copy, checkpoints.index());
            }
        }

        @Override
        public long index() {
            return checkpoints.index();
        }

        @Override
        public @Nullable Snapshot pin() {
            return checkpoints.pin();
        }

        @Override
        public boolean pollUnpinnedFiles() {
            return checkpoints.pollUnpinnedFiles();
        }

        @Override
        public void deleteObsoleteFiles() {
            checkpoints.deleteObsoleteFiles();
        }

        @Override
        public IncomingSnapshot receive(long index, long epoch, long length, StorageId source) {
            return checkpoints.receive(index, epoch, length, source);
        }
    }

    private final class MonitoredLog implements ChangeLog {
        private final ChangeLog log;
        private final ShadowLog copy;

        MonitoredLog(ChangeLog log, ShadowLog copy) {
            this.log = log;
            this.copy = copy;
        }

        @Override
        public void append(long ticket, List<LogEntry> entries) {
            monitor.logs.appended(copy, ticket, entries);
            log.append(ticket, entries);
        }

        @Override
        public void truncate(long ticket, long fromIndex) {
            monitor.logs.truncated(copy, ticket, fromIndex);
            log.truncate(ticket, fromIndex);
        }

        @Override
        public long flush(long nowNanos) {
            long ticket = log.flush(nowNanos);
            if (alive.getAsBoolean()) {
                copy.flushed(ticket, log.flushedIndex());
            }
            return ticket;
        }

        @Override
        public void compact(long index, long keepBytes) {
            log.compact(index, keepBytes);
        }

        @Override
        public boolean isStalled() {
            return log.isStalled();
        }

        @Override
        public boolean hasStaged() {
            return log.hasStaged();
        }

        @Override
        public long nextFlushNanos() {
            return log.nextFlushNanos();
        }

        @Override
        public long flushedIndex() {
            return log.flushedIndex();
        }

        @Override
        public long stagedBytes() {
            return log.stagedBytes();
        }

        @Override
        public long segmentBytes() {
            return log.segmentBytes();
        }

        @Override
        public long bytesAfter(long index) {
            return log.bytesAfter(index);
        }

        @Override
        public FlushStats flushStats() {
            return log.flushStats();
        }

        @Override
        public long firstIndex() {
            return log.firstIndex();
        }

        @Override
        public LogPosition last() {
            return log.last();
        }

        @Override
        public long epochAt(long index) {
            return log.epochAt(index);
        }

        @Override
        public List<LogEntry> entriesUnlessDamaged(long fromIndex, int maxBytes) {
            return log.entriesUnlessDamaged(fromIndex, maxBytes);
        }

        @Override
        public List<LogEntry> entries(long fromIndex, int maxBytes) {
            return log.entries(fromIndex, maxBytes);
        }
    }
}

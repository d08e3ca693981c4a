package io.ngrid.model;

import io.ngrid.api.NodeId;
import io.ngrid.simulation.Components;
import io.ngrid.spi.LogReader;
import io.ngrid.spi.election.Election;
import io.ngrid.spi.election.ElectionEffect;
import io.ngrid.spi.election.ElectionEvent;
import io.ngrid.spi.election.ElectionFactory;
import io.ngrid.spi.election.Vote;
import io.ngrid.spi.replication.Formation;
import io.ngrid.spi.replication.FormationOptions;
import io.ngrid.spi.replication.Replication;
import io.ngrid.spi.replication.ReplicationEffect;
import io.ngrid.spi.replication.ReplicationEvent;
import io.ngrid.spi.replication.ReplicationFactory;
import io.ngrid.spi.replication.ReplicationOptions;
import io.ngrid.spi.storage.ChangeLog;
import io.ngrid.spi.storage.Group;
import io.ngrid.spi.storage.IncomingSnapshot;
import io.ngrid.spi.storage.Storage;
import io.ngrid.spi.storage.StorageFactory;
import io.ngrid.spi.storage.VoteStore;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.random.RandomGenerator;

/** Wraps the components of simulated nodes so that a {@link Recording} sees their inputs and effects. */
final class RecordingComponents {
    private final Recording recording;
    private final Map<NodeId, Group> groups = new HashMap<>();

    private RecordingComponents(Recording recording) {
        this.recording = recording;
    }

    static Components of(Components components, Recording recording) {
        RecordingComponents recorded = new RecordingComponents(recording);
        return new Components(
                recorded.election(components.election()),
                recorded.replication(components.replication()),
                recorded.storage(components.storage()));
    }

    @SuppressWarnings("unchecked")
    private ElectionFactory election(ElectionFactory delegate) {
        return (options, random, now) -> {
            NodeId self = options.self().node();
            Group found = Objects.requireNonNull(groups.get(self));
            recording.started(
                    options.self(),
                    options.vote(),
                    found.log(),
                    found.checkpoints().index());
            return Interceptor.on(
                    Election.class, delegate.create(options, random, now), "handle", (arguments, call) -> {
                        if (arguments[0] instanceof ElectionEvent.Degraded) {
                            recording.degraded(self);
                        }
                        List<ElectionEffect> effects = (List<ElectionEffect>) Objects.requireNonNull(call.proceed());
                        recording.decided(self, effects);
                        return effects;
                    });
        };
    }

    private ReplicationFactory replication(ReplicationFactory delegate) {
        return new ReplicationFactory() {
            @Override
            @SuppressWarnings("unchecked")
            public Replication create(ReplicationOptions options, LogReader log, long nowNanos) {
                NodeId self = options.self().node();
                return Interceptor.on(
                        Replication.class, delegate.create(options, log, nowNanos), "handle", (arguments, call) -> {
                            List<ReplicationEffect> effects =
                                    (List<ReplicationEffect>) Objects.requireNonNull(call.proceed());
                            recording.decided(self, (ReplicationEvent) arguments[0], effects);
                            return effects;
                        });
            }

            @Override
            public Formation createFormation(FormationOptions options, RandomGenerator random, long nowNanos) {
                return delegate.createFormation(options, random, nowNanos);
            }
        };
    }

    private StorageFactory storage(StorageFactory delegate) {
        return Interceptor.on(StorageFactory.class, delegate, "open", (arguments, call) -> {
            Storage storage = (Storage) Objects.requireNonNull(call.proceed());
            NodeId node = storage.identity().node();
            Interceptor.Around group =
                    (none, opening) -> group(node, (Group) Objects.requireNonNull(opening.proceed()));
            return Interceptor.on(
                    Storage.class, Interceptor.on(Storage.class, storage, "form", group), "openGroup", group);
        });
    }

    private Group group(NodeId node, Group delegate) {
        groups.put(node, delegate);
        VoteStore votes = Interceptor.on(VoteStore.class, delegate.votes(), "write", (arguments, call) -> {
            Vote vote = (Vote) arguments[0];
            recording.writing(node, vote);
            Object result = call.proceed();
            recording.written(node, vote);
            return result;
        });
        ChangeLog log = Interceptor.on(ChangeLog.class, delegate.log(), "flush", (arguments, call) -> {
            Long ticket = (Long) Objects.requireNonNull(call.proceed());
            recording.flushed(node, ticket);
            return ticket;
        });
        Group tapped = Interceptor.on(Group.class, delegate, "votes", (none, call) -> votes);
        tapped = Interceptor.on(Group.class, tapped, "install", (arguments, call) -> {
            IncomingSnapshot snapshot = (IncomingSnapshot) arguments[0];
            recording.installing(node, snapshot.index(), snapshot.epoch());
            return call.proceed();
        });
        return Interceptor.on(Group.class, tapped, "log", (none, call) -> log);
    }
}

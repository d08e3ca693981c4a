package io.ngrid.amqp.server;

import io.ngrid.amqp.AmqpConfig;
import io.ngrid.amqp.link.End;
import io.ngrid.amqp.link.Refusal;
import io.ngrid.amqp.settings.AmqpSettings;
import io.ngrid.api.ClientLink;
import io.ngrid.api.Printable;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.apache.qpid.protonj2.engine.Engine;
import org.apache.qpid.protonj2.engine.EngineHandler;
import org.apache.qpid.protonj2.engine.EngineHandlerContext;
import org.apache.qpid.protonj2.engine.IncomingAMQPEnvelope;
import org.apache.qpid.protonj2.engine.Link;
import org.apache.qpid.protonj2.engine.OutgoingAMQPEnvelope;
import org.apache.qpid.protonj2.engine.Session;
import org.apache.qpid.protonj2.engine.impl.ProtonPerformativeHandler;
import org.apache.qpid.protonj2.engine.impl.ProtonSession;
import org.apache.qpid.protonj2.types.transport.AmqpError;
import org.apache.qpid.protonj2.types.transport.Attach;
import org.apache.qpid.protonj2.types.transport.Begin;
import org.apache.qpid.protonj2.types.transport.Detach;
import org.apache.qpid.protonj2.types.transport.Flow;
import org.apache.qpid.protonj2.types.transport.Open;
import org.apache.qpid.protonj2.types.transport.Performative;
import org.apache.qpid.protonj2.types.transport.Role;
import org.apache.qpid.protonj2.types.transport.SessionError;
import org.apache.qpid.protonj2.types.transport.Transfer;
import org.jspecify.annotations.Nullable;

/**
 * A connection's sessions and links. It sits in the engine's pipeline and sees each performative first, to enforce the
 * limits and the rules of the protocol that the engine leaves out. Used only on the loop.
 */
final class Sessions implements EngineHandler {
    /** Refused links that the client may leave attached before its connection is ended. */
    static final int REFUSED_LINKS_MAX = 64;

    private final ServerConnection connection;
    private final AmqpConfig config;
    private final Flows flows;
    private final Unsettled unsettled;
    private final Map<Integer, SessionLinks> byChannel = new HashMap<>();

    /** Includes the links that have been detached, but whose handlers are still closing. */
    private final Set<ServerLink> links = new LinkedHashSet<>();

    private int unansweredEnds;
    private @Nullable Link<?> attached;

    private record Name(String name, boolean clientReceives) {}

    private static final class SessionLinks {
        final Map<Long, ServerLink> byHandle = new HashMap<>();

        /** Includes the links whose handlers are still closing. */
        final Map<Name, ServerLink> byName = new HashMap<>();

        int localChannel = -1;
    }

    Sessions(ServerConnection connection) {
        this.connection = connection;
        config = connection.config();
        flows = new Flows(connection);
        unsettled = new Unsettled(connection);
    }

    void install(Engine engine) {
        // Input passes the pipeline from its last handler to its first, which does not pass it on.
        engine.pipeline()
                .removeFirst()
                .addFirst("limits", this)
                .addFirst("flows", flows)
                .addFirst("unsettled", unsettled)
                .addFirst("amqp", new ProtonPerformativeHandler());
        engine.connection().senderOpenHandler(link -> attached = link).receiverOpenHandler(link -> attached = link);
    }

    @Override
    public void handleRead(EngineHandlerContext context, IncomingAMQPEnvelope envelope) {
        // The engine's decoder would swallow an exception if the frame has a payload.
        try {
            dispatch(envelope.getBody(), envelope.getChannel() & 0xffff, () -> context.fireRead(envelope));
        } catch (RuntimeException e) {
            connection.failed(e);
        }
    }

    @Override
    public void handleWrite(EngineHandlerContext context, OutgoingAMQPEnvelope envelope) {
        if (envelope.getBody() instanceof Attach attach) {
            Name name = new Name(attach.getName(), attach.getRole() == Role.SENDER);
            byChannel.values().stream()
                    .filter(session -> session.localChannel == envelope.getChannel())
                    .map(session -> session.byName.get(name))
                    .filter(Objects::nonNull)
                    .forEach(link -> link.attachedAs(attach.getHandle()));
        }
        context.fireWrite(envelope);
    }

    private void dispatch(Performative body, int channel, Runnable engine) {
        if ((body instanceof Open) == connection.connection().isRemotelyOpen()) {
            throw violation("A connection must begin with exactly one open frame");
        }
        if (body instanceof Transfer transfer) {
            transfer(transfer, channel, engine);
        } else if (body instanceof Flow flow && flow.hasHandle()) {
            flows.read(flow, channel, link(session(channel), flow.getHandle()), engine);
        } else if (body instanceof Attach attach) {
            attach(attach, session(channel), engine);
        } else if (body instanceof Detach detach) {
            detach(detach, channel, engine);
        } else if (body instanceof Begin begin) {
            begin(begin, channel, engine);
        } else if (body.getPerformativeType() == Performative.PerformativeType.END) {
            end(channel, engine);
        } else {
            engine.run();
        }
    }

    private void begin(Begin begin, int channel, Runnable engine) {
        if (channel >= config.get(AmqpSettings.SESSIONS_MAX)
                || byChannel.size() + unansweredEnds >= config.get(AmqpSettings.SESSIONS_MAX)) {
            throw limit("sessions.max", config.get(AmqpSettings.SESSIONS_MAX), "sessions");
        }
        if (begin.hasRemoteChannel() || byChannel.putIfAbsent(channel, new SessionLinks()) != null) {
            throw violation("The client has begun a session on channel " + channel + " twice");
        }
        connection.connection().sessionOpenHandler(session -> {
            SessionLinks state = session(channel);
            state.localChannel = ((ProtonSession) session).getLocalChannel();
            session.closeHandler(ended -> answerEnd(session, state)).open();
        });
        engine.run();
    }

    private void end(int channel, Runnable engine) {
        List.copyOf(session(channel).byName.values()).forEach(link -> link.stop(End.SESSION_ENDED));
        engine.run();
        byChannel.remove(channel);
    }

    private void answerEnd(Session session, SessionLinks state) {
        List<ServerLink> ending = List.copyOf(state.byName.values());
        if (ending.isEmpty()) {
            session.close();
            return;
        }
        unansweredEnds++;
        var _ = Stages.all(ending.stream().map(ServerLink::released).toList()).whenComplete((result, failure) -> {
            unansweredEnds--;
            ending.forEach(links::remove);
            connection.write(() -> session.setCondition(
                            failure == null ? null : Refusal.of(failure).error())
                    .close());
        });
    }

    private void attach(Attach attach, SessionLinks session, Runnable engine) {
        if (links.size() >= config.get(AmqpSettings.LINKS_MAX) + REFUSED_LINKS_MAX) {
            throw limit("links.max", config.get(AmqpSettings.LINKS_MAX), "links");
        }
        if (session.byHandle.containsKey(attach.getHandle())) {
            throw new Refusal(SessionError.HANDLE_IN_USE, "The link handle " + attach.getHandle() + " is in use");
        }
        Name name = new Name(attach.getName(), attach.getRole() == Role.RECEIVER);
        ServerLink previous = session.byName.get(name);
        if (previous != null && previous.link().isRemotelyOpen()) {
            throw violation("The session already has a link named " + Printable.value(name.name)
                    + ": give each sender and receiver its own name");
        }
        if (previous != null) {
            previous.answerDetach(null); // the engine would otherwise reuse the old link
        }
        attached = null;
        engine.run();
        if (attached == null) {
            return; // the engine has failed
        }
        ServerLink link = new ServerLink(connection, attached, unsettled);
        attached = null;
        session.byHandle.put(attach.getHandle(), link);
        session.byName.put(name, link);
        links.add(link);
        if (links.size() > config.get(AmqpSettings.LINKS_MAX)) {
            link.refuse(limit("links.max", config.get(AmqpSettings.LINKS_MAX), "links"));
        } else if (previous == null) {
            link.attach(connection.service());
        } else {
            // The new link may need the subscription that the old one is giving up.
            var _ = previous.released().whenComplete((result, failure) -> link.attach(connection.service()));
        }
    }

    private void detach(Detach detach, int channel, Runnable engine) {
        SessionLinks session = session(channel);
        ServerLink link = link(session, detach.getHandle());
        link.beforeDetach(detach.getClosed());
        forgetLatest(link, channel);
        session.byHandle.remove(detach.getHandle());
        engine.run();
        var _ = link.released().whenComplete((result, failure) -> {
            links.remove(link);
            session.byName.remove(new Name(link.link().getName(), link.link().isSender()), link);
            link.answerDetach(failure);
        });
    }

    private void transfer(Transfer transfer, int channel, Runnable engine) {
        ServerLink link = link(session(channel), transfer.getHandle());
        boolean continued = link.isWithinMessage();
        link.beforeTransfer(transfer);
        boolean settledLate = continued && (transfer.getAborted() || transfer.getSettled());
        engine.run();
        if (settledLate || !link.isServing()) {
            forgetLatest(link, channel);
        }
        connection.afterTransfer(link);
    }

    /** The engine's session remembers a delivery whose first transfer was unsettled, until it sees a disposition. */
    private void forgetLatest(ServerLink link, int channel) {
        if (link.deliveryId() >= 0 && connection.isOpen()) {
            unsettled.forget(link.deliveryId(), channel);
        }
    }

    /** Closes the handlers of all links. The result completes when they have released what they held. */
    CompletableFuture<Void> stop(End end) {
        List<ServerLink> ending = List.copyOf(links);
        ending.forEach(link -> link.stop(end));
        return Stages.all(ending.stream().map(ServerLink::released).toList());
    }

    List<ClientLink> describe() {
        return List.copyOf(links).stream()
                .map(ServerLink::describe)
                .filter(Objects::nonNull)
                .toList();
    }

    private SessionLinks session(int channel) {
        SessionLinks session = byChannel.get(channel);
        if (session == null) {
            throw violation("The client has used channel " + channel + ", which has no session");
        }
        return session;
    }

    private static ServerLink link(SessionLinks session, long handle) {
        ServerLink link = session.byHandle.get(handle);
        if (link == null) {
            throw new Refusal(SessionError.UNATTACHED_HANDLE, "The link handle " + handle + " is not attached");
        }
        return link;
    }

    private static Refusal violation(String message) {
        return new Refusal(AmqpError.NOT_ALLOWED, message);
    }

    private static Refusal limit(String key, int max, String what) {
        return new Refusal(
                AmqpError.RESOURCE_LIMIT_EXCEEDED,
                "The connection has reached " + key + " (" + max + "): close unused " + what + ", or raise it");
    }
}

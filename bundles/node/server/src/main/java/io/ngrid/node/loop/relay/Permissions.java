package io.ngrid.node.loop.relay;

import io.ngrid.api.Names;
import io.ngrid.api.Printable;
import io.ngrid.api.QueueSettings;
import io.ngrid.node.client.remote.ObjectName;
import io.ngrid.node.command.Action;
import io.ngrid.node.command.CatalogAction;
import io.ngrid.node.command.CompositeAction;
import io.ngrid.node.command.DeclarationAction;
import io.ngrid.node.command.DeliveryAction;
import io.ngrid.node.command.ElementAction;
import io.ngrid.node.command.LockAction;
import io.ngrid.node.command.MapAction;
import io.ngrid.node.command.OwnerAction;
import io.ngrid.node.command.Query;
import io.ngrid.node.command.QueueAction;
import io.ngrid.node.command.RestoreAction;
import io.ngrid.node.rpc.Request;
import io.ngrid.node.state.CatalogView;
import io.ngrid.node.state.queue.QueueProfile;
import io.ngrid.runtime.Outboxes;
import io.ngrid.spi.gateway.ClientRights;
import io.ngrid.spi.gateway.ClientRights.Use;
import io.ngrid.spi.settings.Value;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Decides which requests the user of a client may make [K5]. Event loop only. */
final class Permissions {
    /** The prefix of NGrid's own maps and locks. */
    private static final String RESERVED = "ngrid.";

    /** The prefix of the queues and topics of the AMQP server. */
    private static final String RESERVED_QUEUES = "ngrid.amqp.";

    private static final int MAX_REMEMBERED = 64;

    /** Ends a check. It has no stack trace, because a client can cause any number of them. */
    static final class Denied extends Exception {
        private static final long serialVersionUID = 1;

        Denied(String message) {
            super(message, null, false, false);
        }
    }

    private record Grant(Use use, String name) {}

    private final String user;
    private final ClientRights rights;

    /** Matching the patterns costs more than the rest of a small request. */
    private final Set<Grant> granted = new HashSet<>();

    Permissions(String user, ClientRights rights) {
        this.user = user;
        this.rights = rights;
    }

    /** @param catalog the relay's, which only names the dead-letter queue of a queue */
    void check(Action action, CatalogView catalog) throws Denied {
        switch (action) {
            case QueueAction queue -> check(queue);
            case MapAction map -> check(map);
            case DeliveryAction delivery -> check(delivery, catalog);
            case CompositeAction composite -> check(composite, catalog);
            case LockAction lock -> check(lock);
            case ElementAction element -> check(element);
            case CatalogAction change -> check(change);
            case DeclarationAction _, RestoreAction _ -> throw onlyOnNodes(action);
        }
    }

    private void check(QueueAction action) throws Denied {
        switch (action) {
            case QueueAction.OfferWith offer
            when offer.replacing() -> {
                onQueue(Use.SEND, offer.queue());
                removesJobs(offer.queue());
            }
            case QueueAction.Adding offer -> onQueue(Use.SEND, offer.queue());
            case QueueAction.Poll poll -> takes(poll.queue(), poll.max());
            case QueueAction.Clear clear -> onQueue(Use.MANAGE, clear.queue());
            case QueueAction.Move move -> moves(move.from(), move.to());
        }
    }

    /** A request for no element only returns the stored result of its sequence, which a permitted attempt has produced. */
    private void takes(String queue, int max) throws Denied {
        if (max != 0) {
            onQueue(Use.CONSUME, queue);
        }
    }

    /** A user who may only send must not remove the jobs of other senders, which a consumer can do anyway. */
    private void removesJobs(String queue) throws Denied {
        if (allows(Use.MANAGE, queue)) {
            onQueue(Use.MANAGE, queue);
        } else {
            onQueue(Use.SEND, queue);
            onQueue(Use.CONSUME, queue);
        }
    }

    private void moves(String from, String to) throws Denied {
        onQueue(Use.MANAGE, from);
        onQueue(Use.SEND, to);
    }

    private void check(DeliveryAction action, CatalogView catalog) throws Denied {
        switch (action) {
            case DeliveryAction.Settling settling ->
                onQueue(Use.CONSUME, settling.delivery().queue());
            case DeliveryAction.Receive receive -> takes(receive.queue(), receive.max());
            case DeliveryAction.ReceiveChosen chosen -> onQueue(Use.CONSUME, chosen.queue());
            case DeliveryAction.AddDeadLetters polled -> {
                // The elements were polled from this queue, or from its dead-letter queue.
                QueueProfile queue = catalog.queue(polled.queue());
                String letters = queue == null ? null : queue.deadLetters();
                onQueue(Use.CONSUME, letters != null && allows(Use.CONSUME, letters) ? letters : polled.queue());
            }
            case DeliveryAction.Redrive redrive -> onQueue(Use.MANAGE, redrive.queue());
            case DeliveryAction.RedrivePage redrive -> onQueue(Use.MANAGE, redrive.queue());
            case DeliveryAction.ReceiveFollowing following -> onQueue(Use.CONSUME, following.queue());
            case DeliveryAction.SendDeadLetter _ -> throw onlyOnNodes(action);
        }
    }

    private void check(ElementAction action) throws Denied {
        switch (action) {
            // These return elements of the session's own results, which would otherwise be lost.
            case ElementAction.ReturnDamaged _, ElementAction.ReturnPolled _, ElementAction.ReturnRest _ -> {}
            case ElementAction.Cancel cancel -> onQueue(Use.MANAGE, cancel.queue());
            case ElementAction.CancelJob cancel -> removesJobs(cancel.queue());
            case ElementAction.Delete delete -> onQueue(Use.MANAGE, delete.queue());
            case ElementAction.Retry retry -> onQueue(Use.MANAGE, retry.queue());
            case ElementAction.DeliverNow now -> onQueue(Use.MANAGE, now.queue());
            case ElementAction.Pause pause -> onQueue(Use.MANAGE, pause.queue());
            case ElementAction.Move move -> moves(move.queue(), move.target());
            case ElementAction.Bulk _ -> throw onlyOnNodes(action);
        }
    }

    private void check(MapAction action) throws Denied {
        switch (action) {
            case MapAction.OnKey write -> onMap(Use.WRITE, write.map());
            case MapAction.Add add -> onMap(Use.WRITE, add.map());
            case MapAction.PutAll all -> onMap(Use.WRITE, all.map());
            case MapAction.Touch touch -> onMap(Use.WRITE, touch.map());
            case MapAction.ClearMap clear when !clear.map().startsWith(RESERVED) -> onMap(Use.WRITE, clear.map());
            case MapAction.ClearMap _, MapAction.Hold _, OwnerAction _ -> throw onlyOnNodes(action);
        }
    }

    private void check(LockAction action) throws Denied {
        switch (action) {
            case LockAction.Renew renew -> onLock(renew.lock());
            case LockAction.Acquire acquire -> onLock(acquire.lock());
            case LockAction.Await await -> onLock(await.acquire().lock());
            case LockAction.Release release -> onLock(release.lock());
            case LockAction.Check check -> onLock(check.lock());
            case LockAction.Break _, LockAction.RaiseTokens _ -> throw onlyOnNodes(action);
        }
    }

    private void check(CompositeAction action, CatalogView catalog) throws Denied {
        switch (action) {
            case CompositeAction.Atomically step -> {
                for (CompositeAction.Condition condition : step.conditions()) {
                    onMap(Use.READ, condition.map());
                }
                for (Action part : step.steps()) {
                    check(part, catalog);
                }
            }
            case CompositeAction.OfferEach each -> {
                for (QueueAction offer : each.offers()) {
                    check(offer);
                }
            }
            case CompositeAction.Idempotent once -> {
                // All users share the names of producers, and a higher sequence suppresses the operations of the
                // others.
                require(Use.SEND, "producer", once.producer(), once.producer().startsWith(RESERVED));
                check(once.action(), catalog);
            }
            case CompositeAction.RecordMark _, CompositeAction.CheckCodec _, CompositeAction.Fence _ ->
                throw onlyOnNodes(action);
        }
    }

    private void check(CatalogAction action) throws Denied {
        switch (action) {
            case CatalogAction.CreateQueue create -> creates(create.settings());
            case CatalogAction.DefineQueue define
            when !define.exists() && define.settings().deliveries().topic() != null -> creates(define.settings());
            case CatalogAction.CreateMap create
            when create.settings().name().equals(Outboxes.MAP) -> onMap(Use.WRITE, Outboxes.MAP);
            case CatalogAction.CreateMap create -> {
                // The patterns of create were written for queues and topics, so they alone reach no map.
                onMap(Use.READ, create.settings().name());
                onMap(Use.CREATE, create.settings().name());
            }
            case CatalogAction.DefineQueue _,
                    CatalogAction.DefineMap _,
                    CatalogAction.DeleteQueue _,
                    CatalogAction.DeleteMap _,
                    CatalogAction.CreateTemporary _,
                    CatalogAction.RenewTemporary _,
                    CatalogAction.CreateSubscription _,
                    CatalogAction.DeleteSubscription _ -> throw onlyOnNodes(action);
        }
    }

    private void creates(QueueSettings queue) throws Denied {
        onQueue(Use.CREATE, queue.name());
        String topic = queue.deliveries().topic();
        if (topic != null) {
            onQueue(Use.CONSUME, Names.ofTopic(topic));
        }
        String letters = queue.deliveries().deadLetters();
        if (letters != null) {
            onQueue(Use.CREATE, letters);
        }
    }

    void check(Query query) throws Denied {
        switch (query) {
            case Query.OnMap read -> onMap(Use.READ, read.map());
            case Query.QueueSize(String queue) when queue.isEmpty() -> {} // it only asks for the read index
            case Query.QueueSize _, Query.QueueInfo _, Query.Paused _, Query.Drainable _ ->
                knows(((Query.OnQueue) query).queue());
            case Query.Remembers remembers -> onQueue(Use.SEND, remembers.queue());
            case Query.Browse _,
                    Query.Head _,
                    Query.BrowseFrom _,
                    Query.BrowseAfter _,
                    Query.Deliveries _,
                    Query.DeadLetters _,
                    Query.Listing _,
                    Query.Delayed _,
                    Query.Chosen _,
                    Query.Job _,
                    Query.Sequences _,
                    Query.StackTrace _ -> onQueue(Use.CONSUME, ((Query.OnQueue) query).queue());
        }
    }

    void check(Request.Interest interest) throws Denied {
        onQueue(interest.room() ? Use.SEND : Use.CONSUME, Request.Interest.queueOf(interest.queue()));
    }

    boolean mayConsume(String queue) {
        return allows(Use.CONSUME, queue);
    }

    boolean mayFollow(ObjectName object) {
        try {
            switch (object.kind()) {
                case QUEUE -> knows(object.name());
                case MAP -> onMap(Use.READ, object.name());
                case LOCK -> onLock(object.name());
            }
            return true;
        } catch (Denied _) {
            return false;
        }
    }

    /** Every use of a queue needs its settings and its size. */
    private void knows(String queue) throws Denied {
        for (Use use : List.of(Use.SEND, Use.CONSUME, Use.MANAGE)) {
            if (allows(use, queue)) {
                onQueue(use, queue);
                return;
            }
        }
        throw lacks("send or consume", "send or role.ROLE.consume", Names.isTopic(queue) ? "topic" : "queue", queue);
    }

    private void onQueue(Use use, String name) throws Denied {
        String plain = Names.unqualified(name);
        require(
                use,
                Names.isTopic(name) ? "topic" : "queue",
                name,
                Names.isTemporary(name) || plain.startsWith(RESERVED_QUEUES));
        String obstacle = rights.obstacle(use, name);
        if (obstacle != null) {
            throw new Denied("the client cannot use " + Printable.value(name) + ". " + obstacle);
        }
    }

    /** A write returns the previous value, so it includes reading. */
    private void onMap(Use use, String name) throws Denied {
        require(
                use == Use.READ && allows(Use.WRITE, name) ? Use.WRITE : use,
                "map",
                name,
                name.startsWith(RESERVED) && !name.equals(Outboxes.MAP));
    }

    private void onLock(String name) throws Denied {
        require(Use.LOCK, "lock", name, name.startsWith(RESERVED));
    }

    private void require(Use use, String kind, String name, boolean isReserved) throws Denied {
        if (isReserved) {
            throw new Denied(describe(kind, name) + " belongs to NGrid or to a node, and no client can use it");
        } else if (!allows(use, name)) {
            throw lacks(Value.word(use), Value.word(use), kind, name);
        }
    }

    private Denied lacks(String permission, String key, String kind, String name) {
        return new Denied("user " + Printable.value(user) + " lacks the permission " + permission + " for "
                + describe(kind, name) + ": add its name to role.ROLE." + key + " for one of the user's roles");
    }

    private static String describe(String kind, String name) {
        return kind + " " + Printable.value(kind.equals("topic") ? Names.unqualified(name) : name);
    }

    private boolean allows(Use use, String name) {
        Grant grant = new Grant(use, name);
        if (granted.contains(grant)) {
            return true;
        }
        boolean allowed = name.length() <= Names.MAX_LOCK_NAME && rights.allows(use, name);
        if (allowed) {
            if (granted.size() == MAX_REMEMBERED) {
                granted.clear();
            }
            granted.add(grant);
        }
        return allowed;
    }

    private static Denied onlyOnNodes(Action action) {
        return new Denied("a client cannot make the call " + action.opcode() + "; make it on a node");
    }
}

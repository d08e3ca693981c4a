package io.ngrid.node.loop.relay;

import io.ngrid.api.Names;
import io.ngrid.node.command.Action;
import io.ngrid.node.command.CatalogAction;
import io.ngrid.node.command.Command;
import io.ngrid.node.command.CompositeAction;
import io.ngrid.node.command.DeclarationAction;
import io.ngrid.node.command.DeliveryAction;
import io.ngrid.node.command.ElementAction;
import io.ngrid.node.command.LockAction;
import io.ngrid.node.command.MapAction;
import io.ngrid.node.command.Outcome;
import io.ngrid.node.command.QueueAction;
import io.ngrid.node.command.RestoreAction;
import io.ngrid.node.command.Result;
import io.ngrid.node.rpc.ClientCodec;
import io.ngrid.node.rpc.Request;
import io.ngrid.node.rpc.Response;
import io.ngrid.node.state.CatalogView;
import io.ngrid.spi.view.Actor;
import io.ngrid.spi.view.Audit;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Records the administrative calls of one connection in the audit trail, under the name of its user [K5]. Event loop only. */
final class AuditedCalls {
    private record Call(String action, String target) {}

    private record Operation(UUID session, long sequence) {}

    private final Actor actor;
    private final Audit.Sink sink;
    private final Map<Operation, Call> pending = new LinkedHashMap<>();

    AuditedCalls(String user, Audit.Sink sink) {
        this.actor = new Actor(user, Actor.Channel.AMQP);
        this.sink = sink;
    }

    void forwarded(Request request, CatalogView catalog) {
        if (request instanceof Request.Write write) {
            add(write.session(), write.sequence(), callOf(write.action(), catalog));
        } else if (request instanceof Request.Batch(Command.Batch batch, byte[] _)) {
            long sequence = batch.first();
            for (Command.Step step : batch.steps()) {
                if (step instanceof Command.Single(Action action)) {
                    add(batch.session(), sequence, callOf(action, catalog));
                }
                sequence += step.count();
            }
        }
    }

    private void add(UUID session, long sequence, @Nullable Call call) {
        if (call != null) {
            if (pending.size() >= Request.MAX_WRITES_IN_FLIGHT) {
                abandon();
            }
            pending.put(new Operation(session, sequence), call);
        }
    }

    /** The names are those that the same calls have on a node. */
    private static @Nullable Call callOf(Action action, CatalogView catalog) {
        return switch (action) {
            case QueueAction.Clear(String queue) -> new Call("queue-purge", queue);
            case QueueAction.Move move -> new Call("queue-redrive", move.to());
            case MapAction.ClearMap(String map) -> new Call("map-clear", map);
            case DeliveryAction.Redrive redrive -> new Call("queue-redrive", redrive.queue());
            case DeliveryAction.RedrivePage redrive -> new Call("queue-redrive", redrive.queue());
            case ElementAction element -> callOf(element);
            case CatalogAction.CreateQueue create -> creation(create.settings().name(), catalog);
            case CatalogAction.DefineQueue define -> creation(define.settings().name(), catalog);
            case CatalogAction.CreateMap create
            when catalog.map(create.settings().name()) == null ->
                new Call("map-create", create.settings().name());
            case QueueAction _,
                    MapAction _,
                    DeliveryAction _,
                    CompositeAction _,
                    LockAction _,
                    CatalogAction _,
                    DeclarationAction _,
                    RestoreAction _ -> null;
        };
    }

    private static @Nullable Call callOf(ElementAction action) {
        return switch (action) {
            case ElementAction.Delete(String queue, long sequence) -> onElement("element-delete", queue, sequence);
            case ElementAction.Retry(String queue, long sequence) -> onElement("element-retry", queue, sequence);
            case ElementAction.DeliverNow(String queue, long sequence) -> onElement("element-deliver", queue, sequence);
            case ElementAction.Move move -> onElement("element-move", move.queue(), move.sequence());
            case ElementAction.Pause(String queue, boolean paused) ->
                new Call(paused ? "queue-pause" : "queue-resume", queue);
            case ElementAction.Cancel _,
                    ElementAction.CancelJob _,
                    ElementAction.Bulk _,
                    ElementAction.ReturnDamaged _,
                    ElementAction.ReturnPolled _,
                    ElementAction.ReturnRest _ -> null;
        };
    }

    /** Every handle opens its queue with a creation, so only that of a missing queue is recorded. */
    private static @Nullable Call creation(String name, CatalogView catalog) {
        return catalog.queue(name) != null
                ? null
                : new Call(Names.isTopic(name) ? "topic-create" : "queue-create", Names.unqualified(name));
    }

    private static Call onElement(String action, String queue, long sequence) {
        return new Call(action, queue + "#" + sequence);
    }

    /** Decodes the responses only while such a call is pending. */
    void answered(byte[] body) {
        if (pending.isEmpty()) {
            return;
        }
        for (Response response : ClientCodec.decodeResponses(body)) {
            if (response instanceof Response.Executed executed) {
                end(executed.session(), executed.sequence(), executed.result());
            } else if (response instanceof Response.Results results) {
                long sequence = results.first();
                for (Outcome.Part part : results.results()) {
                    for (int i = 0; i < part.count(); i++) {
                        end(results.session(), sequence++, ((Outcome.Executed) part.outcome()).result());
                    }
                }
            }
        }
    }

    private void end(UUID session, long sequence, Result result) {
        Call call = pending.remove(new Operation(session, sequence));
        if (call != null) {
            String outcome = result instanceof Result.Failed failed
                    ? failed.message()
                    : result.equals(new Result.Flag(false)) ? "no change" : "done";
            sink.audit(actor, call.action, call.target, !(result instanceof Result.Failed), outcome + ", for a client");
        }
    }

    /** Called when no further result can arrive. */
    void abandon() {
        pending.values()
                .forEach(call -> sink.audit(
                        actor,
                        call.action,
                        call.target,
                        false,
                        "outcome unknown: the client's connection ended without the result"));
        pending.clear();
    }
}

package io.ngrid.console.api;

import static io.ngrid.console.api.Route.OPTIONS;
import static io.ngrid.console.api.Route.SETTINGS;
import static io.ngrid.console.api.Route.change;
import static io.ngrid.console.api.Route.read;
import static io.ngrid.console.api.Route.result;

import io.ngrid.api.CancelResult;
import io.ngrid.api.JobId;
import io.ngrid.api.OfferResult;
import io.ngrid.console.http.Failure;
import io.ngrid.console.http.Parameters;
import io.ngrid.spi.admin.ChangeResult;
import io.ngrid.spi.admin.ElementGroup;
import io.ngrid.spi.admin.KeyBacklogs;
import io.ngrid.spi.admin.QueueOperations;
import java.util.List;
import java.util.Map;

/** The routes for queues and their elements. */
final class QueueRoutes {
    private static final List<String> QUEUE = List.of("queue");
    private static final List<String> ELEMENT = List.of("queue", "sequence");
    private static final List<String> JOB = List.of("queue", "id", "ordering.key");

    static final List<Route> ALL = List.of(
            read(
                    "queue/settings",
                    QUEUE,
                    call -> Map.of("settings", call.queues().settings(call.queue()))),
            read("queue/keys", List.of("queue", "limit"), QueueRoutes::keys),
            read("elements", List.of("queue", "state", "from", "limit"), QueueRoutes::elements),
            read("element", ELEMENT, call -> call.queues().element(call.queue(), call.sequence())),
            read(
                    "element/stack-trace",
                    ELEMENT,
                    call -> Map.of("stackTrace", call.queues().stackTrace(call.queue(), call.sequence()))),
            change("element/retry", ELEMENT, call -> result(call.queues().retryElement(call.queue(), call.sequence()))),
            change(
                    "element/deliver",
                    ELEMENT,
                    call -> result(call.queues().deliverElement(call.queue(), call.sequence()))),
            change(
                    "element/move",
                    List.of("queue", "sequence", "target"),
                    call -> result(call.queues().moveElement(call.queue(), call.sequence(), call.text("target")))),
            change(
                    "element/delete",
                    ELEMENT,
                    call -> result(call.queues().deleteElement(call.queue(), call.sequence()))),
            change(
                    "element/delete-damaged",
                    List.of("queue", "confirm"),
                    call -> result(call.queues()
                            .deleteDamagedElements(
                                    call.queue(), call.parameters().number("confirm")))),
            read("job", JOB, call -> call.queues().job(call.queue(), job(call))),
            change("job/cancel", JOB, QueueRoutes::cancelJob),
            change("queue/offer", List.of("queue", "text", OPTIONS), QueueRoutes::offer),
            change("queue/pause", QUEUE, call -> result(call.queues().pause(call.queue()))),
            change("queue/resume", QUEUE, call -> result(call.queues().resume(call.queue()))),
            change("queue/purge", QUEUE, QueueRoutes::purge),
            change("queue/redrive", List.of("queue", "max"), QueueRoutes::redrive),
            change(
                    "queue/create",
                    List.of("queue", SETTINGS),
                    call -> result(
                            call.queues().create(call.queue(), call.parameters().except("queue")))),
            change(
                    "queue/set",
                    List.of("queue", SETTINGS),
                    call -> result(
                            call.queues().set(call.queue(), call.parameters().except("queue")))),
            change("queue/delete", List.of("queue", "force"), QueueRoutes::delete));

    private record Offered(String result, long sequence) {}

    private record Redriven(String result, long count, long remaining) {}

    private record Cancelled(String result, CancelResult status) {}

    private QueueRoutes() {}

    private static Object elements(Call call) {
        Parameters parameters = call.parameters();
        return call.queues()
                .elementsIn(
                        call.queue(),
                        parameters.constant("state", ElementGroup.READY),
                        parameters.number("from", 0, Long.MAX_VALUE, 0),
                        call.limit());
    }

    private static Object keys(Call call) {
        long limit = call.parameters().number("limit", 1, KeyBacklogs.MAX_KEYS, KeyBacklogs.DEFAULT_KEYS);
        return call.queues().keys(call.queue(), (int) limit);
    }

    private static JobId job(Call call) {
        return QueueOperations.jobId(call.text("id"), call.parameters().text("ordering.key", ""));
    }

    private static Object cancelJob(Call call) {
        ChangeResult.Cancelled cancelled = call.queues().cancelJob(call.queue(), job(call));
        return new Cancelled(cancelled.text(), cancelled.status());
    }

    private static Object offer(Call call) {
        Map<String, String> options = call.parameters().except("queue", "text");
        OfferResult offer = call.queues().offer(call.queue(), call.text("text"), options);
        return switch (offer.status()) {
            case ADDED -> new Offered("offered", offer.sequence());
            case DUPLICATE -> new Offered("duplicate", offer.sequence());
            case KEPT -> new Offered("kept", offer.sequence());
            case FULL ->
                throw Failure.REJECTED.exception(
                        call.queues().explainFull(call.queue(), options) + "; consume elements or raise its capacity");
        };
    }

    private static Object purge(Call call) {
        return result(call.queues().purge(call.queue()));
    }

    private static Object redrive(Call call) {
        QueueOperations.Redriven result =
                call.queues().redrive(call.queue(), call.parameters().number("max", 1, Long.MAX_VALUE, Long.MAX_VALUE));
        return new Redriven(result.text(), result.count(), result.remaining());
    }

    private static Object delete(Call call) {
        return result(call.queues().delete(call.queue(), call.parameters().flag("force")));
    }
}

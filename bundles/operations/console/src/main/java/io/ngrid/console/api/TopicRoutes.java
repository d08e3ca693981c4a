package io.ngrid.console.api;

import static io.ngrid.console.api.Route.OPTIONS;
import static io.ngrid.console.api.Route.SETTINGS;
import static io.ngrid.console.api.Route.change;
import static io.ngrid.console.api.Route.read;
import static io.ngrid.console.api.Route.result;

import java.util.List;
import java.util.Map;

/** The routes for topics. Their subscriptions are queues. */
final class TopicRoutes {
    static final List<Route> ALL = List.of(
            read(
                    "topic/settings",
                    List.of("topic"),
                    call -> Map.of("settings", call.topics().settings(call.topic()))),
            change("topic/publish", List.of("topic", "text", OPTIONS), TopicRoutes::publish),
            change("topic/subscribe", List.of("topic", "name", SETTINGS), TopicRoutes::subscribe),
            change(
                    "topic/create",
                    List.of("topic", SETTINGS),
                    call -> result(
                            call.topics().create(call.topic(), call.parameters().except("topic")))),
            change(
                    "topic/set",
                    List.of("topic", SETTINGS),
                    call -> result(
                            call.topics().set(call.topic(), call.parameters().except("topic")))),
            change("topic/delete", List.of("topic", "force"), TopicRoutes::delete));

    private TopicRoutes() {}

    private static Object publish(Call call) {
        Map<String, String> options = call.parameters().except("topic", "text");
        return result(call.topics().publish(call.topic(), call.text("text"), options));
    }

    private static Object subscribe(Call call) {
        Map<String, String> settings = call.parameters().except("topic", "name");
        return result(call.topics().subscribe(call.topic(), call.text("name"), settings));
    }

    private static Object delete(Call call) {
        call.topics().delete(call.topic(), call.parameters().flag("force"));
        return result("deleted");
    }
}

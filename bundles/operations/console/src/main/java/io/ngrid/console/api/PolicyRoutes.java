package io.ngrid.console.api;

import io.ngrid.spi.admin.PolicyOperations;
import io.ngrid.spi.admin.PolicyOperations.Change;
import java.util.List;
import java.util.Map;

/** The routes for the policies of this node's AMQP server. */
final class PolicyRoutes {
    static final List<Route> ALL = List.of(
            Route.monitor("policies", List.of(), PolicyRoutes::list),
            Route.read("policy/changes", List.of("queues"), PolicyRoutes::preview),
            ClusterRoutes.change("policy/apply", List.of("queues", "confirm"), PolicyRoutes::apply));

    private record PolicyView(String pattern, Map<String, String> settings) {}

    private record ChangeView(
            String queue, String policy, String differences, long expiring, String effects, boolean skipped) {
        ChangeView(Change change) {
            this(
                    change.queue(),
                    change.policy(),
                    change.differences(),
                    change.expiring(),
                    change.effects(),
                    change.skipped());
        }
    }

    private record Preview(String confirmation, List<ChangeView> changes) {}

    private record Result(String result, int changed, int skipped) {}

    private PolicyRoutes() {}

    private static Object list(Call call) {
        return Map.of(
                "policies",
                call.policies().list().stream()
                        .map(policy -> new PolicyView(policy.pattern(), policy.settings()))
                        .toList());
    }

    private static Object preview(Call call) {
        List<Change> preview = call.policies().preview(queues(call));
        return new Preview(
                Change.confirmation(preview),
                preview.stream().map(ChangeView::new).toList());
    }

    private static Object apply(Call call) {
        PolicyOperations.Applied applied = call.policies().applyConfirmed(queues(call), call.text("confirm"));
        return new Result(applied.summary(), applied.changed(), applied.skipped());
    }

    private static String queues(Call call) {
        return call.parameters().text("queues", "*");
    }
}

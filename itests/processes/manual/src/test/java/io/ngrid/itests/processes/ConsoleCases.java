package io.ngrid.itests.processes;

import java.util.List;

/** Tests that share the cluster and the browser of {@link ConsolePageCases}. */
abstract class ConsoleCases {
    final ConsoleCluster cluster;
    final ConsolePage page;

    ConsoleCases(ConsoleCluster cluster, ConsolePage page) {
        this.cluster = cluster;
        this.page = page;
    }

    void open(String user, String fragment) {
        page.openAs(user, cluster.url(cluster.follower()) + "#" + fragment);
    }

    ConsoleClient api() {
        return cluster.client(cluster.follower(), "admin");
    }

    ConsoleClient create(String queue, String... elements) {
        ConsoleClient api = api();
        api.post("queue/create", "queue", queue);
        for (String element : elements) {
            api.post("queue/offer", "queue", queue, "text", element);
        }
        return api;
    }

    List<String> ready(String queue) {
        return api().get("elements", "queue", queue).findValuesAsText("text");
    }
}

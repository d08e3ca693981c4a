package io.ngrid.console.api;

import io.ngrid.console.http.Parameters;
import io.ngrid.spi.admin.ClusterOperations;
import io.ngrid.spi.admin.ConnectionOperations;
import io.ngrid.spi.admin.Management;
import io.ngrid.spi.admin.MapOperations;
import io.ngrid.spi.admin.Monitoring;
import io.ngrid.spi.admin.PolicyOperations;
import io.ngrid.spi.admin.QueueOperations;
import io.ngrid.spi.admin.ScheduleOperations;
import io.ngrid.spi.admin.SearchOperations;
import io.ngrid.spi.admin.TopicOperations;
import io.ngrid.spi.view.Actor;
import java.util.Locale;
import java.util.function.Predicate;

/** An authorized request to a running node. */
record Call(Management management, Actor actor, Parameters parameters) {
    Monitoring monitoring() {
        return management.monitoring();
    }

    QueueOperations queues() {
        return management.queues(actor);
    }

    SearchOperations searches() {
        return management.searches(actor);
    }

    TopicOperations topics() {
        return management.topics(actor);
    }

    ConnectionOperations connections() {
        return management.connections(actor);
    }

    PolicyOperations policies() {
        return management.policies(actor);
    }

    ScheduleOperations schedules() {
        return management.schedules(actor);
    }

    MapOperations maps() {
        return management.maps(actor);
    }

    ClusterOperations cluster() {
        return management.cluster(actor);
    }

    String text(String name) {
        return parameters.text(name);
    }

    String queue() {
        return text("queue");
    }

    String topic() {
        return text("topic");
    }

    String map() {
        return text("map");
    }

    long sequence() {
        return parameters.number("sequence");
    }

    int limit() {
        return (int) parameters.number("limit", 1, 1_000, 100);
    }

    /** Selects the texts that contain the parameter {@code filter}, ignoring case. */
    Predicate<String> filter() {
        String wanted = parameters.text("filter", "").toLowerCase(Locale.ROOT);
        return text -> text.toLowerCase(Locale.ROOT).contains(wanted);
    }
}

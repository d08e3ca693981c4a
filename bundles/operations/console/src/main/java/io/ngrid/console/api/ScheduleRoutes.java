package io.ngrid.console.api;

import static io.ngrid.console.api.Route.change;
import static io.ngrid.console.api.Route.read;
import static io.ngrid.console.api.Route.result;

import io.ngrid.spi.view.ScheduleView;
import java.util.Comparator;
import java.util.List;
import java.util.Map;

/** The routes for schedules. */
final class ScheduleRoutes {
    private static final String SCHEDULE = "schedule";
    private static final Listing<ScheduleView> LISTING =
            new Listing<>("schedules", ScheduleView::name, Map.of("name", Comparator.comparing(ScheduleView::name)));

    static final List<Route> ALL = List.of(
            read(
                    "schedules",
                    List.of("filter", "sort", "order", "offset", "limit"),
                    call -> LISTING.page(call, call.schedules().list().stream())),
            change(
                    "schedule/pause",
                    List.of(SCHEDULE),
                    call -> result(call.schedules().pause(call.text(SCHEDULE)))),
            change(
                    "schedule/resume",
                    List.of(SCHEDULE),
                    call -> result(call.schedules().resume(call.text(SCHEDULE)))),
            change(
                    "schedule/run",
                    List.of(SCHEDULE),
                    call -> result(call.schedules().run(call.text(SCHEDULE)))),
            change(
                    "schedule/delete",
                    List.of(SCHEDULE),
                    call -> result(call.schedules().delete(call.text(SCHEDULE)))));

    private ScheduleRoutes() {}
}

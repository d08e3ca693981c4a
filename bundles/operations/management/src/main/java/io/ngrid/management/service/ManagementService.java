package io.ngrid.management.service;

import io.ngrid.api.ClientGateway;
import io.ngrid.management.content.JacksonJson;
import io.ngrid.management.findings.FileChecks;
import io.ngrid.management.operations.ClusterService;
import io.ngrid.management.operations.ConnectionService;
import io.ngrid.management.operations.Container;
import io.ngrid.management.operations.MapService;
import io.ngrid.management.operations.PolicyService;
import io.ngrid.management.operations.QueueService;
import io.ngrid.management.operations.ScheduleService;
import io.ngrid.management.operations.TopicService;
import io.ngrid.management.search.SearchService;
import io.ngrid.management.search.Searches;
import io.ngrid.management.status.Gateways;
import io.ngrid.management.status.QueueHistory;
import io.ngrid.management.status.RemoteConsumers;
import io.ngrid.spi.admin.ClusterOperations;
import io.ngrid.spi.admin.ConnectionOperations;
import io.ngrid.spi.admin.Json;
import io.ngrid.spi.admin.Management;
import io.ngrid.spi.admin.MapOperations;
import io.ngrid.spi.admin.Monitoring;
import io.ngrid.spi.admin.NodeAdmin;
import io.ngrid.spi.admin.PolicyOperations;
import io.ngrid.spi.admin.QueueOperations;
import io.ngrid.spi.admin.ScheduleOperations;
import io.ngrid.spi.admin.SearchOperations;
import io.ngrid.spi.admin.TopicOperations;
import io.ngrid.spi.callback.TaskTimer;
import io.ngrid.spi.gateway.Policies;
import io.ngrid.spi.view.Actor;
import io.ngrid.spi.view.Audit;
import java.time.Clock;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;

/** Implements {@link Management} on a running node. */
public final class ManagementService implements Management, AutoCloseable {
    private static final long FILE_CHECK_SECONDS = 5;
    private static final long EXPIRY_CHECK_SECONDS = 60;
    private static final long MAINTENANCE_SECONDS = 10;

    private final NodeAdmin view;
    private final NodeMonitoring monitoring;
    private final Gateways gateways = new Gateways();
    private final Json json = new JacksonJson();
    private final TaskTimer sampler;
    private final Searches searches;
    private final Container container;

    /** Starts the service in plain Java. */
    public ManagementService(NodeAdmin view) {
        this(view, Container.PLAIN);
    }

    /** Starts the service. */
    public ManagementService(NodeAdmin view, Container container) {
        this.view = view;
        this.container = container;
        FileChecks fileChecks = new FileChecks(container.etc());
        monitoring = new NodeMonitoring(view, container::refusals, fileChecks, gateways, Clock.systemUTC());
        view.reportConditions(monitoring::localConditions);
        String node = view.status().node().value();
        view.completeConsumers(measured -> RemoteConsumers.complete(node, measured, gateways.all()));
        view.reportPolicies(() -> gateways.policies().map(Policies::digest).orElse(""));
        view.answerPeers(new ConnectionService(view, gateways, new Audit(view::audit, Actor.CLUSTER))::answer);
        String name = "ngrid-" + node + "-sampler";
        sampler = new TaskTimer(name);
        repeat(monitoring::sample, QueueHistory.INTERVAL_SECONDS);
        repeat(fileChecks::refresh, FILE_CHECK_SECONDS);
        searches = new Searches(node, Searches.matchesIn(Runtime.getRuntime().maxMemory()), System::nanoTime);
        repeat(searches::expire, EXPIRY_CHECK_SECONDS);
        repeat(container::maintain, MAINTENANCE_SECONDS);
    }

    private void repeat(Runnable task, long seconds) {
        sampler.repeat(TimeUnit.SECONDS.toNanos(seconds), task);
    }

    /**
     * Shows a gateway and its clients until it is removed.
     *
     * @param bundle the symbolic name and ID of its bundle, as in {@code io.ngrid.amqp [57]}; empty outside Karaf
     */
    public void addGateway(ClientGateway gateway, String bundle) {
        gateways.add(gateway, bundle);
    }

    /** Stops showing a gateway. */
    public void removeGateway(ClientGateway gateway) {
        gateways.remove(gateway);
    }

    @Override
    public Monitoring monitoring() {
        return monitoring;
    }

    @Override
    public ClusterOperations cluster(Actor actor) {
        return new ClusterService(view, new Audit(view::audit, actor), container);
    }

    @Override
    public QueueOperations queues(Actor actor) {
        return new QueueService(view, new Audit(view::audit, actor));
    }

    @Override
    public TopicOperations topics(Actor actor) {
        return new TopicService(view, new Audit(view::audit, actor));
    }

    @Override
    public ConnectionOperations connections(Actor actor) {
        return new ConnectionService(view, gateways, new Audit(view::audit, actor));
    }

    @Override
    public PolicyOperations policies(Actor actor) {
        return new PolicyService(view, gateways, new Audit(view::audit, actor));
    }

    @Override
    public MapOperations maps(Actor actor) {
        return new MapService(view, new Audit(view::audit, actor));
    }

    @Override
    public ScheduleOperations schedules(Actor actor) {
        return new ScheduleService(view, new Audit(view::audit, actor));
    }

    @Override
    public SearchOperations searches(Actor actor) {
        return new SearchService(view, searches, actor);
    }

    @Override
    public Json json() {
        return json;
    }

    /** Stops sampling and searching, and waits for the threads so that they do not outlive the bundle. */
    @Override
    public void close() {
        view.completeConsumers(UnaryOperator.identity());
        view.reportPolicies(() -> "");
        view.answerPeers(question -> "");
        view.reportConditions(List::of);
        sampler.close();
        searches.close();
    }
}

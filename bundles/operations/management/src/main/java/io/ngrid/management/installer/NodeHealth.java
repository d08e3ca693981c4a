package io.ngrid.management.installer;

import java.lang.management.ManagementFactory;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import javax.management.JMException;
import javax.management.JMRuntimeException;
import javax.management.MBeanServer;
import javax.management.ObjectName;
import org.jspecify.annotations.Nullable;
import org.osgi.framework.Bundle;
import org.osgi.framework.BundleContext;
import org.osgi.framework.InvalidSyntaxException;
import org.osgi.framework.ServiceReference;

/** Decides whether everything that worked before an installation works again. It reads MBeans, because they are the same in all releases. */
final class NodeHealth {
    private static final String READY = "before.ready";
    private static final String BUNDLES = "before.bundles";
    private static final String GATEWAYS = "before.gateways";
    private static final String IMPAIRED = "before.impaired";
    private static final String REFUSED = "before.refused";
    private static final String COMPONENTS = "before.components";
    private static final String CODECS = "before.codecs";
    private static final String SERVICES = "before.services";

    /** The services that applications inject in all releases, also through Blueprint. */
    private static final List<String> SERVICE_TYPES = List.of(
            "io.ngrid.api.DistributedQueue",
            "io.ngrid.api.DistributedTopic",
            "io.ngrid.api.DistributedMap",
            "javax.jms.ConnectionFactory",
            "jakarta.jms.ConnectionFactory");

    private static final long POLL_MILLIS = 200;
    private static final long REPORT_MILLIS = 5_000;
    private static final long REPEAT_MILLIS = 30_000;

    /** Files are read after the node has started, and may be refused a moment later. */
    private static final long SETTLE_MILLIS = 2_000;

    /** An error can end without an operator, for example when a port becomes free. */
    private static final long ERROR_MILLIS = 20_000;

    private final MBeanServer server = ManagementFactory.getPlatformMBeanServer();
    private final BundleContext context;
    private final Plan plan;
    private final Progress progress;

    NodeHealth(BundleContext context, Plan plan, Progress progress) {
        this.context = context;
        this.plan = plan;
        this.progress = progress;
    }

    /** Adds what works now to the plan. */
    void record() throws JMException, InvalidSyntaxException {
        Set<String> active = new TreeSet<>();
        for (Bundle bundle : context.getBundles()) {
            if (bundle.getState() == Bundle.ACTIVE) {
                active.add(String.valueOf(bundle.getSymbolicName()));
            }
        }
        ObjectName node = node();
        Map<String, String> gateways = gateways();
        plan.with(READY, node != null && (Boolean) server.getAttribute(node, "Ready"))
                .withAll(BUNDLES, active)
                .withAll(GATEWAYS, gateways.keySet())
                .withAll(IMPAIRED, problems(gateways).keySet())
                .withAll(REFUSED, refused().keySet())
                .withAll(SERVICES, services())
                .withAll(COMPONENTS, working(components()))
                .withAll(CODECS, working(new CodecHealth(context).check()));
    }

    private Map<String, Optional<Problem>> components() {
        Map<String, Optional<Problem>> components = new TreeMap<>(new ComponentHealth(context).check());
        components.putAll(new BlueprintHealth(context).check());
        return components;
    }

    private Set<String> services() throws InvalidSyntaxException {
        Set<String> registered = new TreeSet<>();
        for (String type : SERVICE_TYPES) {
            if (context.getAllServiceReferences(type, null) != null) {
                registered.add(type);
            }
        }
        return registered;
    }

    private static List<String> working(Map<String, Optional<Problem>> parts) {
        return parts.keySet().stream()
                .filter(name -> Optional.empty().equals(parts.get(name)))
                .toList();
    }

    /** The symbolic names of the bundles that were active. */
    Set<String> activeBefore() {
        return plan.all(BUNDLES);
    }

    boolean wasReady() {
        return Boolean.parseBoolean(plan.get(READY));
    }

    /**
     * Waits until everything works again.
     *
     * @param timeoutMillis starts again whenever the node makes progress in catching up
     * @param latestMillis the time of day at which the wait ends regardless
     * @throws IllegalStateException with the problem that remains
     */
    void await(long timeoutMillis, long latestMillis) throws InterruptedException, InvalidSyntaxException {
        long advanced = now();
        long unhealthy = advanced;
        long withoutError = advanced;
        long reported = advanced - REPORT_MILLIS;
        String position = "";
        String shown = "";
        while (true) {
            Problem problem = problem();
            long now = now();
            if (problem == null || !problem.isError()) {
                withoutError = now;
            }
            if (problem == null) {
                if (now - unhealthy >= SETTLE_MILLIS) {
                    return;
                }
            } else {
                unhealthy = now;
                if (!problem.position().isEmpty() && !problem.position().equals(position)) {
                    position = problem.position();
                    advanced = now;
                }
                if (now - withoutError > ERROR_MILLIS) {
                    throw new IllegalStateException(problem.text());
                }
                if (now - advanced > timeoutMillis || System.currentTimeMillis() > latestMillis) {
                    throw new IllegalStateException(
                            problem.text() + " after " + (now - advanced) / 1000 + " s; the log may have the reason");
                }
                if (now - reported >= (problem.text().equals(shown) ? REPEAT_MILLIS : REPORT_MILLIS)) {
                    reported = now;
                    shown = problem.text();
                    progress.step("Waiting: " + problem.text());
                }
            }
            Thread.sleep(POLL_MILLIS);
        }
    }

    private static long now() {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
    }

    private @Nullable Problem problem() throws InvalidSyntaxException {
        Map<String, String> refused = refused();
        refused.keySet().removeAll(plan.all(REFUSED));
        if (!refused.isEmpty()) {
            return Problem.error(String.join("; ", refused.values()));
        }
        Set<String> stopped = stoppedBundles();
        if (!stopped.isEmpty()) { // after a restart, bundles may take long to start
            return Problem.pending("these bundles are not active: " + String.join(", ", stopped));
        }
        try {
            ObjectName node = node();
            if (node == null) {
                return Problem.pending("the node has not started");
            }
            if (wasReady() && !(Boolean) server.getAttribute(node, "Ready")) {
                return notReady(node);
            }
            Map<String, String> gateways = gateways();
            Map<String, String> problems = problems(gateways);
            problems.keySet().removeAll(plan.all(IMPAIRED));
            if (!problems.isEmpty()) {
                return Problem.error(String.join("; ", problems.values()));
            }
            Set<String> expected = plan.all(GATEWAYS);
            expected.removeAll(plan.all(IMPAIRED)); // a JMS factory has a gateway only while its file is refused
            return gateways.keySet().containsAll(expected)
                    ? applicationProblem()
                    : Problem.pending("the AMQP server has not started");
        } catch (JMException | JMRuntimeException e) { // the MBean was unregistered meanwhile
            return Problem.pending("the node's MBean does not answer (" + e + ")");
        }
    }

    /** A component that no longer exists or that its bundle has disabled is not a problem. */
    private @Nullable Problem applicationProblem() throws InvalidSyntaxException {
        Set<String> missing = plan.all(SERVICES);
        missing.removeAll(services());
        if (!missing.isEmpty()) {
            return Problem.pending("these services are not registered: " + String.join(", ", missing));
        }
        Map<String, Optional<Problem>> codecs = new CodecHealth(context).check();
        Map<String, Optional<Problem>> components;
        try {
            components = components();
        } catch (RuntimeException e) { // a bundle has stopped meanwhile
            return Problem.pending("the components cannot be listed (" + e + ")");
        }
        return Stream.concat(
                        plan.all(CODECS).stream()
                                .map(name -> codecs.getOrDefault(
                                        name, Optional.of(Problem.pending("the codec " + name + " is not available")))),
                        plan.all(COMPONENTS).stream().map(name -> components.getOrDefault(name, Optional.empty())))
                .flatMap(Optional::stream)
                .max(Comparator.comparing(Problem::isError))
                .orElse(null);
    }

    private Problem notReady(ObjectName node) throws JMException {
        Object note = server.getAttribute(node, "StorageNote");
        Object applied = server.getAttribute(node, "AppliedIndex");
        String detail = (server.getAttribute(node, "Reason") + " " + note).strip();
        return new Problem(
                "the node is " + server.getAttribute(node, "State") + " and has not caught up ("
                        + (detail.isEmpty() ? "entry " + applied + " is applied" : detail) + ")",
                !(Boolean) server.getAttribute(node, "Live"),
                applied + " " + note);
    }

    /** A bundle that the new release no longer has is not a problem. */
    private Set<String> stoppedBundles() {
        Set<String> stopped = new TreeSet<>();
        Set<String> active = new TreeSet<>();
        for (Bundle bundle : context.getBundles()) {
            (bundle.getState() == Bundle.ACTIVE ? active : stopped).add(String.valueOf(bundle.getSymbolicName()));
        }
        stopped.retainAll(plan.all(BUNDLES));
        stopped.removeAll(active);
        return stopped;
    }

    private @Nullable ObjectName node() throws JMException {
        return server.queryNames(new ObjectName("io.ngrid:type=Node,*"), null).stream()
                .findAny()
                .orElse(null);
    }

    /** The problem of each gateway; empty if it works. */
    private Map<String, String> gateways() throws JMException {
        Map<String, String> gateways = new TreeMap<>();
        for (ObjectName name : server.queryNames(new ObjectName("io.ngrid:type=Gateway,*"), null)) {
            gateways.put(name.getKeyProperty("name"), (String) server.getAttribute(name, "Problem"));
        }
        return gateways;
    }

    private static Map<String, String> problems(Map<String, String> gateways) {
        Map<String, String> problems = new TreeMap<>(gateways);
        problems.values().removeIf(String::isEmpty);
        return problems;
    }

    /** The reasons by PID, as RefusedFiles publishes them. A listener's key is not stable, so only files count. */
    private Map<String, String> refused() throws InvalidSyntaxException {
        Map<String, String> reasons = new TreeMap<>();
        for (ServiceReference<String> file : context.getServiceReferences(
                String.class, "(&(ngrid.refused.pid=*)(!(ngrid.refused.reason=listener *)))")) {
            reasons.put(
                    String.valueOf(file.getProperty("ngrid.refused.pid")),
                    String.valueOf(file.getProperty("ngrid.refused.reason")));
        }
        return reasons;
    }
}

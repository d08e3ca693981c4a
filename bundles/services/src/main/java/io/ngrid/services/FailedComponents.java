package io.ngrid.services;

import io.ngrid.api.NGridNode;
import io.ngrid.api.Printable;
import io.ngrid.runtime.BundleWrites;
import io.ngrid.runtime.ContainerProblem;
import io.ngrid.spi.callback.TaskTimer;
import java.lang.ref.WeakReference;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.osgi.framework.BundleContext;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.runtime.ServiceComponentRuntime;
import org.osgi.service.component.runtime.dto.ComponentDescriptionDTO;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reports the components that reference NGrid and have failed, and activates those again that only lacked a quorum. It polls, because the
 * runtime's change count does not cover a failed activation. All state belongs to the timer's thread.
 */
@Component(
        service = {},
        immediate = true)
public final class FailedComponents {
    private static final Logger LOG = LoggerFactory.getLogger(FailedComponents.class);
    private static final long INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final TaskTimer timer = new TaskTimer("ngrid-services-components");
    private final Map<String, WatchedComponent> watched = new HashMap<>();
    private final ComponentReferences references;
    private final GridServices grid;
    private final ServiceComponentRuntime runtime;
    private WeakReference<NGridNode> lastNode = new WeakReference<>(null);
    private boolean serving;
    private long quorum;
    private long checkedPeriod;
    private volatile boolean closed;

    @Activate
    public FailedComponents(
            BundleContext context, @Reference GridServices grid, @Reference ServiceComponentRuntime runtime) {
        this.references = new ComponentReferences(context);
        this.grid = grid;
        this.runtime = runtime;
        timer.repeat(INTERVAL_NANOS, this::poll);
    }

    private void poll() {
        try {
            checkAll();
        } catch (RuntimeException e) { // the runtime and the framework throw if a bundle is removed meanwhile
            LOG.debug("the check of the components is repeated", e);
        }
    }

    private void checkAll() {
        long period = BundleWrites.nextPeriod();
        List<ContainerProblem> problems = new ArrayList<>();
        Set<String> present = new HashSet<>();
        for (ComponentDescriptionDTO component : runtime.getComponentDescriptionDTOs()) {
            if (ComponentReferences.mayIncludeNGrid(component)) {
                String key = keyOf(component);
                present.add(key);
                check(
                        component,
                        watched.computeIfAbsent(key, absent -> new WatchedComponent(references, checkedPeriod)),
                        period,
                        problems);
            }
        }
        watched.keySet().retainAll(present);
        checkedPeriod = period;
        grid.problems().setFailedComponents(problems);
    }

    private void check(
            ComponentDescriptionDTO component, WatchedComponent watch, long period, List<ContainerProblem> problems) {
        observeNode();
        WatchedComponent.Failure failure =
                watch.check(runtime.getComponentConfigurationDTOs(component), period, quorum);
        if (failure == null || !runtime.isComponentEnabled(component)) {
            return;
        }
        String name = "component " + component.name + " of bundle " + component.bundle.symbolicName;
        if (failure.verdict() == WatchedComponent.Verdict.RETRY && serving && !closed) {
            LOG.info("event=component_retried: {} has failed while NGrid was unavailable", Printable.message(name));
            watch.retried(quorum);
            // The runtime keeps these in order. Using their promises would need another import.
            runtime.disableComponent(component);
            runtime.enableComponent(component);
        } else {
            problems.add(new ContainerProblem(
                    ContainerProblem.Kind.COMPONENT_FAILED,
                    "",
                    keyOf(component),
                    name + " has failed to activate. " + failure.verdict().text + ". Cause: "
                            + Printable.message(failure.cause())));
        }
    }

    private static String keyOf(ComponentDescriptionDTO component) {
        return component.bundle.id + " " + component.name;
    }

    private void observeNode() {
        NGridNode node = grid.nodes().get();
        boolean serves = node != null && node.canServe();
        if (serves != serving || !lastNode.refersTo(node)) {
            quorum++;
            serving = serves;
            lastNode = new WeakReference<>(node);
        }
    }

    @Deactivate
    void deactivate() {
        closed = true;
        timer.close();
    }
}

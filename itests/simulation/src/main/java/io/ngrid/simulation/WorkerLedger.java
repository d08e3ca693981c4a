package io.ngrid.simulation;

import io.ngrid.runtime.worker.core.Agent;
import io.ngrid.runtime.worker.core.Agent.Role;
import io.ngrid.runtime.worker.core.Effect;
import io.ngrid.runtime.worker.core.Element;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The elements and agents of one worker, as far as its effects and events show them. The checks of its rules share it. */
final class WorkerLedger {
    /** A rule that forbids the start of an element, and the event that has caused that. */
    record Ban(String rule, String cause) {}

    /** What is known about one agent. */
    static final class AgentView {
        final Role role;

        /** Its effect, until it has the next one or fails. */
        @Nullable
        Effect effect;

        /** The position of its latest receive in the worker's history. */
        long requested;

        /** Applies to the elements of that receive. */
        @Nullable
        Ban ban;

        AgentView(Role role) {
            this.role = role;
        }
    }

    final InvariantMonitor monitor;
    final String queue;
    final WorkerProfile profile;

    private final String worker;
    private final Map<Agent, AgentView> agents = new LinkedHashMap<>();
    private final Map<Element, HeldElement> elements = new HashMap<>();
    private final Set<HeldElement> held = new LinkedHashSet<>();
    private long position;

    WorkerLedger(InvariantMonitor monitor, String worker, String queue, WorkerProfile profile) {
        this.monitor = monitor;
        this.worker = worker;
        this.queue = queue;
        this.profile = profile;
    }

    void require(boolean condition, String rule, Supplier<String> message) {
        monitor.require(
                condition, rule, () -> message.get() + " (" + worker + ", queue=" + queue + " " + profile + ")");
    }

    /** Returns a position in the worker's history that follows all earlier ones. */
    long advance() {
        return ++position;
    }

    void add(Agent agent, Role role) {
        agents.put(agent, new AgentView(role));
    }

    AgentView of(Agent agent) {
        return Objects.requireNonNull(agents.get(agent));
    }

    /** Includes those that have stopped. */
    Collection<AgentView> agents() {
        return agents.values();
    }

    /** The number of handlers that have not stopped, including the hung ones. */
    long handlers() {
        return agents().stream()
                .filter(agent -> agent.role == Role.HANDLER && !(agent.effect instanceof Effect.Stop))
                .count();
    }

    HeldElement add(Element element, AgentView receiver, long now) {
        HeldElement added = new HeldElement(VirtualDelivery.of(element), receiver, advance(), now);
        elements.put(element, added);
        held.add(added);
        return added;
    }

    HeldElement of(Element element) {
        return Objects.requireNonNull(elements.get(element));
    }

    List<HeldElement> of(List<Element> some) {
        return some.stream().map(this::of).toList();
    }

    /** The elements that have not ended and meet a condition, in the order of their arrival. */
    List<HeldElement> held(Predicate<HeldElement> condition) {
        return held.stream().filter(condition).toList();
    }

    void end(HeldElement element) {
        element.hasEnded = true;
        held.remove(element);
    }
}

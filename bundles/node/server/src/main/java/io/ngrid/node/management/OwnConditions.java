package io.ngrid.node.management;

import io.ngrid.api.Printable;
import io.ngrid.runtime.ContainerProblem;
import io.ngrid.spi.finding.NodeCondition;
import io.ngrid.spi.view.NodeStatus;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Collects the conditions of this node from all of its components. Thread-safe. */
public final class OwnConditions {
    /** Many conditions of one kind must not displace the others. */
    private static final int MAX_PER_CODE = 100;

    /** With the limits of the texts, this keeps a report below the frame limit. */
    private static final int MAX_CONDITIONS = 400;

    private static final int MAX_SUMMARY = 1_000;

    /** A component that can observe conditions. */
    public interface Source {
        /** Is called once a second, always on the same thread, and must not block. */
        Stream<NodeCondition> conditions(NodeStatus status);
    }

    private final List<Source> sources = new CopyOnWriteArrayList<>();
    private volatile Supplier<List<ContainerProblem>> container = List::of;
    private volatile Supplier<List<NodeCondition>> management = List::of;

    public void add(Source source) {
        sources.add(source);
    }

    /** See {@link io.ngrid.runtime.BundleAware#reportProblems}. */
    public void setContainer(Supplier<List<ContainerProblem>> problems) {
        container = problems;
    }

    /** See {@link io.ngrid.spi.admin.NodeAdmin#reportConditions}. */
    public void setManagement(Supplier<List<NodeCondition>> conditions) {
        management = conditions;
    }

    List<NodeCondition> withoutManagement(NodeStatus status) {
        return bounded(Stream.concat(
                container.get().stream().map(ReleasedProblems::toCondition),
                sources.stream().flatMap(source -> source.conditions(status))));
    }

    List<NodeCondition> withManagement(List<NodeCondition> others) {
        return Stream.concat(others.stream(), bounded(management.get().stream()).stream())
                .toList();
    }

    private static List<NodeCondition> bounded(Stream<NodeCondition> all) {
        Map<String, Integer> counts = new HashMap<>();
        return all.filter(each -> counts.merge(each.code(), 1, Integer::sum) <= MAX_PER_CODE)
                .sorted(Comparator.comparing(each -> !each.critical()))
                .limit(MAX_CONDITIONS)
                .map(each -> new NodeCondition(
                        each.code(),
                        each.critical(),
                        each.subject(),
                        Printable.value(each.name()),
                        Texts.bounded(each.summary(), MAX_SUMMARY),
                        Printable.message(each.advice()),
                        each.unanimous()))
                .toList();
    }
}

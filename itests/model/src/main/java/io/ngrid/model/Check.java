package io.ngrid.model;

import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * One TLC run against the specification.
 *
 * @param name the name in the result table
 * @param search the search strategy
 * @param nodes N
 * @param quorum W
 * @param changes the allowed changes of membership and W
 * @param epochs MaxEpoch
 * @param length MaxLen
 * @param parts the optional parts of the protocol that are enabled
 * @param mutant the injected bug, or "none"
 * @param script steps to execute before the search starts
 * @param violation the invariant that must be violated, or null if all must hold
 */
record Check(
        String name,
        Search search,
        int nodes,
        int quorum,
        Changes changes,
        int epochs,
        int length,
        Set<String> parts,
        String mutant,
        List<String> script,
        @Nullable String violation) {
    /** All optional parts of the specification. */
    static final Set<String> ALL =
            Set.of("adopt", "down", "late", "fetch", "follow", "read", "point", "batch", "fetches", "install", "count");

    /**
     * The allowed changes of membership and W.
     *
     * @param voters number of initial voters, which are the first nodes; the others are learners
     * @param halves a TLA+ set of the voter sets, each with its W, that the cluster may change to
     */
    record Changes(int voters, String halves) {
        boolean any() {
            return !halves.equals("{}");
        }
    }

    /** How the state space is explored. */
    sealed interface Search {
        /** Breadth-first over all states, with symmetry reduction. */
        record Exhaustive() implements Search {}

        /** Breadth-first until the time limit, with symmetry reduction. */
        record Bounded(int minutes) implements Search {}

        /**
         * Random walks that are reproducible from the seed. If {@code minutes} is positive, they stop at that time
         * limit.
         */
        record Walks(int number, int depth, long seed, int minutes) implements Search {}

        /** The time limit, or 0 if the search must run to completion. */
        default int minutes() {
            return 0;
        }
    }

    static Check exhaustive(int nodes, int quorum, int epochs, int length, Set<String> parts) {
        Changes none = new Changes(nodes, "{}");
        Search all = new Search.Exhaustive();
        return new Check("exhaustive", all, nodes, quorum, none, epochs, length, parts, "none", List.of(), null);
    }

    static Check bounded(int minutes, int nodes, int quorum, int epochs, int length, Set<String> parts) {
        return exhaustive(nodes, quorum, epochs, length, parts).withSearch("search", new Search.Bounded(minutes));
    }

    static Check walks(int number, int depth, int nodes, int quorum, int epochs, int length) {
        return walks(0, number, depth, nodes, quorum, epochs, length);
    }

    static Check walks(int minutes, int number, int depth, int nodes, int quorum, int epochs, int length) {
        return exhaustive(nodes, quorum, epochs, length, ALL)
                .withSearch("random walks", new Search.Walks(number, depth, 1, minutes));
    }

    private Check withSearch(String newName, Search newSearch) {
        return new Check(newName, newSearch, nodes, quorum, changes, epochs, length, parts, mutant, script, violation);
    }

    /** The same bounds with an injected bug that TLC must find. */
    Check mutant(String newMutant, String invariant) {
        String newName = "mutant " + newMutant;
        return new Check(newName, search, nodes, quorum, changes, epochs, length, parts, newMutant, script, invariant);
    }

    /** The same bounds with changes of membership and W. */
    Check withChanges(int voters, String halves) {
        Changes allowed = new Changes(voters, halves);
        return new Check(name, search, nodes, quorum, allowed, epochs, length, parts, mutant, script, violation);
    }

    Check after(List<String> steps) {
        List<String> copy = List.copyOf(steps);
        return new Check(name, search, nodes, quorum, changes, epochs, length, parts, mutant, copy, violation);
    }

    List<String> nodeNames() {
        return IntStream.rangeClosed(1, nodes).mapToObj(i -> "n" + i).toList();
    }

    String bounds() {
        String partNames = parts.equals(ALL) ? "all" : parts.stream().sorted().collect(Collectors.joining(","));
        return "N=" + nodes + (changes.voters() < nodes ? " voters=" + changes.voters() : "") + " W=" + quorum
                + " epochs=" + epochs + " length=" + length
                + (search instanceof Search.Walks walks ? " walks=" + walks.number() + " depth=" + walks.depth() : "")
                + (changes.any() ? " changes" : "")
                + (parts.isEmpty() ? "" : " parts=" + partNames)
                + (script.isEmpty() ? "" : " directed");
    }
}

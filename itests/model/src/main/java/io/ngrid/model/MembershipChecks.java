package io.ngrid.model;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** The TLC checks for changes of membership and W [M3]. */
final class MembershipChecks {
    /** Any set of voters with any W. */
    private static final String ALL = "AllHalves";

    /** n1 is the leader and has committed its no-op together with n2. */
    private static final String FORMED = """
            <<"stand", n1, 1>>
            <<"grant", n2, n1, 1>>
            <<"lead", n1, 1, 1>>
            <<"flush", n1, 1>>
            <<"ack", n1, 1, 1>>
            <<"replicate", n2, 1, 0, 0, <<1>>, 0, 0, <<1>>, 0>>
            <<"flush", n2, 1>>
            <<"ack", n2, 1, 1>>
            <<"commit", n1, 1, 1>>
            """;

    /** n1 has begun a change in entry 2, which is durable on n1. */
    private static final String BEGUN = """
            <<"flush", n1, 2>>
            <<"ack", n1, 1, 2>>
            """;

    /** Entry 2 is durable on n2 as well, and therefore committed. */
    private static final String JOINT = BEGUN + """
            <<"replicate", n2, 1, 1, 1, <<1>>, 0, 0, <<1>>, 0>>
            <<"flush", n2, 2>>
            <<"ack", n2, 1, 2>>
            <<"commit", n1, 1, 2>>
            """;

    /** n1 has completed the change in entry 3, which no other node has. */
    private static final String SETTLED = JOINT + """
            <<"settle", n1, 1, "new">>
            <<"flush", n1, 3>>
            <<"ack", n1, 1, 3>>
            """;

    private MembershipChecks() {}

    static List<Check> quick() {
        List<Check> checks = new ArrayList<>(mutants());
        checks.add(Check.exhaustive(2, 1, 3, 4, Set.of()).withChanges(1, "{Half({n1}, 1), Half({n1, n2}, 2)}"));
        checks.add(Check.walks(40, 150, 4, 2, 5, 7).withChanges(3, ALL));
        checks.add(Check.walks(20, 150, 5, 3, 5, 7).withChanges(3, ALL));
        return checks;
    }

    /** Each script leads to a state in which the injected bug has allowed something that the protocol forbids. */
    private static List<Check> mutants() {
        return List.of(
                Check.exhaustive(4, 2, 1, 1, Set.of())
                        .withChanges(3, "{}")
                        .mutant("learner-counts", "OneLeaderAnEpoch"),
                shrinkToOne(BEGUN).mutant("no-joint", "Completeness"),
                shrinkToOne(BEGUN + """
                        <<"settle", n1, 1, "new">>
                        <<"flush", n1, 3>>
                        <<"ack", n1, 1, 3>>
                        """).mutant("settled-uncommitted", "Completeness"),
                // n2 does not know yet that the change is complete
                change(3, 2, 2, 3, "{n2, n3}, 1", SETTLED).mutant("removed-leader-counts", "Completeness"),
                // of the two voters, only n1 has an entry that was acknowledged earlier
                Check.exhaustive(2, 1, 1, 3, Set.of())
                        .withChanges(1, "{Half({n1, n2}, 2)}")
                        .after("""
                        <<"stand", n1, 1>>
                        <<"lead", n1, 1, 1>>
                        <<"flush", n1, 1>>
                        <<"ack", n1, 1, 1>>
                        <<"commit", n1, 1, 1>>
                        <<"answer", n1, 1, 1>>
                        <<"change", n1, 1, {n1, n2}, 2>>
                        <<"flush", n1, 2>>
                        <<"ack", n1, 1, 2>>
                        <<"commit", n1, 1, 2>>
                        """.lines().toList())
                        .mutant("settled-on-few", "OnDisks"),
                // n2 campaigns with the vote of n3, which it mistakes for n4's; n1 and n4 have moved on
                change(4, 2, 2, 3, "{n1, n2, n4}, 2", SETTLED + """
                        <<"replicate", n4, 1, 0, 0, <<1, 1, 1>>, 0, 0, <<1, 1, 1>>, 0>>
                        <<"flush", n4, 3>>
                        <<"ack", n4, 1, 3>>
                        <<"commit", n1, 1, 3>>
                        """).mutant("replaced-disk-counts", "Completeness"),
                // n3 has acknowledged the answered entry, and n4 has nothing
                change(4, 3, 1, 3, "{n1, n2, n4}, 3", """
                        <<"replicate", n3, 1, 0, 0, <<1, 1>>, 0, 0, <<1, 1>>, 0>>
                        <<"flush", n3, 2>>
                        <<"ack", n3, 1, 2>>
                        """ + SETTLED + """
                        <<"answer", n1, 1, 1>>
                        <<"replicate", n2, 1, 1, 2, <<1>>, 0, 0, <<1>>, 0>>
                        """).mutant("replaced-disk-counts", "OnDisks"),
                // n4 has the joint configuration, and n2 has voted for n3, which does not
                Check.exhaustive(4, 2, 2, 3, Set.of())
                        .withChanges(3, "{Half({n1, n2, n4}, 2)}")
                        .after("""
                        <<"stand", n1, 1>>
                        <<"grant", n3, n1, 1>>
                        <<"lead", n1, 1, 1>>
                        <<"flush", n1, 1>>
                        <<"ack", n1, 1, 1>>
                        <<"replicate", n3, 1, 0, 0, <<1>>, 0, 0, <<1>>, 0>>
                        <<"flush", n3, 1>>
                        <<"ack", n3, 1, 1>>
                        <<"commit", n1, 1, 1>>
                        <<"change", n1, 1, {n1, n2, n4}, 2>>
                        <<"replicate", n4, 1, 0, 0, <<1, 1>>, 0, 0, <<1, 1>>, 0>>
                        <<"stand", n3, 2>>
                        <<"grant", n2, n3, 2>>
                        <<"lead", n3, 2, 2>>
                        """.lines().toList())
                        .mutant("vote-names-node", "OneLeaderAnEpoch"),
                // n2 reverts the change although n1 has completed it
                change(4, 2, 3, 4, "{n1, n2, n4}, 2", JOINT + """
                        <<"settle", n1, 1, "new">>
                        <<"stand", n2, 2>>
                        <<"grant", n3, n2, 2>>
                        <<"grant", n4, n2, 2>>
                        <<"lead", n2, 2, 3>>
                        <<"settle", n2, 2, "old">>
                        <<"flush", n2, 4>>
                        <<"ack", n2, 2, 4>>
                        <<"replicate", n3, 2, 0, 0, <<1, 1, 2, 2>>, 0, 0, <<1, 1, 2, 2>>, 0>>
                        <<"flush", n3, 4>>
                        <<"ack", n3, 2, 4>>
                        <<"commit", n2, 2, 4>>
                        <<"down", n1, 1>>
                        """).mutant("taken-back-later", "Completeness"),
                // n1 reverts the change and thereby commits the joint entry; n2 learns of that commit and completes the
                // change
                change(3, 2, 3, 4, "{n2}, 1", """
                        <<"settle", n1, 1, "old">>
                        <<"flush", n1, 3>>
                        <<"ack", n1, 1, 3>>
                        <<"replicate", n2, 1, 1, 1, <<1>>, 0, 0, <<1>>, 0>>
                        <<"flush", n2, 2>>
                        <<"ack", n2, 1, 2>>
                        <<"commit", n1, 1, 2>>
                        <<"replicate", n2, 1, 0, 0, <<>>, 2, 0, <<>>, 2>>
                        <<"stand", n2, 2>>
                        <<"grant", n3, n2, 2>>
                        <<"lead", n2, 2, 3>>
                        <<"flush", n2, 3>>
                        <<"ack", n2, 2, 3>>
                        <<"settle", n2, 2, "new">>
                        <<"flush", n2, 4>>
                        <<"ack", n2, 2, 4>>
                        <<"commit", n2, 2, 4>>
                        <<"down", n1, 1>>
                        """).mutant("settled-by-older", "Completeness"));
    }

    private static Check shrinkToOne(String script) {
        return change(3, 2, 2, 3, "{n1}, 1", script);
    }

    /** Starts from three voters, with n1 as the leader and a change in progress. */
    private static Check change(int nodes, int quorum, int epochs, int length, String half, String script) {
        String all = FORMED + "<<\"change\", n1, 1, " + half + ">>\n" + script;
        return Check.exhaustive(nodes, quorum, epochs, length, Set.of())
                .withChanges(3, "{Half(" + half + ")}")
                .after(all.lines().toList());
    }

    static List<Check> deep() {
        return List.of(
                Check.bounded(4, 3, 2, 3, 6, Set.of()).withChanges(3, "{Half({n1}, 1), Half({n1, n2, n3}, 2)}"),
                Check.bounded(4, 4, 2, 3, 5, Set.of("down")).withChanges(3, "{Half({n1, n2, n4}, 2)}"),
                Check.bounded(4, 4, 3, 3, 5, Set.of("down")).withChanges(3, "{Half({n1, n2, n4}, 3)}"),
                Check.walks(4, 20_000, 150, 5, 2, 6, 8).withChanges(3, ALL));
    }
}

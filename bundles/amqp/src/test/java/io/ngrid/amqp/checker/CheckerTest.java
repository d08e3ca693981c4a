package io.ngrid.amqp.checker;

import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class CheckerTest extends ClusterFixture {
    private static final int SEEDS_PER_FAULT = 20;

    /** The properties {@code ngrid.checker.seed}, {@code count} and {@code client} choose the scenarios. */
    @Test
    void chosenSeedsKeepTheRules() {
        String client = System.getProperty("ngrid.checker.client", "ngrid");
        Checker checker = new Checker(cluster, Client.valueOf(client.toUpperCase(Locale.ROOT)));
        checker.runSeeds(Long.getLong("ngrid.checker.seed", 0), Integer.getInteger("ngrid.checker.count", 6));
        checker.verify();
    }

    @Tag("slow")
    @ParameterizedTest
    @EnumSource
    void aTransactionThatSpansAFailoverKeepsTheRules(Client client) {
        Checker checker = new Checker(cluster, client);
        checker.run(List.of(Examples.interruptedTransaction()), Plant.NONE);
        checker.verify();
    }

    @Tag("slow")
    @ParameterizedTest
    @EnumSource
    void fixedSeedsKeepTheRulesUnderEveryFault(Client client) {
        Checker checker = new Checker(cluster, client);
        for (long batch = 0; batch < Checker.FAULTS.size(); batch++) {
            checker.runSeeds(batch * Checker.BATCH, SEEDS_PER_FAULT);
        }
        checker.verify();
    }
}

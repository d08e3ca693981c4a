package io.ngrid.amqp.checker;

import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class CheckerTest extends ClusterFixture {
    private static final int SEEDS_PER_FAULT = 6;

    /** The properties {@code ngrid.checker.seed}, {@code count} and {@code client} choose the scenarios. */
    @Test
    void chosenSeedsKeepTheRules() {
        String client = System.getProperty("ngrid.checker.client", "ngrid");
        Checker checker = new Checker(cluster, Client.valueOf(client.toUpperCase(Locale.ROOT)));
        checker.runSeeds(Long.getLong("ngrid.checker.seed", 0), Integer.getInteger("ngrid.checker.count", 6));
        checker.verify();
    }

    @Tag("jms")
    @ParameterizedTest
    @EnumSource(names = {"NGRID", "STOCK"})
    void aTransactionThatSpansAFailoverKeepsTheRules(Client client) {
        Checker checker = new Checker(cluster, client);
        checker.run(List.of(Examples.interruptedTransaction()), Plant.NONE);
        checker.verify();
    }

    @Tag("jms")
    @Test
    void fixedSeedsKeepTheRulesThroughTheOtherFactories() {
        Checker checker = new Checker(cluster, Client.JAVAX, Client.KARAF);
        checker.runSeeds(Checker.BATCH, 4);
        checker.verify();
    }

    @Tag("jms")
    @ParameterizedTest
    @EnumSource(
            mode = EnumSource.Mode.EXCLUDE,
            names = {"NONE", "REPEATED_PAUSES", "LOST_QUORUM"})
    void fixedSeedsKeepTheRules(Fault fault) {
        runFixedSeeds(fault);
    }

    @Tag("jms")
    @ParameterizedTest
    @EnumSource(names = {"NONE", "REPEATED_PAUSES", "LOST_QUORUM"})
    void fixedSeedsKeepTheRulesUnderTheOtherFaults(Fault fault) {
        runFixedSeeds(fault);
    }

    private void runFixedSeeds(Fault fault) {
        Checker checker = new Checker(cluster, Client.NGRID, Client.STOCK);
        checker.runSeeds((long) Checker.FAULTS.indexOf(fault) * Checker.BATCH, SEEDS_PER_FAULT);
        checker.verify();
    }
}

package io.ngrid.power;

import io.ngrid.api.Durability;
import java.util.Locale;
import java.util.concurrent.ThreadLocalRandom;

/** The command line. */
record Options(long seed, int cuts, int nodes, Durability durability) {
    static final String USAGE = "usage: power-cut [--seed S] [--cuts N] [--nodes 1|3] [--durability fsync|os]";

    /** @throws IllegalArgumentException with a message that names the invalid argument */
    static Options parse(String... arguments) {
        long seed = ThreadLocalRandom.current().nextInt(1_000_000_000);
        int cuts = 20;
        int nodes = 1;
        Durability durability = Durability.FSYNC;
        for (int i = 0; i < arguments.length; i += 2) {
            String name = arguments[i];
            String value = i + 1 < arguments.length ? arguments[i + 1] : "";
            switch (name) {
                case "--seed" -> seed = Long.parseLong(require(name, value, "[0-9]{1,18}"));
                case "--cuts" -> cuts = Integer.parseInt(require(name, value, "[1-9][0-9]{0,5}"));
                case "--nodes" -> nodes = Integer.parseInt(require(name, value, "[13]"));
                case "--durability" ->
                    durability =
                            Durability.valueOf(require(name, value, "fsync|os").toUpperCase(Locale.ROOT));
                default -> throw new IllegalArgumentException("unknown option " + name);
            }
        }
        return new Options(seed, cuts, nodes, durability);
    }

    private static String require(String name, String value, String pattern) {
        if (!value.matches(pattern)) {
            throw new IllegalArgumentException("invalid value '" + value + "' for " + name);
        }
        return value;
    }

    /** The arguments that reproduce this run's choices. */
    String arguments() {
        return "--seed " + seed + " --cuts " + cuts + " --nodes " + nodes + " --durability "
                + durability.name().toLowerCase(Locale.ROOT);
    }
}

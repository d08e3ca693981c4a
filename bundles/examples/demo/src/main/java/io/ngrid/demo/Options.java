package io.ngrid.demo;

import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * The arguments of the demo.
 *
 * @param keep whether the cluster keeps running after the check
 * @param directory where the nodes' files are created and kept; null for a temporary directory
 */
record Options(
        long messages,
        List<LedgerFault> plants,
        boolean keep,
        @Nullable Path directory) {
    static final String USAGE =
            "usage: ngrid-demo [--keep] [--messages N] [--plant lost|doubled|swapped] [--directory DIRECTORY]";

    static final String HELP = USAGE + """


            Starts three Karaf processes on loopback, kills the leader under load, and checks that every message arrived once.

              --keep       keeps the cluster running with example traffic until Ctrl-C, and prints the address of its console
              --messages   the number of messages, at least 100; the default is 5000
              --plant      falsifies the record of received messages, to show that the check detects it
              --directory  creates the nodes there, and keeps their files; the default is a temporary directory""";

    static Options parse(String... args) {
        long messages = 5_000;
        List<LedgerFault> plants = new ArrayList<>();
        boolean keep = false;
        Path directory = null;
        Deque<String> rest = new ArrayDeque<>(List.of(args));
        while (!rest.isEmpty()) {
            String option = rest.remove();
            switch (option) {
                case "--messages" -> messages = number(value(option, rest));
                case "--plant" -> plants.add(plant(value(option, rest)));
                case "--directory" -> directory = Path.of(value(option, rest)).toAbsolutePath();
                case "--keep" -> keep = true;
                default -> throw new IllegalArgumentException("unknown option " + option);
            }
        }
        return new Options(messages, plants, keep, directory);
    }

    private static String value(String option, Deque<String> rest) {
        if (rest.isEmpty()) {
            throw new IllegalArgumentException(option + " requires a value");
        }
        return rest.remove();
    }

    private static long number(String value) {
        try {
            long number = Long.parseLong(value);
            if (number >= 100) {
                return number;
            }
        } catch (NumberFormatException e) {
            // rejected below, like a number that is too small
        }
        throw new IllegalArgumentException("--messages " + value + " is not allowed: a number from 100");
    }

    private static LedgerFault plant(String value) {
        return Arrays.stream(LedgerFault.values())
                .filter(plant -> plant.name().equals(value.toUpperCase(Locale.ROOT)))
                .findFirst()
                .orElseThrow(() ->
                        new IllegalArgumentException("--plant " + value + " is not allowed: lost, doubled or swapped"));
    }
}

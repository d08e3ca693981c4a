package io.ngrid.spi;

import io.ngrid.api.ConfigurationException;

/**
 * The quorum sizes for N voters. This is the only place that derives E and C from W (flexible quorums, after Howard,
 * Malkhi and Spiegelman).
 *
 * @param voters N
 * @param replication W: the number of disks that hold an acknowledged write
 * @param election E: the number of votes that elect a leader
 * @param commit C: the number of disks that commit an entry, and of echoes that confirm a read; the smallest quorum
 *     that intersects every election quorum
 */
public record Quorums(int voters, int replication, int election, int commit) {
    /**
     * Parses W from user input.
     *
     * @param text {@code majority} or a number
     * @return the number, 0 for a majority
     * @throws ConfigurationException if it is neither
     */
    public static int parse(String text) {
        String word = text.strip();
        if (word.equalsIgnoreCase("majority")) {
            return 0;
        }
        if (!word.matches("[1-9][0-9]{0,3}")) {
            throw new ConfigurationException(
                    "replication.quorum = " + text + " is not allowed: majority, or 1 to the number of voters");
        }
        return Integer.parseInt(word);
    }

    /**
     * Computes the quorums.
     *
     * @param voters N, at least 1
     * @param replicationQuorum W, 1 to N, or 0 for a majority
     * @return the quorums
     * @throws ConfigurationException if W is out of range
     */
    public static Quorums of(int voters, int replicationQuorum) {
        if (voters < 1 || replicationQuorum < 0 || replicationQuorum > voters) {
            throw new ConfigurationException("replication.quorum = " + replicationQuorum + " is not allowed with "
                    + voters + " voters: majority, or 1 to the number of voters");
        }
        int majority = voters / 2 + 1;
        int replication = replicationQuorum == 0 ? majority : replicationQuorum;
        int election = Math.max(voters - replication + 1, majority);
        return new Quorums(voters, replication, election, voters - election + 1);
    }
}

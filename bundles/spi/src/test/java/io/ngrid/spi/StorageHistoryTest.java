package io.ngrid.spi;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class StorageHistoryTest {
    private static final StorageHistory FIRST =
            StorageHistory.NONE.with(2, 11, 0).at(10, 10);

    @Test
    void includesItsEarlierHistory() {
        assertThat(FIRST.includes(StorageHistory.NONE)).isTrue();
        assertThat(FIRST.at(20, 20).includes(FIRST)).isTrue();
        assertThat(FIRST.with(3, 12, 15).at(15, 0).includes(FIRST.at(15, 15))).isTrue();
    }

    @Test
    void detectsMissingAcknowledgedEntry() {
        assertThat(FIRST.includes(FIRST.at(20, 20))).isFalse();
        assertThat(FIRST.with(3, 12, 10).at(40, 40).includes(FIRST.at(20, 20)))
                .as("log refilled in a later epoch")
                .isFalse();
        assertThat(StorageHistory.NONE.includes(FIRST)).isFalse();
    }

    @Test
    void detectsMissingVoteEvenIfRepeated() {
        StorageHistory later = FIRST.with(3, 12, 10);
        assertThat(FIRST.includes(later)).isFalse();
        assertThat(FIRST.with(3, 13, 10).includes(later)).isFalse();
        StorageHistory vote = later.with(3, 14, 10);
        assertThat(later.includes(vote)).as("a vote missing from a known epoch").isFalse();
    }

    @Test
    void acknowledgementsCountForAllVotesOfAnEpoch() {
        StorageHistory entered = FIRST.with(3, 12, 10);
        StorageHistory voted = entered.with(3, 13, 10).at(20, 20);
        assertThat(voted.with(4, 14, 20).includes(entered.at(20, 20)))
                .as("the leader did not know of the vote")
                .isTrue();
        assertThat(entered.with(3, 13, 10).at(15, 15).includes(entered.at(20, 20)))
                .isFalse();
    }

    @Test
    void toleratesVotesOlderThanTheHistory() {
        StorageHistory history = FIRST;
        for (int epoch = 3; epoch < 3 + StorageHistory.MAX_VOTES; epoch++) {
            history = history.with(epoch, epoch, 10);
        }
        assertThat(history.votes()).hasSize(StorageHistory.MAX_VOTES);
        assertThat(history.includes(FIRST.at(20, 20))).isTrue();
    }
}

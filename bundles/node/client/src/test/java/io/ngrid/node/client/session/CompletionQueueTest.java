package io.ngrid.node.client.session;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import org.junit.jupiter.api.Test;

class CompletionQueueTest {
    private final Deque<Runnable> submitted = new ArrayDeque<>();
    private final CompletionQueue completions = new CompletionQueue(submitted::add);
    private final List<Integer> completed = new ArrayList<>();

    private void wake(int from, int to) {
        for (int i = from; i <= to; i++) {
            int number = i;
            completions.addWake(() -> completed.add(number));
        }
        completions.endTurn();
    }

    @Test
    void wakesSingleThreadInline() {
        wake(1, 1);
        assertThat(completed).containsExactly(1);
        assertThat(submitted).isEmpty();
    }

    @Test
    void wakesManyThreadsInOneBatchOnCallbackLane() {
        wake(1, 100);
        assertThat(completed).isEmpty();
        assertThat(submitted).hasSize(1);
        submitted.remove().run();
        assertThat(completed).hasSize(100).isSorted();
    }

    @Test
    void runsGeneralCompletionsOnCallbackLaneInOrder() {
        completions.add(() -> completed.add(1));
        wake(2, 2);
        wake(3, 3);
        assertThat(completed).isEmpty();
        while (!submitted.isEmpty()) {
            submitted.remove().run();
        }
        wake(4, 4);
        assertThat(completed).containsExactly(1, 2, 3, 4);
    }

    @Test
    void failingCompletionDoesNotBlockOthers() {
        completions.add(() -> {
            throw new IllegalStateException("planned");
        });
        wake(2, 2);
        assertThatThrownBy(submitted.remove()::run).hasMessage("planned");
        wake(3, 3);
        assertThat(completed).isEmpty();
        while (!submitted.isEmpty()) {
            submitted.remove().run();
        }
        wake(4, 4);
        assertThat(completed).containsExactly(2, 3, 4);
        assertThat(submitted).isEmpty();
    }
}

package io.ngrid.itests.sizes;

import java.util.SplittableRandom;

/** What a step does. It depends only on the seed and the step's number, so a run can start at any step. */
record Plan(long seed, int number, Scenario scenario, boolean onLeader, Step.Disruption disruption, long inputSeed) {
    static final int STEPS_PER_ROUND = Scenario.COMMON.size() + 1;

    /** Each scenario alternates between follower and leader. Each round has one snapshot, and about three other restarts. */
    static Plan of(long seed, int number) {
        int round = number / STEPS_PER_ROUND;
        int position = number % STEPS_PER_ROUND;
        Scenario scenario = position < Scenario.COMMON.size()
                ? Scenario.COMMON.get(position)
                : Scenario.RARE.get(round % Scenario.RARE.size());
        long base = new SplittableRandom(seed).nextLong();
        SplittableRandom random = new SplittableRandom(base + number);
        Step.Disruption disruption = random.nextInt(8) == 0 ? Step.Disruption.RESTART : Step.Disruption.NONE;
        if (position == new SplittableRandom(base - 1 - round).nextInt(STEPS_PER_ROUND)) {
            disruption = Step.Disruption.SNAPSHOT;
        }
        return new Plan(seed, number, scenario, (round + position) % 2 == 1, disruption, random.nextLong());
    }

    @Override
    public String toString() {
        return "seed=%d step=%d scenario=%s node=%s disruption=%s"
                .formatted(seed, number, scenario.name(), onLeader ? "leader" : "follower", disruption);
    }
}

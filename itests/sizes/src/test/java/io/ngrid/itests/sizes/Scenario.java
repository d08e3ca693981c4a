package io.ngrid.itests.sizes;

import java.util.List;

/** A sequence of calls that checks their results. */
record Scenario(String name, Body body) {
    interface Body {
        void run(Step step) throws Exception;
    }

    /** Each round runs all of these. The first round runs every other one on a follower, so those have the largest answers. */
    static final List<Scenario> COMMON = List.of(
            new Scenario("map.bursts", MapScenarios::bursts),
            new Scenario("map.singleEntries", MapScenarios::singleEntries),
            new Scenario("map.repeatedAnswers", MapScenarios::repeatedAnswers),
            new Scenario("map.functions", MapScenarios::functions),
            new Scenario("map.views", MapScenarios::views),
            new Scenario("map.listeners", MapScenarios::listeners),
            new Scenario("queue.bursts", QueueScenarios::bursts),
            new Scenario("queue.singleElements", QueueScenarios::singleElements),
            new Scenario("queue.repeatedAnswers", QueueScenarios::repeatedAnswers),
            new Scenario("queue.batches", QueueScenarios::batches),
            new Scenario("option.orderingKeys", OptionScenarios::orderingKeys),
            new Scenario("option.singleElements", OptionScenarios::singleElements),
            new Scenario("delivery.bursts", DeliveryScenarios::bursts),
            new Scenario("delivery.singleElements", DeliveryScenarios::singleElements),
            new Scenario("delivery.deadLetters", DeliveryScenarios::deadLetters),
            new Scenario("delivery.worker", DeliveryScenarios::worker),
            new Scenario("topic.bursts", TopicScenarios::bursts),
            new Scenario("topic.singleElements", TopicScenarios::singleElements),
            new Scenario("topic.temporaryQueues", TopicScenarios::temporaryQueues),
            new Scenario("node.locks", NodeScenarios::locks),
            new Scenario("node.atomicSteps", NodeScenarios::atomicSteps),
            new Scenario("node.backup", NodeScenarios::backup),
            new Scenario("coordination.scans", CoordinationScenarios::scans),
            new Scenario("coordination.counters", CoordinationScenarios::counters),
            new Scenario("coordination.heldEntries", CoordinationScenarios::heldEntries),
            new Scenario("coordination.events", CoordinationScenarios::events),
            new Scenario("coordination.schedule", CoordinationScenarios::schedule));

    /** These fill a limit of the whole cluster or topic, or outlast a lease, which takes long. Each round runs one. Their number is odd, so that each alternates between leader and follower. */
    static final List<Scenario> RARE = List.of(
            new Scenario("map.allMemory", MapScenarios::allMemory),
            new Scenario("node.allLocks", NodeScenarios::allLocks),
            new Scenario("topic.allSubscriptions", TopicScenarios::allSubscriptions),
            new Scenario("map.readsBeyondHeap", step -> MapScenarios.answersBeyondHeap(step, true)),
            new Scenario("map.resultsBeyondHeap", step -> MapScenarios.answersBeyondHeap(step, false)),
            new Scenario("coordination.manyRenewals", step -> CoordinationScenarios.renewals(step, Limits.MAX_BATCH)),
            new Scenario("coordination.largeRenewals", step -> CoordinationScenarios.renewals(step, 3)));
}

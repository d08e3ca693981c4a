package io.ngrid.management.findings;

import io.ngrid.api.DeliverySettings;
import io.ngrid.api.Printable;
import io.ngrid.spi.admin.Finding;
import io.ngrid.spi.admin.Finding.Subject;
import io.ngrid.spi.admin.TopicSummary;
import io.ngrid.spi.finding.FindingType;
import io.ngrid.spi.gateway.Policies;
import io.ngrid.spi.gateway.Policy;
import io.ngrid.spi.gateway.VirtualTopics;
import io.ngrid.spi.settings.Escapes;
import io.ngrid.spi.settings.Settings;
import io.ngrid.spi.view.ConsumerReport;
import io.ngrid.spi.view.NodeReport;
import io.ngrid.spi.view.NodeStatus;
import io.ngrid.spi.view.NodeStatus.QueueView;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The findings about policies, and about names that have a meaning only in ActiveMQ or Artemis. */
final class ConventionFindings {
    private record Convention(Pattern address, String advice) {}

    private static final List<Convention> UNSUPPORTED = List.of(
            new Convention(
                    Pattern.compile(
                            "(?s)ActiveMQ\\.(Advisory|Statistics|Scheduler)\\..*|activemq\\.(notifications|management).*"),
                    FindingType.FOREIGN_ADDRESS.advice(Map.of())),
            new Convention(
                    Pattern.compile("(?s)ActiveMQ\\.DLQ(\\..*)?|DLQ(\\..*)?|ExpiryQueue"),
                    "Each queue keeps its own dead letters, and with expiry.policy = dead-letter its expired messages. Consume QUEUE.dlq instead."),
            new Convention(
                    Pattern.compile("(?s).+::.+"),
                    "NGrid takes ADDRESS::QUEUE as an ordinary name. Consume the queue by its own name, or the topic through a shared durable subscription."));

    private ConventionFindings() {}

    static List<Finding> of(NodeStatus status, Collection<NodeReport> reports, List<ConsumerReport> consumers) {
        List<Finding> found = new ArrayList<>();
        differingPolicies(reports).ifPresent(found::add);
        status.queues().forEach(queue -> unsubscribed(queue).ifPresent(found::add));
        Set<String> consumed = consumers.stream()
                .filter(consumer -> consumer.remote() > 0)
                .map(ConsumerReport::queue)
                .collect(Collectors.toSet());
        Stream.concat(
                        status.queues().stream(),
                        status.temporaryQueues().stream().map(NodeStatus.TemporaryQueueView::queue))
                .filter(queue -> consumed.contains(queue.name()) && queue.offered() == 0)
                .flatMap(queue -> unused(status, queue).stream())
                .distinct()
                .forEach(found::add);
        return found;
    }

    static List<Finding> ofPolicies(String node, Policies policies) {
        List<Finding> found = new ArrayList<>();
        for (Policy policy : policies.list()) {
            DeliverySettings settings = policy.values().deliveries();
            Duration delay = settings.redeliveryDelay();
            Duration max = settings.redeliveryDelayMax();
            // Other brokers configure a dead-letter queue like any other, so their users expect such a policy to work.
            if (policy.targetsDeadLetters()) {
                found.add(ignored(
                                node,
                                policy,
                                "has no effect on dead-letter queues, which have no settings of their own.")
                        .withAdvice("Remove that policy. To limit dead letters, set " + Settings.DEAD_LETTERS_MAX.key()
                                + " for the queues that they come from, or in the policy of those queues."));
            } else if (delay != null && max != null && delay.compareTo(max) > 0) {
                found.add(ignored(
                        node,
                        policy,
                        "has a redelivery.delay of " + Printable.duration(delay)
                                + ", but its redelivery.delay.max limits every delay to "
                                + Printable.duration(max) + "."));
            }
        }
        return found;
    }

    private static Finding ignored(String node, Policy policy, String predicate) {
        return Finding.of(
                FindingType.POLICY_IGNORED,
                Subject.NODE,
                node,
                "On " + node + ", the policy for " + Printable.value(policy.pattern()) + " " + predicate);
    }

    private static Optional<Finding> differingPolicies(Collection<NodeReport> reports) {
        Map<String, String> nodes = new TreeMap<>();
        reports.stream()
                .filter(report -> !report.policies().isEmpty())
                .forEach(report -> nodes.merge(report.policies(), report.node(), (first, next) -> first + ", " + next));
        return nodes.size() < 2
                ? Optional.empty()
                : Optional.of(Finding.of(
                        FindingType.POLICIES_DIFFER,
                        Subject.CLUSTER,
                        "",
                        "The settings of a new queue depend on its client's node, because the policies differ between "
                                + nodes.values().stream()
                                        .sorted()
                                        .map(group -> "[" + group + "]")
                                        .collect(Collectors.joining(" and "))
                                + "."));
    }

    private static Optional<Finding> unsubscribed(QueueView queue) {
        return VirtualTopics.topicOf(queue.name())
                .filter(topic -> queue.settings().topic() == null && Escapes.isName(topic))
                .map(topic -> Finding.of(
                        FindingType.VIRTUAL_TOPIC_UNSUBSCRIBED,
                        Subject.QUEUE,
                        queue.name(),
                        "Queue " + queue.displayName() + " is named like a consumer of the virtual topic "
                                + TopicSummary.displayName(topic) + ", but gets none of its messages.",
                        Map.of("topic", topic)));
    }

    private static Optional<Finding> unused(NodeStatus status, QueueView queue) {
        String topic = queue.settings().topic();
        String name = topic == null ? queue.name() : topic;
        String address = Escapes.toAddress(name);
        return UNSUPPORTED.stream()
                .filter(convention -> convention.address().matcher(address).matches() && !name.endsWith(".dlq"))
                .filter(convention ->
                        status.topics().stream().noneMatch(each -> each.name().equals(topic) && each.published() > 0))
                .findFirst()
                .map(convention -> Finding.of(
                                FindingType.FOREIGN_ADDRESS,
                                topic == null ? Subject.QUEUE : Subject.TOPIC,
                                name,
                                "A client waits for messages of " + Printable.value(address)
                                        + ", which has never had one.")
                        .withAdvice(convention.advice()));
    }
}

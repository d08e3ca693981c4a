package io.ngrid.management.operations;

import static io.ngrid.spi.settings.Settings.TOPIC;

import io.ngrid.api.ConfigurationException;
import io.ngrid.api.OfferOptions;
import io.ngrid.api.OfferResult;
import io.ngrid.api.TopicSettings;
import io.ngrid.management.content.Catalog;
import io.ngrid.management.content.Contents;
import io.ngrid.management.status.Summaries;
import io.ngrid.spi.Units;
import io.ngrid.spi.admin.ChangeResult;
import io.ngrid.spi.admin.ChangeResult.Simple;
import io.ngrid.spi.admin.NodeAdmin;
import io.ngrid.spi.admin.TopicOperations;
import io.ngrid.spi.admin.TopicSummary;
import io.ngrid.spi.settings.Topics;
import io.ngrid.spi.view.Audit;
import io.ngrid.spi.view.NodeStatus;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The topic operations of one actor. */
public final class TopicService implements TopicOperations {
    private final NodeAdmin view;
    private final Audit audit;
    private final Catalog catalog;
    private final SettingsLock lock;

    public TopicService(NodeAdmin view, Audit audit) {
        this.view = view;
        this.audit = audit;
        catalog = new Catalog(view);
        lock = new SettingsLock(view);
    }

    @Override
    public TopicSummary summary(String topic) {
        NodeStatus status = view.statusNow();
        List<TopicSummary> all =
                Summaries.topics(status, Summaries.consumers(status, view.reports()), view.reachedLimits());
        return catalog.find("topic", topic, all, TopicSummary::name, () -> catalog.namesakeQueue(topic));
    }

    @Override
    public Map<String, String> settings(String topic) {
        return SettingsText.of(TOPIC, catalog.topic(topic));
    }

    @Override
    public ChangeResult create(String topic, Map<String, String> settings) {
        return audit.run(
                "topic-create",
                topic,
                () -> {
                    TopicSettings wanted = SettingsText.apply(TOPIC, settings, TOPIC.defaults(topic));
                    return lock.run(() -> {
                        if (catalog.hasTopic(topic)) {
                            SettingsText.requireSame(TOPIC, settings(topic), wanted, settings);
                            return Simple.EXISTS;
                        }
                        view.managedNode().createTopic(wanted);
                        catalog.publish();
                        return Simple.CREATED;
                    });
                },
                ChangeResult::auditText);
    }

    @Override
    public ChangeResult set(String topic, Map<String, String> settings) {
        return audit.run("topic-set", topic, () -> lock.run(() -> change(topic, settings)), SettingsChange::detail)
                .result();
    }

    private SettingsChange change(String topic, Map<String, String> settings) {
        TopicSettings current = catalog.topic(topic);
        TopicSettings next = SettingsText.apply(TOPIC, settings, current);
        view.managedNode().changeTopic(next);
        catalog.publish();
        return new SettingsChange(!next.equals(current), SettingsText.of(TOPIC, current), SettingsText.of(TOPIC, next));
    }

    @Override
    public void delete(String topic, boolean force) {
        audit.run("topic-delete", topic, () -> {
            int subscriptions = summary(topic).durableSubscriptions().size();
            view.managedNode().deleteTopic(topic, force);
            catalog.publish();
            return "deleted with " + Units.count(subscriptions, "durable subscription");
        });
    }

    @Override
    public String publish(String topic, String text, Map<String, String> options) {
        TopicSettings settings = catalog.topic(topic);
        OfferOptions parsed = OptionsText.parse(options);
        return audit.run("topic-publish", topic, () -> {
            byte[] body = Contents.encode("topic " + topic, settings.codec(), text);
            OfferResult result = catalog.open(settings).publish(body, parsed);
            return result.status() == OfferResult.Status.DUPLICATE ? "duplicate" : "published";
        });
    }

    @Override
    public ChangeResult subscribe(String topic, String name, Map<String, String> settings) {
        return audit.run(
                "topic-subscribe",
                topic,
                () -> {
                    TopicSettings existing = catalog.topic(topic);
                    Map<String, String> all = new LinkedHashMap<>();
                    all.put("topic", topic);
                    all.put("codec", existing.codec());
                    all.put("classes", String.join(", ", existing.classes()));
                    settings.forEach((key, value) -> {
                        if (all.put(key, value) != null) {
                            throw new ConfigurationException(
                                    "the setting " + key + " is not allowed: a subscription takes it from its topic");
                        }
                    });
                    return new QueueService(view, audit).createUnaudited(Topics.queueName(topic, name), all);
                },
                result -> "subscription " + Topics.queueName(topic, name) + ": " + result.auditText());
    }
}

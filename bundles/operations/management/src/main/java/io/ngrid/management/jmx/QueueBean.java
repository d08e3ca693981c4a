package io.ngrid.management.jmx;

import io.ngrid.api.DeliverySettings;
import io.ngrid.api.ElementState;
import io.ngrid.api.OfferResult;
import io.ngrid.management.CauseInfo;
import io.ngrid.management.ElementInfo;
import io.ngrid.management.ElementPageInfo;
import io.ngrid.management.OfferInfo;
import io.ngrid.management.QueueMXBean;
import io.ngrid.management.SearchInfo;
import io.ngrid.spi.admin.ElementGroup;
import io.ngrid.spi.admin.ElementView;
import io.ngrid.spi.admin.KeyBacklogs;
import io.ngrid.spi.admin.Management;
import io.ngrid.spi.admin.QueueOperations;
import io.ngrid.spi.admin.SearchOperations.Action;
import io.ngrid.spi.settings.Settings;
import io.ngrid.spi.view.ClusterEvent;
import io.ngrid.spi.view.NodeStatus;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The MXBean of a queue. Attributes never block; operations wait for the cluster. */
final class QueueBean extends DescribedMBean implements QueueMXBean {
    static final int PAGE = 100;

    private final Management management;
    private final Readings readings;
    private final String name;

    QueueBean(Management management, Readings readings, String name) {
        super(QueueMXBean.class);
        this.management = management;
        this.readings = readings;
        this.name = name;
    }

    private NodeStatus.QueueView applied() {
        return readings.queue(name);
    }

    private QueueOperations queues() {
        return management.queues(Caller.actor());
    }

    private QueueSearches searches() {
        return new QueueSearches(management.searches(Caller.actor()), name);
    }

    @Override
    public String getName() {
        return name;
    }

    @Override
    public String getDisplayName() {
        return OpenData.plain(applied().displayName());
    }

    @Override
    public String getCodec() {
        return applied().codec();
    }

    @Override
    public long getSize() {
        return applied().size();
    }

    @Override
    public long getCapacity() {
        return applied().capacity();
    }

    @Override
    public long getCapacityElements() {
        long capacity = getCapacity();
        return capacity == Long.MAX_VALUE ? -1 : capacity;
    }

    @Override
    public String getFullPolicy() {
        return applied().fullPolicy().name();
    }

    @Override
    public long getOffered() {
        return applied().offered();
    }

    @Override
    public long getPolled() {
        return applied().polled();
    }

    @Override
    public long getWaiters() {
        return applied().waiters();
    }

    @Override
    public long getReady() {
        return applied().size();
    }

    @Override
    public long getInFlight() {
        return applied().deliveries().inFlight();
    }

    @Override
    public long getDelayed() {
        return applied().deliveries().delayed();
    }

    @Override
    public long getScheduled() {
        NodeStatus.DeliveryView deliveries = applied().deliveries();
        return deliveries.delayed() - deliveries.blocked();
    }

    @Override
    public long getBlocked() {
        return applied().deliveries().blocked();
    }

    @Override
    public long getBlocker() {
        NodeStatus.Blocker blocker = applied().deliveries().blocker();
        return blocker == null ? -1 : blocker.sequence();
    }

    @Override
    public long getDeadLetters() {
        return applied().deliveries().dead();
    }

    @Override
    public String getDeadLetterQueue() {
        return applied().deliveries().deadLetters();
    }

    @Override
    public long getAcknowledged() {
        return applied().deliveries().acked();
    }

    @Override
    public long getExpired() {
        return applied().deliveries().expired();
    }

    @Override
    public long getDropped() {
        return applied().deliveries().dropped();
    }

    @Override
    public long getDeadLettersDropped() {
        return applied().deliveries().deadDropped();
    }

    @Override
    public long getRedelivered() {
        return applied().deliveries().redelivered();
    }

    @Override
    public long getOldestMillis() {
        return applied().deliveries().oldestMillis();
    }

    @Override
    public String getOldestHolder() {
        return applied().deliveries().oldestHolder();
    }

    @Override
    public double getOfferedPerSecond() {
        return applied().offeredPerSecond();
    }

    @Override
    public double getTakenPerSecond() {
        return applied().takenPerSecond();
    }

    @Override
    public boolean isPaused() {
        return applied().paused();
    }

    @Override
    public String getLimitedBy() {
        return readings.queueSummary(name).limitedBy();
    }

    @Override
    public int getConsumerCount() {
        return readings.queueSummary(name).consumers();
    }

    @Override
    public List<String> getConsumers() {
        return readings.consumers(name).stream().map(Lines::of).toList();
    }

    @Override
    public long getHandlingP99Micros() {
        return readings.queueSummary(name).handlingP99Micros();
    }

    @Override
    public int getMaxDeliveries() {
        return Objects.requireNonNullElse(
                applied().settings().maxDeliveries(), DeliverySettings.DEFAULT_MAX_DELIVERIES);
    }

    @Override
    public long getElementTtlMillis() {
        return Objects.requireNonNullElse(applied().settings().elementTtl(), Duration.ZERO)
                .toMillis();
    }

    @Override
    public long getCapacityBytes() {
        return Objects.requireNonNullElse(applied().settings().capacityBytes(), -1L);
    }

    @Override
    public long getDedupWindowMillis() {
        return Objects.requireNonNullElse(applied().settings().dedupWindow(), DeliverySettings.DEFAULT_DEDUP_WINDOW)
                .toMillis();
    }

    @Override
    public boolean isStrictOrder() {
        return Objects.requireNonNullElse(applied().settings().strict(), false);
    }

    @Override
    public String getOrder() {
        return Settings.orderText(applied().settings());
    }

    @Override
    public String getTopic() {
        return readings.queueSummary(name).topic();
    }

    @Override
    public String getFilter() {
        return OpenData.plain(readings.queueSummary(name).filter());
    }

    @Override
    public String offerTextWith(String text, String options) {
        return offerElement(text, options).status();
    }

    @Override
    public OfferInfo offerElement(String text, String options) {
        OfferResult result = operation(() -> queues().offer(name, text, Arguments.options(options)));
        return new OfferInfo(result.status().name(), result.sequence());
    }

    @Override
    public boolean offerText(String text) {
        return operation(() -> queues().offer(name, text));
    }

    @Override
    public @Nullable String pollText() {
        return operation(() -> queues().poll(name));
    }

    @Override
    public @Nullable String peekText() {
        return operation(() -> queues().peek(name));
    }

    @Override
    public long redrive(long max) {
        return operation(() -> queues().redrive(name, max).count());
    }

    @Override
    public List<String> browse(long offset, int max) {
        return operation(() -> queues().browse(name, offset, Arguments.pageSize(max)));
    }

    @Override
    public void purge() {
        voidOperation(() -> queues().purge(name));
    }

    @Override
    public void delete(boolean force) {
        voidOperation(() -> queues().delete(name, force));
    }

    @Override
    public void deleteIfEmpty() {
        delete(false);
    }

    @Override
    public String showSettings() {
        return operation(() -> Dialog.of(Lines.settings(queues().settings(name))));
    }

    @Override
    public String changeSettings(String settings) {
        return operation(() -> queues().set(name, Arguments.settings(settings)).text());
    }

    @Override
    public String pause() {
        return operation(() -> queues().pause(name).text());
    }

    @Override
    public String resume() {
        return operation(() -> queues().resume(name).text());
    }

    @Override
    public String showDeadLetters(long fromSequence) {
        return showElements(ElementState.DEAD.name(), fromSequence);
    }

    @Override
    public String showElements(String state, long fromSequence) {
        return operation(() -> page(queues(), name, Arguments.state(state), fromSequence));
    }

    static String page(QueueOperations queues, String queue, ElementGroup group, long fromSequence) {
        QueueOperations.Page page = queues.elementsIn(queue, group, fromSequence, PAGE);
        return Dialog.page(page.elements().stream().map(Lines::of).toList(), page.next());
    }

    @Override
    public String showElement(long sequence) {
        return operation(() -> {
            ElementView element = queues().element(name, sequence);
            return Lines.text(element)
                    + Lines.stackTrace(element.reason().isEmpty() ? "" : queues().stackTrace(name, sequence));
        });
    }

    @Override
    public String showKeys(int max) {
        return operation(() -> Dialog.of(Lines.of(queues().keys(name, max == 0 ? KeyBacklogs.DEFAULT_KEYS : max))));
    }

    @Override
    public ElementPageInfo readElements(String state, long fromSequence, int max) {
        return operation(() ->
                OpenData.of(queues().elementsIn(name, Arguments.state(state), fromSequence, Arguments.pageSize(max))));
    }

    @Override
    public ElementInfo readElement(long sequence) {
        return operation(() -> OpenData.of(queues().element(name, sequence)));
    }

    @Override
    public String retryElement(long sequence) {
        return operation(() -> queues().retryElement(name, sequence).text());
    }

    @Override
    public String deliverElement(long sequence) {
        return operation(() -> queues().deliverElement(name, sequence).text());
    }

    @Override
    public String deleteElement(long sequence) {
        return operation(() -> queues().deleteElement(name, sequence).text());
    }

    @Override
    public String showJob(String id, String orderingKey) {
        return operation(() -> Lines.text(queues().job(name, QueueOperations.jobId(id, orderingKey))));
    }

    @Override
    public ElementInfo readJob(String id, String orderingKey) {
        return operation(() -> OpenData.of(queues().job(name, QueueOperations.jobId(id, orderingKey))));
    }

    @Override
    public String cancelJob(String id, String orderingKey) {
        return operation(() ->
                queues().cancelJob(name, QueueOperations.jobId(id, orderingKey)).text());
    }

    @Override
    public String deleteDamagedElements(long count) {
        return operation(() -> queues().deleteDamagedElements(name, count).text());
    }

    @Override
    public String moveElement(long sequence, String targetQueue) {
        return operation(() -> queues().moveElement(name, sequence, targetQueue).text());
    }

    @Override
    public String startSearch(String text, String states, String fields) {
        return operation(() -> searches()
                .start(
                        Arguments.unlessBothPrefilled(text, states),
                        Arguments.unlessPrefilled(states),
                        Arguments.unlessPrefilled(fields)));
    }

    @Override
    public String startCauseSearch(String search, String cause) {
        return operation(() -> searches().startWithCause(search, cause));
    }

    @Override
    public String showSearch(String search, long offset) {
        return operation(() -> searches().show(search, offset));
    }

    @Override
    public String showCauses(String search) {
        return operation(() -> searches().showCauses(search));
    }

    @Override
    public SearchInfo readSearch(String search, long waitMillis) {
        return operation(() -> searches().read(search, waitMillis));
    }

    @Override
    public List<ElementInfo> readMatches(String search, long offset, int max) {
        return operation(() -> searches().readMatches(search, offset, Arguments.pageSize(max)));
    }

    @Override
    public List<CauseInfo> readCauses(String search) {
        return operation(() -> searches().readCauses(search));
    }

    @Override
    public String cancelSearch(String search) {
        return operation(() -> searches().cancel(search));
    }

    @Override
    public String retryMatches(String search, long confirmedMatches) {
        return operation(() -> searches().apply(search, Action.RETRY, "", confirmedMatches));
    }

    @Override
    public String moveMatches(String search, String targetQueue, long confirmedMatches) {
        return operation(() -> searches().apply(search, Action.MOVE, targetQueue, confirmedMatches));
    }

    @Override
    public String deleteMatches(String search, long confirmedMatches) {
        return operation(() -> searches().apply(search, Action.DELETE, "", confirmedMatches));
    }

    @Override
    public String showEvents() {
        return Dialog.of(management.monitoring().events(ClusterBean.ALL_EVENTS).stream()
                .filter(this::isAboutQueue)
                .map(Lines::of)
                .toList());
    }

    /** A map or node can have the same name as the queue, and a lock that of an element. */
    private boolean isAboutQueue(ClusterEvent event) {
        boolean queueAction = Stream.of("queue-", "search-", "job-").anyMatch(event.action()::startsWith);
        return (queueAction && event.target().equals(name))
                || (!event.action().startsWith("lock-") && event.target().startsWith(name + "#"));
    }
}

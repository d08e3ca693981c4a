package io.ngrid.management.operations;

import static io.ngrid.spi.settings.Settings.QUEUE;

import io.ngrid.api.DeadLetter;
import io.ngrid.api.DistributedQueue;
import io.ngrid.api.ElementPage;
import io.ngrid.api.ElementState;
import io.ngrid.api.JobId;
import io.ngrid.api.Names;
import io.ngrid.api.OfferOptions;
import io.ngrid.api.OfferResult;
import io.ngrid.api.QueueAdmin;
import io.ngrid.api.QueueElement;
import io.ngrid.api.QueueSettings;
import io.ngrid.management.content.BrowsingCodec;
import io.ngrid.management.content.Catalog;
import io.ngrid.management.content.Contents;
import io.ngrid.management.content.ElementViews;
import io.ngrid.spi.Units;
import io.ngrid.spi.admin.ChangeResult;
import io.ngrid.spi.admin.ChangeResult.Simple;
import io.ngrid.spi.admin.DamagedElements;
import io.ngrid.spi.admin.ElementGroup;
import io.ngrid.spi.admin.ElementView;
import io.ngrid.spi.admin.KeyBacklogs;
import io.ngrid.spi.admin.NodeAdmin;
import io.ngrid.spi.admin.NotFoundException;
import io.ngrid.spi.admin.QueueOperations;
import io.ngrid.spi.settings.Settings;
import io.ngrid.spi.view.Audit;
import io.ngrid.spi.view.HeldElement;
import io.ngrid.spi.view.NodeStatus;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The queue operations of one actor. */
public final class QueueService implements QueueOperations {
    private final NodeAdmin view;
    private final Audit audit;
    private final Catalog catalog;
    private final SettingsLock lock;
    private final ElementViews views;

    public QueueService(NodeAdmin view, Audit audit) {
        this.view = view;
        this.audit = audit;
        catalog = new Catalog(view);
        lock = new SettingsLock(view);
        views = new ElementViews(view);
    }

    @Override
    public Map<String, String> settings(String queue) {
        Map<String, String> text = SettingsText.of(QUEUE, catalog.queue(queue));
        // The stored setting is empty if the dead-letter queue has its default name.
        view.status()
                .queue(queue)
                .ifPresent(each -> text.put("dead.letters", each.deliveries().deadLetters()));
        return text;
    }

    @Override
    public QueueSettings storedSettings(String queue) {
        return catalog.queue(queue);
    }

    @Override
    public ChangeResult create(String queue, Map<String, String> settings) {
        return audited("queue-create", queue, () -> createUnaudited(queue, settings));
    }

    ChangeResult createUnaudited(String queue, Map<String, String> settings) {
        QueueSettings wanted = SettingsText.apply(QUEUE, settings, QUEUE.defaults(Names.check("queue", queue)));
        return lock.run(() -> {
            if (catalog.findQueue(queue).isPresent()) {
                SettingsText.requireSame(QUEUE, settings(queue), wanted, settings);
                return Simple.EXISTS;
            }
            view.managedNode().createQueue(wanted);
            catalog.publish();
            return Simple.CREATED;
        });
    }

    @Override
    public ChangeResult set(String queue, Map<String, String> settings) {
        return audit.run(
                        "queue-set",
                        queue,
                        () -> lock.run(() -> {
                            QueueSettings current = catalog.queue(queue);
                            QueueSettings next = SettingsText.apply(QUEUE, settings, current);
                            view.managedNode().changeQueue(next);
                            catalog.publish();
                            return new SettingsChange(
                                    !next.equals(current),
                                    SettingsText.of(QUEUE, current),
                                    SettingsText.of(QUEUE, next));
                        }),
                        SettingsChange::detail)
                .result();
    }

    @Override
    public ChangeResult delete(String queue, boolean force) {
        return audited("queue-delete", queue, () -> {
            String name = catalog.queue(queue).name();
            long held = inFlight(name);
            view.managedNode().deleteQueue(name, force);
            catalog.publish();
            return new ChangeResult.Deleted(held);
        });
    }

    @Override
    public ChangeResult purge(String queue) {
        return audited("queue-purge", queue, () -> {
            DistributedQueue<byte[]> handle = open(queue);
            long size = view.status().queue(queue).stream()
                    .mapToLong(each -> each.size()
                            + each.deliveries().inFlight()
                            + each.deliveries().delayed())
                    .sum();
            long held = inFlight(queue);
            handle.clear();
            return new ChangeResult.Purged(size, held);
        });
    }

    private long inFlight(String queue) {
        return view.status()
                .queue(queue)
                .map(each -> each.deliveries().inFlight())
                .orElse(0L);
    }

    private boolean isHeld(String queue, QueueAdmin<byte[]> admin, long sequence) {
        return inFlight(queue) > 0
                && admin.list(ElementState.IN_FLIGHT, Math.max(0, sequence), 1).elements().stream()
                        .anyMatch(element -> element.sequence() == sequence);
    }

    private ChangeResult audited(String action, String target, Supplier<ChangeResult> change) {
        return audit.run(action, target, change, ChangeResult::auditText);
    }

    @Override
    public Redriven redrive(String queue, long max) {
        return audit.run(
                "queue-redrive",
                queue,
                () -> isTemporary(queue)
                        ? new Redriven(0, 0, "")
                        : redriven(queue, open(queue).redrive(max), max),
                Redriven::text);
    }

    private Redriven redriven(String queue, long count, long max) {
        NodeStatus.QueueView after = view.statusNow().queue(queue).orElse(null);
        if (after == null || after.deliveries().dead() == 0) {
            return new Redriven(count, 0, "");
        }
        return new Redriven(count, after.deliveries().dead(), count >= max ? "" : whyLeft(after));
    }

    /** A redrive reports only its count, so this names every reason that is possible. */
    private static String whyLeft(NodeStatus.QueueView queue) {
        NodeStatus.DeliveryView deliveries = queue.deliveries();
        if (queue.size() + deliveries.inFlight() + deliveries.delayed() >= queue.capacity()) {
            return "queue " + queue.name() + " is full, its capacity is " + Units.count(queue.capacity(), "element");
        }
        Long bytes = queue.settings().capacityBytes();
        return "the others have the job ID of an element in the queue, are new or in flight, or found no room"
                + (bytes == null ? "" : " within its capacity of " + bytes + " bytes");
    }

    @Override
    public ChangeResult pause(String queue) {
        return audited("queue-pause", queue, () -> {
            open(queue).admin().pause();
            catalog.publish();
            return new ChangeResult.Paused(inFlight(queue));
        });
    }

    @Override
    public ChangeResult resume(String queue) {
        return audited("queue-resume", queue, () -> {
            open(queue).admin().resume();
            return Simple.RESUMED;
        });
    }

    @Override
    public boolean offer(String queue, String text) {
        return offer(queue, text, Map.of()).status() == OfferResult.Status.ADDED;
    }

    @Override
    public OfferResult offer(String queue, String text, Map<String, String> options) {
        QueueSettings settings = catalog.queue(queue);
        OfferOptions parsed = OptionsText.parse(options);
        return audit.run(
                "queue-offer",
                queue,
                () -> {
                    byte[] body = Contents.encode("queue " + queue, settings.codec(), text);
                    return catalog.open(settings).offer(body, parsed);
                },
                result -> switch (result.status()) {
                    case ADDED -> parsed.isReplacing() ? "offered, replacing any element with its job ID" : "offered";
                    case DUPLICATE -> "not offered: a duplicate";
                    case KEPT -> "not offered: element " + result.sequence() + " has its job ID, and was kept";
                    case FULL -> "not offered: " + whyFull("the queue", settings, parsed);
                });
    }

    @Override
    public String explainFull(String queue, Map<String, String> options) {
        return whyFull("queue " + queue, catalog.queue(queue), OptionsText.parse(options));
    }

    private static String whyFull(String subject, QueueSettings queue, OfferOptions options) {
        Long limit = options.orderingKey().isEmpty() ? null : Settings.KEY_CAPACITY.get(queue.deliveries());
        return (limit == null ? "" : "the ordering key has reached key.capacity = " + limit + ", or ") + subject
                + " is full";
    }

    @Override
    public @Nullable String poll(String queue) {
        QueueSettings settings = catalog.queue(queue);
        return audit.run(
                        "queue-poll",
                        queue,
                        () -> Optional.ofNullable(catalog.open(settings).poll()),
                        head -> head.isPresent() ? "removed the head" : "no element is available")
                .map(head -> Contents.text(settings.codec(), head))
                .orElse(null);
    }

    @Override
    public @Nullable String peek(String queue) {
        QueueSettings settings = catalog.queue(queue);
        return Contents.textOrNull(settings.codec(), catalog.open(settings).peek());
    }

    @Override
    public List<String> browse(String queue, long offset, int max) {
        return BrowsingCodec.browse(catalog, catalog.queue(queue), offset, max);
    }

    @Override
    public List<HeldElement> held(String queue) {
        return view.held(catalog.queue(queue).name());
    }

    @Override
    public List<DeadLetter> deadLetters(String queue, long fromSequence, int max) {
        return isTemporary(queue) ? List.of() : open(queue).deadLetters(fromSequence, max);
    }

    @Override
    public Page elements(String queue, ElementState state, long fromSequence, int max) {
        return elementsIn(queue, ElementGroup.valueOf(state.name()), fromSequence, max);
    }

    @Override
    public Page elementsIn(String queue, ElementGroup group, long fromSequence, int max) {
        if (group == ElementGroup.DEAD && isTemporary(queue)) {
            return new Page(List.of(), -1);
        }
        QueueSettings settings = catalog.queue(queue);
        QueueAdmin<byte[]> admin = catalog.open(settings).admin();
        ElementPage<byte[]> page = switch (group) {
            case BLOCKED -> admin.listBlocked(fromSequence, max);
            case SCHEDULED -> admin.listScheduled(fromSequence, max);
            case READY, DELAYED, IN_FLIGHT, DEAD -> admin.list(group.state(), fromSequence, max);
        };
        return new Page(
                views.show(settings, page.elements(), PREVIEW_LENGTH),
                page.next().orElse(-1));
    }

    @Override
    public KeyBacklogs keys(String queue, int max) {
        if (max < 1 || max > KeyBacklogs.MAX_KEYS) {
            throw new IllegalArgumentException("max = " + max + " is not allowed: 1 to " + KeyBacklogs.MAX_KEYS);
        }
        String name = catalog.queue(queue).name();
        return view.keyBacklogs(name, max);
    }

    @Override
    public ElementView element(String queue, long sequence) {
        QueueSettings settings = catalog.queue(queue);
        QueueElement<byte[]> element =
                catalog.open(settings).admin().get(sequence).orElseThrow(() -> missing(queue, sequence));
        return views.show(settings, List.of(element), CONTENT_LENGTH).getFirst();
    }

    @Override
    public String stackTrace(String queue, long sequence) {
        return view.stackTrace(catalog.queue(queue).name(), sequence);
    }

    @Override
    public ChangeResult deleteElement(String queue, long sequence) {
        return audited("element-delete", target(queue, sequence), () -> {
            QueueAdmin<byte[]> admin = open(queue).admin();
            Optional<DamagedElements> damaged = new QueueDamage(view, queue).one(sequence);
            long held = damaged.isEmpty() && isHeld(queue, admin, sequence) ? 1 : 0;
            if (!admin.delete(sequence)) {
                throw missing(queue, sequence);
            }
            return damaged.isPresent()
                    ? new ChangeResult.DeletedDamaged(damaged.get())
                    : new ChangeResult.Deleted(held);
        });
    }

    @Override
    public ElementView job(String queue, JobId job) {
        QueueSettings settings = catalog.queue(queue);
        QueueElement<byte[]> element = catalog.open(settings)
                .admin()
                .get(job)
                .orElseThrow(() -> new NotFoundException("queue " + queue + " has no current element for " + job
                        + "; it may have run, have been cancelled, be a dead letter, or have another ordering key"));
        return views.show(settings, List.of(element), CONTENT_LENGTH).getFirst();
    }

    /** The event omits the ID, which can be personal data, like a map's key. */
    @Override
    public ChangeResult.Cancelled cancelJob(String queue, JobId job) {
        return audit.run(
                "job-cancel",
                queue,
                () -> new ChangeResult.Cancelled(open(queue).cancel(job)),
                ChangeResult::auditText);
    }

    @Override
    public DamagedElements damagedElements(String queue) {
        return damage(queue).all();
    }

    @Override
    public Optional<DamagedElements> damagedElement(String queue, long sequence) {
        return damage(queue).one(sequence);
    }

    @Override
    public ChangeResult deleteDamagedElements(String queue, long confirmed) {
        return audited("element-delete-damaged", queue, () -> damage(queue).deleteAll(confirmed));
    }

    private QueueDamage damage(String queue) {
        return new QueueDamage(view, catalog.queue(queue).name());
    }

    @Override
    public ChangeResult retryElement(String queue, long sequence) {
        return audited("element-retry", target(queue, sequence), () -> {
            open(queue).admin().retry(sequence);
            return Simple.REQUEUED;
        });
    }

    @Override
    public ChangeResult deliverElement(String queue, long sequence) {
        return audited("element-deliver", target(queue, sequence), () -> {
            open(queue).admin().deliverNow(sequence);
            return Simple.READY;
        });
    }

    @Override
    public ChangeResult moveElement(String queue, long sequence, String target) {
        return audited("element-move", target(queue, sequence), () -> {
            QueueAdmin<byte[]> admin = open(queue).admin();
            long held = isHeld(queue, admin, sequence) ? 1 : 0;
            return new ChangeResult.Moved(target, admin.move(sequence, target), held);
        });
    }

    /** Whether a queue is temporary, and therefore has no dead letters. Throws if a temporary queue no longer exists. */
    private boolean isTemporary(String queue) {
        if (!Names.isTemporary(queue)) {
            return false;
        }
        catalog.queue(queue);
        return true;
    }

    private DistributedQueue<byte[]> open(String queue) {
        return catalog.open(catalog.queue(queue));
    }

    private static String target(String queue, long sequence) {
        return queue + "#" + sequence;
    }

    private static NotFoundException missing(String queue, long sequence) {
        return new NotFoundException("queue " + queue + " has no element with sequence " + sequence
                + "; it may have been consumed, moved or deleted");
    }
}

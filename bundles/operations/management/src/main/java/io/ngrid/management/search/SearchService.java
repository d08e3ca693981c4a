package io.ngrid.management.search;

import io.ngrid.api.QueueElement;
import io.ngrid.api.QueueSettings;
import io.ngrid.management.content.Catalog;
import io.ngrid.management.content.ElementViews;
import io.ngrid.spi.Units;
import io.ngrid.spi.admin.ElementView;
import io.ngrid.spi.admin.ListBudget;
import io.ngrid.spi.admin.NodeAdmin;
import io.ngrid.spi.admin.QueueOperations;
import io.ngrid.spi.admin.SearchOperations;
import io.ngrid.spi.view.Actor;
import io.ngrid.spi.view.Audit;
import io.ngrid.spi.view.ElementStore;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** The searches of one actor. The random ID of a search gives access to it, so that a viewer can pass it to a manager. */
public final class SearchService implements SearchOperations {
    static final int MAX_TEXT = 1_000;

    private final NodeAdmin view;
    private final Searches searches;
    private final Actor actor;

    public SearchService(NodeAdmin view, Searches searches, Actor actor) {
        this.view = view;
        this.searches = searches;
        this.actor = actor;
    }

    @Override
    public Status start(Query requested) {
        if (requested.text().length() > MAX_TEXT || requested.cause().length() > MAX_TEXT) {
            throw new IllegalArgumentException(
                    "the text and the cause of a search can each have at most " + Units.count(MAX_TEXT, "character"));
        }
        Query query = new Query(
                requested.queue(),
                Set.copyOf(requested.groups()),
                requested.text(),
                Set.copyOf(requested.fields()),
                requested.cause());
        QueueSettings queue = new Catalog(view).queue(query.queue());
        Search search = new Search(
                actor.user(), query, queue, view.elements(queue.name()), new ElementFilter(view, queue, query));
        searches.register(search);
        new SearchPass(search, searches).start();
        return search.status();
    }

    @Override
    public Status status(String id, Duration timeout) {
        return searches.get(id).await(timeout);
    }

    @Override
    public List<ElementView> matches(String id, long offset, int max) {
        if (offset < 0 || max < 1 || max > ElementStore.MAX_PAGE) {
            throw new IllegalArgumentException(max + " matches at offset " + offset + " are not allowed: 1 to "
                    + ElementStore.MAX_PAGE + " at an offset of at least 0");
        }
        Search search = searches.get(id);
        List<Long> remaining = search.matches(offset, max).stream()
                .map(ElementStore.Stamped::sequence)
                .toList();
        view.statusNow(); // the result of an action can arrive before this node has applied it
        ListBudget budget = new ListBudget("matches in queue " + search.queue.name());
        List<ElementView> views = new ArrayList<>();
        while (!remaining.isEmpty()) {
            ElementStore.Page page = search.store.read(remaining);
            List<QueueElement<byte[]>> elements =
                    page.entries().stream().map(ElementStore.Entry::element).toList();
            for (ElementView match :
                    new ElementViews(view).show(search.queue, elements, QueueOperations.PREVIEW_LENGTH)) {
                budget.add(headerLength(match));
                views.add(match);
            }
            remaining = remaining.stream().filter(later -> later >= page.next()).toList();
        }
        return views;
    }

    /** The properties of a message are the only part of a preview that is not short. */
    private static long headerLength(ElementView element) {
        return element.headers().entrySet().stream()
                .mapToLong(
                        header -> header.getKey().length() + header.getValue().length())
                .sum();
    }

    @Override
    public List<Cause> causes(String id) {
        return searches.get(id).causes();
    }

    @Override
    public Status cancel(String id) {
        Search search = searches.get(id);
        search.cancel(actor.user());
        return search.status();
    }

    @Override
    public Status apply(String id, Action action, String target, long confirmed) {
        Search search = searches.get(id);
        BulkAction bulk = new BulkAction(search, action, target, new Audit(view::audit, actor));
        bulk.begin(confirmed, new Catalog(view));
        searches.apply(search, bulk);
        return search.status();
    }
}

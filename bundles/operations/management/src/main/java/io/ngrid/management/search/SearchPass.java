package io.ngrid.management.search;

import io.ngrid.api.ElementState;
import io.ngrid.spi.admin.SearchOperations.Phase;
import io.ngrid.spi.view.ElementStore;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/**
 * Runs a search as one task per page. A task submits the next one as soon as it has read its page, so reading overlaps with matching.
 * Searches thereby take turns, and only running tasks hold pages in memory.
 */
final class SearchPass {
    private final Search search;
    private final Searches searches;
    private final Set<ElementState> states;

    SearchPass(Search search, Searches searches) {
        this.search = search;
        this.searches = searches;
        states = search.filter.states();
    }

    void start() {
        submit(0, CompletableFuture.completedFuture(true));
    }

    private void submit(long from, CompletableFuture<Boolean> previous) {
        if (!searches.search(() -> examine(from, previous))) {
            search.cancel();
        }
    }

    /** Waiting for the previous page cannot deadlock, because its task is already running. */
    private void examine(long from, CompletableFuture<Boolean> previous) {
        CompletableFuture<Boolean> done = new CompletableFuture<>();
        try {
            if (!search.isSearching()) {
                return;
            }
            ElementStore.Page page = search.store.scan(states, from);
            if (page.next() != ElementStore.END) {
                submit(page.next(), done);
            }
            List<Search.Match> matches = matches(page);
            previous.join();
            searches.add(search, page.entries().size(), matches);
            if (page.next() == ElementStore.END) {
                search.endSearch(Phase.SEARCHED, "");
            }
        } catch (RuntimeException | Error e) { // or the search would appear to run forever
            search.endSearch(Phase.FAILED, "The search failed: " + Searches.describe(e) + ".");
        } finally {
            done.complete(true);
        }
    }

    private List<Search.Match> matches(ElementStore.Page page) {
        List<Search.Match> matches = new ArrayList<>();
        for (ElementStore.Entry entry : page.entries()) {
            if (search.filter.matches(entry)) {
                matches.add(new Search.Match(
                        entry.element().sequence(),
                        entry.stamp(),
                        entry.unblockedStamp(),
                        entry.element().blockedBy().orElse(-1),
                        entry.element().state() == ElementState.IN_FLIGHT,
                        entry.dead() ? Causes.of(entry.element()) : null));
            }
        }
        return matches;
    }
}

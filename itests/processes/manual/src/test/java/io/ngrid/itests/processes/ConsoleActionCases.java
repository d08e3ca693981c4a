package io.ngrid.itests.processes;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.openqa.selenium.Keys;
import org.openqa.selenium.WebElement;

/** What all actions of the console have in common: they keep the keyboard's place, and a double click counts once. */
abstract class ConsoleActionCases extends ConsoleCases {
    private static final String CONTENTS = "[aria-label=Elements] a.mono";
    private static final String FOCUSED_ROW = "tr:focus-within a.mono";

    ConsoleActionCases(ConsoleCluster cluster, ConsolePage page) {
        super(cluster, page);
    }

    @Test
    void theFocusPassesBetweenPauseAndResume() {
        create("focus-pause");
        open("manager", "/queues/focus-pause");
        page.press("Pause");
        page.press("Pause");
        page.hasFocus("Resume");
        page.press("Resume");
        page.hasFocus("Pause");
    }

    @Test
    void aHeldEnterKeyDoesNotOperateTheButtonThatGetsTheFocus() {
        create("held-enter").post("queue/pause", "queue", "held-enter");
        open("manager", "/queues/held-enter");
        page.press("Resume");
        page.hasFocus("Pause");

        page.repeatEnter();

        assertThat(page.texts("dialog")).isEmpty();
    }

    @Test
    void aCancelledActionDoesNotPutAnotherButtonUnderTheKeyboard() {
        ConsoleClient api = create("focus-cancelled");
        open("manager", "/queues/focus-cancelled");
        page.press("Pause");
        page.press("Cancel");
        page.hasFocus("Pause");

        api.post("queue/pause", "queue", "focus-cancelled");

        page.lists(".heading :focus > button", "Offer", "Resume", "Purge");
    }

    @Test
    void anotherOperatorsChangeDoesNotPutAnotherButtonUnderTheKeyboard() {
        ConsoleClient api = create("focus-other");
        open("manager", "/queues/focus-other");
        page.control("Pause").sendKeys(Keys.SHIFT);

        api.post("queue/pause", "queue", "focus-other");

        page.shows(".heading", "Resume");
        page.lists(".heading :focus > button", "Offer", "Resume", "Purge");
    }

    @Test
    void theFocusPassesFromADeletedElementToItsNeighbour() {
        create("focus-rows", "a", "b", "c");
        open("manager", "/queues/focus-rows");
        delete("b");
        page.lists(CONTENTS, "a", "c");
        page.lists(FOCUSED_ROW, "c");
        delete("c");
        page.lists(FOCUSED_ROW, "a");

        page.click("Select all on this page");
        page.press("Delete");
        page.press("Delete");
        page.shows("[aria-label=Elements]", "No ready elements");
        page.hasFocus("Reload");
    }

    @Test
    void theFocusStaysInTheListAfterItsLastEntryIsRemoved() {
        api().post("map/create", "map", "focus-map");
        api().post("map/put", "map", "focus-map", "key", "only", "value", "v");
        open("manager", "/maps/focus-map");
        page.press("only");
        page.press("Remove");
        page.press("Remove");
        page.shows("[aria-label=Entries]:focus-within", "No entries");
    }

    @ParameterizedTest
    @CsvSource({"Move, api/queues, Move element", "Edit settings, api/settings, Settings of"})
    void aDoubleClickOpensOneDialog(String button, String request, String title) {
        create("double-open", "a");
        open("admin", "/queues/double-open");
        page.click("Select all on this page");
        page.holdRequests(request);

        page.click(button);
        page.clickAgain(page.control(button));

        assertThat(page.releaseRequests()).isOne();
        page.shows("dialog", title);
        assertThat(page.texts("dialog")).hasSize(1);
    }

    @Test
    void theSecondClickOfADoubleClickDoesNotOperateWhatTheFirstHasOpened() {
        create("double-stray", "kept");
        open("manager", "/queues/double-stray");
        WebElement link = page.control("kept");
        link.click();
        page.lists("dialog pre", "kept");
        page.clickAgain(link);
        assertThat(page.texts("dialog[open]")).hasSize(1);

        page.click("Delete");
        page.clickAgain(page.control("Delete"));
        assertThat(page.texts("dialog footer button")).containsExactly("Cancel", "Delete");
        assertThat(ready("double-stray")).containsExactly("kept");
    }

    private void delete(String element) {
        page.press(element);
        page.press("Delete");
        page.press("Delete");
    }
}

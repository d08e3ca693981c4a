package io.ngrid.itests.processes;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.openqa.selenium.Keys;

/** The console's forms: the settings that they show and save, and their errors. */
abstract class ConsoleFormCases extends ConsoleCases {
    private static final String CARD = "section[aria-label=Settings]";
    private static final String ERROR = "dialog [role=alert]";

    ConsoleFormCases(ConsoleCluster cluster, ConsolePage page) {
        super(cluster, page);
    }

    @ParameterizedTest
    @CsvSource({"queue, delivery.rate, 7/1m, none", "topic, dedup.window, 7h, 8h", "map, ttl, 7h, none"})
    void theCardAndTheFormShowASettingThatWasChangedElsewhere(String kind, String key, String theirs, String mine) {
        String name = "form-current-" + kind;
        api().post(kind + "/create", kind, name);
        open("admin", "/" + kind + "s/" + name);
        page.shows(CARD, key);

        api().post(kind + "/set", kind, name, key, theirs);

        page.shows(CARD, key + "\n" + theirs);
        page.click("Edit settings");
        page.hasValue(key, theirs);
        page.type(key, mine);
        page.click("Save");
        page.shows("#toasts", ": changed.");
        page.shows(CARD, key + "\n" + mine);
    }

    @Test
    void anOpenFormFollowsTheFieldsThatTheUserHasNotEdited() {
        ConsoleClient api = create("form-open");
        open("admin", "/queues/form-open");
        page.click("Edit settings");
        page.type("capacity", "20");

        api.post("queue/set", "queue", "form-open", "delivery.rate", "7/1m", "order", "strict", "capacity", "30");

        page.hasValue("delivery.rate", "7/1m");
        page.hasValue("order", "strict");
        page.hasValue("capacity", "20");
    }

    @Test
    void savingKeepsAChangeThatTheFormHasNotSeenYet() {
        ConsoleClient api = create("form-race");
        open("admin", "/queues/form-race");
        page.click("Edit settings");
        page.type("capacity", "20");
        page.holdRequests("api/queue/settings");
        api.post("queue/set", "queue", "form-race", "delivery.rate", "7/1m");

        page.click("Save");

        page.lists("dialog");
        JsonNode settings = api.get("queue/settings", "queue", "form-race").get("settings");
        assertThat(settings.get("capacity").asText()).isEqualTo("20");
        assertThat(settings.get("delivery.rate").asText()).isEqualTo("7/1m");
    }

    @Test
    void anEmptiedLimitMeansNone() {
        api().post("queue/create", "queue", "form-empty", "capacity", "5", "delivery.rate", "7/1m");
        open("admin", "/queues/form-empty");
        page.click("Edit settings");
        page.type("capacity", " ");
        page.type("delivery.rate", "");
        page.type("max.deliveries", ""); // it has no value none
        page.click("Save");
        assertThat(page.texts("[name='max.deliveries']:invalid:focus")).hasSize(1);
        page.type("max.deliveries", "0");
        page.click("Save");

        page.lists("dialog");
        page.shows(CARD, "capacity\nnone", "delivery.rate\nnone");
    }

    @ParameterizedTest
    @CsvSource({
        "1280, 800, Edit settings, delivery.rate",
        "1280, 800, Edit settings, capacity",
        "390,  600, Edit settings, key.rate",
        "1280, 600, Offer,         Time to live"
    })
    void anErrorIsInViewAndNamesItsFieldAsTheFormDoes(int width, int height, String form, String field) {
        create("form-error");
        open("admin", "/queues/form-error");
        page.browser()
                .executeCdpCommand(
                        "Emulation.setDeviceMetricsOverride",
                        Map.of("width", width, "height", height, "deviceScaleFactor", 1, "mobile", false));
        try {
            page.click(form);
            if (form.equals("Offer")) {
                page.type("Content", "text");
            }
            page.type(field, "fast").sendKeys(Keys.ENTER);

            page.shows(ERROR, "is not allowed");
            page.saveScreenshot("error-" + width + "-" + field);
            assertThat(page.isInView(ERROR)).as("the error is in view").isTrue();
            assertThat(page.texts(ERROR)).singleElement().asString().startsWith(field + " ");
            page.hasFocus(field);
            assertThat(page.isInView("dialog :focus"))
                    .as("its field is in view")
                    .isTrue();
            assertThat(page.isInView("dialog .primary"))
                    .as("the button is in view")
                    .isTrue();
        } finally {
            page.browser().executeCdpCommand("Emulation.clearDeviceMetricsOverride", Map.of());
        }
    }
}

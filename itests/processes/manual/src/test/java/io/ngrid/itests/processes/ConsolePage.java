package io.ngrid.itests.processes;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.logging.Level;
import org.awaitility.core.ConditionFactory;
import org.jspecify.annotations.Nullable;
import org.openqa.selenium.By;
import org.openqa.selenium.Keys;
import org.openqa.selenium.NoSuchElementException;
import org.openqa.selenium.OutputType;
import org.openqa.selenium.StaleElementReferenceException;
import org.openqa.selenium.WebElement;
import org.openqa.selenium.chrome.ChromeDriver;
import org.openqa.selenium.logging.LogEntry;
import org.openqa.selenium.logging.LogType;

/** Operates the console in a browser as a user does: by the text of buttons, links and labels. */
record ConsolePage(ChromeDriver browser) {
    /** The dialog in front, or else the page. */
    private static final String FRONT = "(/html/body/dialog[@open] | /html/body[not(dialog[@open])])[last()]";

    /** Loads an address without a session. */
    void open(String url) {
        browser.get("about:blank");
        dropSession();
        browser.get(url);
    }

    /** Loads an address as a user whose password equals their name. */
    void openAs(String user, String url) {
        open(url);
        logIn(user, user);
        shows("header", "Log out");
    }

    /** WebDriver's own command misses the cookie, whose path is that of the API. */
    void dropSession() {
        browser.executeCdpCommand("Network.clearBrowserCookies", Map.of());
    }

    void logIn(String user, String password) {
        type("User", user);
        type("Password", password);
        click("Log in");
    }

    /** Changes the fragment of the address, such as {@code /queues}. */
    void go(String fragment) {
        script("location.hash = arguments[0]", fragment);
    }

    /** The button or link that has this text or label. */
    WebElement control(String name) {
        String named = "[@aria-label='%1$s' or (not(@aria-label) and text()[normalize-space()='%1$s'])]";
        return find("//*[self::button or self::a or self::input]" + named.formatted(name));
    }

    void click(String name) {
        control(name).click();
    }

    /** Operates a button or link with the keyboard. */
    void press(String name) {
        control(name).sendKeys(Keys.ENTER);
    }

    /** A busy machine causes findings about the nodes, which can push this one out of the overview's first five. */
    void showsFinding(String summary) {
        eventually(summary).untilAsserted(() -> {
            script("[...document.querySelectorAll('button')].find(b => /^Show \\d+ more$/.test(b.innerText))?.click()");
            assertThat(texts(".finding strong")).anyMatch(text -> text.contains(summary));
        });
    }

    /** Sends one repetition of a held Enter key to whatever has the focus. */
    void repeatEnter() {
        browser.executeCdpCommand(
                "Input.dispatchKeyEvent",
                Map.of(
                        "type",
                        "keyDown",
                        "key",
                        "Enter",
                        "text",
                        "\r",
                        "windowsVirtualKeyCode",
                        13,
                        "autoRepeat",
                        true));
    }

    /** Sends the second click of a double click to the position of an element, whatever covers it. */
    void clickAgain(WebElement element) {
        Object x = script("const box = arguments[0].getBoundingClientRect(); return box.x + 5", element);
        Object y = script("const box = arguments[0].getBoundingClientRect(); return box.y + 5", element);
        for (String type : List.of("mousePressed", "mouseReleased")) {
            browser.executeCdpCommand(
                    "Input.dispatchMouseEvent",
                    Map.of(
                            "type",
                            type,
                            "x",
                            requireNonNull(x),
                            "y",
                            requireNonNull(y),
                            "button",
                            "left",
                            "clickCount",
                            2));
        }
    }

    /** Delays the page's further requests to a route, such as {@code api/queues}, until {@link #releaseRequests}. */
    void holdRequests(String route) {
        script("""
                const [route] = arguments, send = fetch, held = [];
                window.fetch = (url, options) => url.startsWith(`${route}?`)
                  ? new Promise((release) => held.push(release)).then(() => send(url, options))
                  : send(url, options);
                window.releaseRequests = () => {
                  window.fetch = send;
                  return held.map((release) => release()).length;
                };
                """, route);
    }

    /** Returns the number of requests that were held. */
    long releaseRequests() {
        return (Long) requireNonNull(script("return releaseRequests()"));
    }

    WebElement type(String label, String text) {
        WebElement field = field(label);
        field.clear();
        field.sendKeys(text);
        return field;
    }

    void choose(String label, String option) {
        field(label).findElement(By.xpath("option[.='" + option + "']")).click();
    }

    private WebElement field(String label) {
        return find("//*[@id=//label[.='%1$s']/@for or (self::input and @aria-label='%1$s')]".formatted(label));
    }

    private WebElement find(String path) {
        return eventually(path).until(() -> browser.findElement(By.xpath(FRONT + path)), WebElement::isDisplayed);
    }

    /** The texts of the elements that match a selector, read in one step so that no refresh comes in between. */
    List<String> texts(String selector) {
        Object texts =
                script("return [...document.querySelectorAll(arguments[0])].map(e => e.innerText.trim())", selector);
        assertThat(texts).isInstanceOf(List.class);
        return texts instanceof List<?> list
                ? list.stream().map(String::valueOf).toList()
                : List.of();
    }

    /** Waits until the matching elements together contain all parts. */
    void shows(String selector, String... parts) {
        eventually(selector)
                .untilAsserted(
                        () -> assertThat(String.join("\n", texts(selector))).contains(parts));
    }

    /** Waits until the matching elements have exactly these texts. */
    void lists(String selector, String... expected) {
        eventually(selector).untilAsserted(() -> assertThat(texts(selector)).containsExactly(expected));
    }

    /** Waits until a field has a value. */
    void hasValue(String label, String expected) {
        eventually(label)
                .untilAsserted(
                        () -> assertThat(field(label).getDomProperty("value")).isEqualTo(expected));
    }

    /** Waits until the control with this text or label has the keyboard's focus. */
    void hasFocus(String name) {
        eventually("the focus")
                .untilAsserted(
                        () -> assertThat(browser.switchTo().activeElement().getAccessibleName())
                                .isEqualTo(name));
    }

    /** Whether an element is visible from its top to its bottom without scrolling. */
    boolean isInView(String selector) {
        return Boolean.TRUE.equals(script("""
                const element = document.querySelector(arguments[0]), box = element.getBoundingClientRect();
                return [box.top + 2, box.bottom - 2]
                  .every((y) => element.contains(document.elementFromPoint(box.x + box.width / 2, y)));
                """, selector));
    }

    /** Saves the current view as {@code target/console-NAME.png}, for a review of its layout. */
    void saveScreenshot(String name) {
        try {
            Files.write(Path.of("target", "console-" + name + ".png"), browser.getScreenshotAs(OutputType.BYTES));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Nullable
    Object script(String source, Object... arguments) {
        return browser.executeScript(source, arguments);
    }

    /** Script errors and policy violations since the last call. Failed API calls are the console's to report. */
    List<String> errors() {
        return browser.manage().logs().get(LogType.BROWSER).getAll().stream()
                .filter(entry -> entry.getLevel().intValue() >= Level.WARNING.intValue())
                .map(LogEntry::getMessage)
                .filter(message -> !message.matches("\\S+/ngrid/api/\\S+ - Failed to load resource.*"))
                .toList();
    }

    static ConditionFactory eventually(String what) {
        return await(what)
                .atMost(Duration.ofMinutes(2))
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(100))
                .ignoreExceptionsMatching(
                        e -> e instanceof NoSuchElementException || e instanceof StaleElementReferenceException);
    }
}

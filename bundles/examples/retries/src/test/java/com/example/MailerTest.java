package com.example;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.ngrid.api.Codecs;
import io.ngrid.api.DistributedQueue;
import io.ngrid.testing.NGridExtension;
import io.ngrid.testing.TestNode;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(NGridExtension.class)
class MailerTest {
    @Test
    void retriesForAboutAnHour(TestNode node) {
        DistributedQueue<String> mails = node.queue("mails", Codecs.string());
        mails.add("eve@down.example");

        Duration elapsed = node.runUntilEmpty(mails, new Mailer());

        assertEquals(20, mails.deadLetters(0, 10).get(0).attempts());
        assertTrue(elapsed.toMinutes() > 45, "gave up after " + elapsed);
    }
}

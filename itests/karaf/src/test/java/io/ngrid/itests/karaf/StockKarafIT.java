package io.ngrid.itests.karaf;

import java.util.List;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;

/** Tests of NGrid in a stock Karaf, which needs a separate container. */
@Tag("hosts")
class StockKarafIT {
    @TestFactory
    List<DynamicTest> cases() {
        return JUnit4.run(StockKarafCase.class);
    }
}

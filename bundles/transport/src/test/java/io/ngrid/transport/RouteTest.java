package io.ngrid.transport;

import static org.assertj.core.api.Assertions.assertThat;

import io.ngrid.api.PeerAddress;
import io.ngrid.spi.transport.AddressKind;
import java.net.InetAddress;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RouteTest {

    /** This machine is 10.0.0.1, and every node listens on port 7400. */
    @ParameterizedTest
    @CsvSource(useHeadersInDisplayName = true, delimiter = '|', textBlock = """
            address        | dialed    | several | host      | listening | self  | kind
            10.0.0.1:7400  | 10.0.0.1  | false   | 10.0.0.1  | 10.0.0.1  | true  | EXACT
            10.0.0.1:7400  | 10.0.0.1  | false   | 0.0.0.0   | 0.0.0.0   | true  | EXACT
            10.0.0.1:7400  | 10.0.0.1  | false   | one       | 10.0.0.1  | true  | EXACT
            ONE:7400       | 10.0.0.1  | false   | one       | 10.0.0.1  | true  | EXACT
            two:7400       | 10.0.0.2  | false   | two       |           | false | EXACT
            localhost:7400 | 127.0.0.1 | false   | 127.0.0.1 | 127.0.0.1 | false | EXACT
            a@grid:7400    | 10.0.0.1  | true    | 10.0.0.1  | 10.0.0.1  | true  | EXACT
            localhost:7400 | 127.0.0.1 | true    | 0.0.0.0   | 0.0.0.0   | true  | OWN_LOOPBACK
            [::1]:7400     | ::1       | false   | ::1       | ::1       | true  | OWN_LOOPBACK
            alias:7400     | 10.0.0.1  | false   | 10.0.0.1  | 10.0.0.1  | true  | UNCONFIRMED
            alias:7400     | 10.0.0.1  | false   | 0.0.0.0   | 0.0.0.0   | true  | UNCONFIRMED
            alias:7400     | 10.0.0.2  | false   | 10.0.0.2  | 10.0.0.2  | false | UNCONFIRMED
            10.0.0.2:7400  | 10.0.0.2  | false   | 0.0.0.0   | 0.0.0.0   | false | UNCONFIRMED
            10.9.9.9:7400  | 10.9.9.9  | false   | 0.0.0.0   | 0.0.0.0   | true  | UNCONFIRMED
            127.0.0.9:7400 | 127.0.0.9 | false   | 127.0.0.1 | 127.0.0.1 | true  | UNCONFIRMED
            one:17400      | 10.0.0.1  | false   | one       | 10.0.0.1  | true  | UNCONFIRMED
            balancer:7400  | 10.9.9.9  | false   | 10.0.0.1  | 10.0.0.1  | true  | SHARED
            grid:7400      | 10.0.0.2  | true    | 10.0.0.2  | 10.0.0.2  | false | SHARED
            grid:7400      | 10.0.0.1  | true    | grid      | 10.0.0.1  | true  | SHARED
            """)
    void classifies(
            String address,
            String dialed,
            boolean several,
            String host,
            String listening,
            boolean self,
            AddressKind kind)
            throws Exception {
        Route route = new Route(InetAddress.getByName("10.0.0.1"), InetAddress.getByName(dialed), several);
        InetAddress bound = listening == null ? null : InetAddress.getByName(listening);

        assertThat(route.classify(PeerAddress.parse(address), host, 7400, bound, self))
                .isEqualTo(kind);
    }
}
